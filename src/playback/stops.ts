import { msToMicros } from '../simulation/kernel/time.ts';
import { sortedJson } from '../simulation/scenarios/json.ts';
import type { Scenario, Stop } from '../simulation/scenarios/types.ts';
import { firstDifference } from './scripts.ts';

// Another code is another run. What a rule decided grows while the run goes on.
const beginningOf = ({ seed, parameters, start, compare, code }: Scenario): string =>
  sortedJson({ seed, parameters, start: start ?? null, compare: compare ?? null, code: code ?? null });

const isPrepared = (stops: readonly Stop[], preset: Scenario | undefined): boolean =>
  preset !== undefined && sortedJson(preset.stops ?? []) === sortedJson(stops);

/** For which run the sentence of a stop was written. */
const writtenFor = new WeakMap<Stop, Scenario>();

/** Whether two runs are the same up to a stop. */
function isSameUntil({ when }: Stop, one: Scenario, other: Scenario): boolean {
  if (!('atMs' in when)) return true;
  if (beginningOf(one) !== beginningOf(other)) return false;
  return msToMicros(when.atMs) < (firstDifference(one.script, other.script) ?? Number.POSITIVE_INFINITY);
}

/** Notes for which run each new remark is written: the present one. Those that stood there were written for the run as it came. */
export function noteRemarks(
  {
    scenario,
    opened,
    preset,
  }: { readonly scenario: Scenario; readonly opened: Scenario; readonly preset: Scenario | undefined },
  next: readonly Stop[],
): void {
  const { stops = [] } = scenario;
  const asItCame = isPrepared(stops, preset) ? preset! : opened;
  for (const stop of stops) if (!writtenFor.has(stop) && !stop.stale) writtenFor.set(stop, asItCame);
  for (const stop of next) if (!writtenFor.has(stop) && !stop.stale) writtenFor.set(stop, scenario);
}

/** The scenario with each remark stale or not, as the run says. What the library says at its stops it says of its own run alone. */
export function withRemarksChecked(scenario: Scenario, opened: Scenario, preset: Scenario | undefined): Scenario {
  const { stops = [] } = scenario;
  if (isPrepared(stops, preset)) return scenario;
  const checked = stops.map((stop) => {
    // Nobody here knows for which run it was written.
    if (stop.stale && !writtenFor.has(stop)) return stop;
    const run = writtenFor.get(stop) ?? opened;
    if (isSameUntil(stop, run, scenario) !== (stop.stale === true)) return stop;
    const { stale, ...said } = stop;
    const other: Stop = stale ? said : { ...said, stale: true };
    writtenFor.set(other, run);
    return other;
  });
  return checked.every((stop, place) => stop === stops[place]) ? scenario : { ...scenario, stops: checked };
}

/**
 * Where a run still stops. What the library says at a prepared moment it says of its own run: after any change it need not be so, and the
 * run plays on. `preset` is the library's own form, where there is one.
 */
export function stopsThatHold(scenario: Scenario, preset: Scenario | undefined): readonly Stop[] {
  const { stops = [] } = scenario;
  if (!isPrepared(stops, preset)) return stops.filter(({ stale }) => !stale);
  return stops.filter((stop) => isSameUntil(stop, preset!, scenario));
}
