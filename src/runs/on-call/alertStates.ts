import type { Incident } from '#engine/curriculum/incident.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { isLevel, isTrouble } from '../stories/harms.ts';
import { TICKS_PER_SECOND } from './incidentRun.ts';
import { markHarm, readFailingSeries, readSeries, type Try } from './tries.ts';

/** `eased` and `quiet`: the alert's text isn't true at this moment, but some harm goes on, or it may return. */
export type AlertState = 'firing' | 'eased' | 'quiet' | 'stopped';

/** A harm must stay away for this long before a player can see that it has stopped. */
const SETTLE_TICKS = 2 * TICKS_PER_SECOND;

/** With fewer failures, a site isn't down. */
const MIN_DOWN_PERCENT = 50;

/** A change has shown its effect once the run without it has had more harm. */
function findShownStopIndex(outcome: Outcome, { stopIndex, series }: Try, unattended: Try): number | undefined {
  if (stopIndex === undefined) return undefined;
  const avoidedIndex = markHarm(outcome, unattended.series).findIndex(
    (isHarmful, index) => isHarmful && index >= stopIndex && unattended.series[index]! > series[index]!,
  );
  return Math.min(series.length - 1, Math.max(stopIndex + SETTLE_TICKS, avoidedIndex));
}

/** What the banner may say at each of a try's samples. An alert about a count stays true between its cases. */
export function listAlertStates(
  { alert }: Incident,
  outcome: Outcome,
  played: Try,
  unattended: Try,
): readonly AlertState[] {
  const { run, series } = played;
  const witness = run.playground.outcomes.find(({ id }) => id === alert.whileZero);
  const witnessFigures = witness && readSeries(run, witness);
  const stopIndex = findShownStopIndex(outcome, played, unattended) ?? series.length;
  const isHigh = (figure: number) => isTrouble(outcome, figure) || figure >= alert.threshold;
  function isTrue(index: number): boolean {
    if (witnessFigures) return witnessFigures[index] === 0;
    if (!isLevel(outcome)) return true;
    // A level's brief dips would make the banner flicker.
    const wasHigh = series.slice(Math.max(0, index - TICKS_PER_SECOND), index + 1).some(isHigh);
    return wasHigh && series.slice(index, index + TICKS_PER_SECOND).some(isHigh);
  }
  const failing = outcome.gauge && readFailingSeries(run, outcome);
  function getState(index: number): AlertState {
    if (index >= stopIndex) return 'stopped';
    if (failing === undefined) return isTrue(index) ? 'firing' : 'quiet';
    return failing[index]! >= MIN_DOWN_PERCENT ? 'firing' : failing[index]! > 0 ? 'eased' : 'quiet';
  }
  return series.map((_, index) => getState(index));
}
