import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { isFelt, listTroubles, readValue, WEIGHTS } from '../../playback/scoreboard.ts';
import type { Topic } from './offers.ts';
import type { Trial } from './trials.ts';

/** How often a forecast is sampled, which limits the precision of the recovery time. */
const SAMPLE_COUNT = 30;
/** The rest of the forecast has to be free of trouble, which shows that the harm has ended and not just paused. */
const MAX_TROUBLED_SHARE = 0.5;

export const listForecastTimes = (fromMicros: Micros, toMicros: Micros): readonly Micros[] =>
  Array.from(
    { length: SAMPLE_COUNT },
    (_, index) => fromMicros + Math.round(((index + 1) * (toMicros - fromMicros)) / SAMPLE_COUNT),
  );

/** How soon the asked harm ends if nobody acts. It's 0 if it's over, and undefined if it or another harm needs a fix. */
export function findRecoveryMicros(
  forecast: Trial,
  outcomes: readonly Outcome[],
  { asked, state }: Topic,
): Micros | undefined {
  const { from, samples } = forecast;
  const watched = outcomes.filter((outcome) => isFelt(outcome) || outcome === asked);
  const leavesCases = watched.some((outcome) => outcome.describeRemaining && readValue(outcome, forecast.to) > 0);
  // A passing fault can still do damage that a fix would prevent, as when a frozen leader wakes up and writes.
  const hasOtherDamage = listTroubles(watched, forecast).some(
    (outcome) => outcome !== asked && !outcome.isOverload && WEIGHTS[outcome.kind] >= WEIGHTS.failed,
  );
  if (leavesCases || hasOtherDamage) return undefined;

  const starts = [{ ...from, states: state ? [state] : [] }, ...samples];
  // Levels and states are read at an interval's start, so that they are over by its end.
  const intervals = samples.map((to, index) => {
    const start = starts[index]!;
    const troubles = [start, to].flatMap((end) => listTroubles(watched, { from: start, to: end }));
    // A meter that holds its peak rises for as long as the harm really lasts.
    const isPastPeak = asked?.readCurrent !== undefined && readValue(asked, to) <= readValue(asked, start);
    const hasAsked = state
      ? start.states.includes(state)
      : asked !== undefined && troubles.includes(asked) && !isPastPeak;
    return { endMicros: to.atMicros, troubles, states: start.states, hasAsked };
  });
  const isQuietLater = intervals
    .slice(MAX_TROUBLED_SHARE * intervals.length)
    .every(({ troubles, states }) => troubles.length === 0 && states.length === 0);
  if (!isQuietLater) return undefined;
  const last = intervals.findLast(({ hasAsked }) => hasAsked);
  return last ? last.endMicros - from.atMicros : 0;
}
