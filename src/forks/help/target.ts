import { getHarmFloor } from '../../failures/harmFloor.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { PlaygroundAlarm } from '../../worlds/shared/picture/playground.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import { readLevel, type Samples } from '../samples.ts';
import { getTallyId, type Tally, toBacklogTally } from '../tallies.ts';
import type { Trial, Trials } from './trials.ts';

/** A harm that trials try to end. */
export type Target = {
  readonly tally: Tally;
  readonly isFault: boolean;
  /** How long it goes on in a trial. Undefined if it still occurs late in the first trial length, or after that. */
  findEndMicros(trial: Trial): Micros | undefined;
};

/** Events leave gaps, so they must stop earlier than a level must fall. */
const LATE_SHARES = { total: 2 / 3, time: 2 / 3, level: 0.9 };

export function toTarget({ run, tallies, lengthMicros }: Trials, alarm: PlaygroundAlarm): Target {
  const id = getTallyId(alarm);
  const tally = tallies.find((candidate) => candidate.id === id) ?? toBacklogTally(id);
  return {
    tally,
    isFault: alarm.isFault === true,
    findEndMicros({ samples }) {
      const last =
        tally.kind === 'level'
          ? findLastHighIndex(run, alarm, samples) + 1
          : samples.findLastIndex((sample, index) => index > 0 && tally.read([samples[index - 1]!, sample]) > 0);
      const endMicros = (samples[Math.max(1, last)]?.atMicros ?? Number.POSITIVE_INFINITY) - samples[0]!.atMicros;
      return endMicros <= Math.ceil(LATE_SHARES[tally.kind] * lengthMicros) ? endMicros : undefined;
    },
  };
}

/** The last sample at which a level is too high: by the playground's alarm, or else by the floor of the world's harm. */
function findLastHighIndex({ playground, scenario }: PlaygroundRun, alarm: PlaygroundAlarm, samples: Samples): number {
  const id = getTallyId(alarm);
  if (playground.alarms.includes(alarm)) {
    const levelAlarm =
      playground.alarms.find(({ metricId, when }) => metricId === id && when?.kind === 'atLeast') ?? alarm;
    return samples.findLastIndex(({ raised }) => raised.includes(levelAlarm));
  }
  const { harms, loadMetricId } = playground.harmRules;
  // The floor grows with the arrivals, and would overtake a backlog that stays. So it is fixed at the start.
  const arrivals = readLevel(samples.slice(0, 1), loadMetricId);
  const floor = getHarmFloor(harms.find((harm) => harm.id === id)!, { scenario, arrivals, violatedIds: [] });
  return samples.findLastIndex((sample) => readLevel([sample], id) >= floor);
}
