import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { mergeScripts } from '#engine/simulation/scenarios/compare.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { type Gesture, isSoonAfter, listGestures, type Run } from '../gestures.ts';

/** Fixes and repairs that were made together. */
export type FixChange = { readonly atMicros: Micros; readonly gestures: readonly Gesture[] };

function findLatest(run: Run, remedies: readonly Gesture[]): FixChange | undefined {
  // Nothing comes before the start, so there is nothing to fork.
  const all = remedies.filter(({ atMicros }) => atMicros > 0);
  const first = all.findLastIndex(
    ({ atMicros }, index) => index === 0 || !isSoonAfter(run, all[index - 1]!.entries, atMicros),
  );
  return all[first] && { atMicros: all[first].atMicros, gestures: all.slice(first) };
}

/** The latest fix or repair up to a moment. A fix from the start puts the user's latest move before older ones. */
export function findFixChange(run: Run, viewMicros: Micros): FixChange | undefined {
  const gestures = listGestures(run, viewMicros);
  const faultMicros = gestures.findLast(({ kind }) => kind === 'fault')?.atMicros ?? 0;
  // A fix or more capacity is put to the test by later faults, whereas a repair is then old news.
  const remedies = gestures.filter(
    ({ kind, isCapacity, atMicros }) =>
      kind === 'fix' || (kind === 'repair' && (isCapacity || atMicros >= faultMicros)),
  );
  const keptUntilMs = run.tried?.keptUntilMs ?? 0;
  const isSuperseded = remedies.some(({ entries }) => entries.at(-1)!.atMs > keptUntilMs);
  const tried = isSuperseded ? [] : remedies.filter((gesture) => isTried(run, gesture));
  return findLatest(run, tried.length > 0 ? tried : remedies);
}

const isTried = ({ tried }: Run, { entries }: Gesture): boolean => entries.some(({ atMs }) => atMs === tried?.atMs);

/**
 * The fix before a repair, unless that was a *Try it*. Some harms come only when their fault ends, as when a frozen leader
 * wakes up.
 */
export function findFixBefore(run: Run, { atMicros, gestures }: FixChange): FixChange | undefined {
  if (gestures.some((gesture) => gesture.kind === 'fix' || isTried(run, gesture))) return undefined;
  const fixes = listGestures(run, atMicros).filter(({ kind }) => kind === 'fix');
  return findLatest(run, fixes);
}

/** Whether the script alone could give the counterfactual another change than the latest *Try it*. */
export function dependsOnTriedMove(run: Run): boolean {
  if (run.tried === undefined) return false;
  if (run.tried.replaced) return true;
  const micros = msToMicros(run.tried.keptUntilMs);
  const unmarked = { ...run, tried: undefined };
  const change = findFixChange(unmarked, micros);
  const marked = findFixChange(run, micros);
  if (change === undefined || marked === undefined) return change !== marked;
  return !isSameChange(change, marked) || findFixBefore(unmarked, change) !== undefined;
}

export const listEntries = ({ gestures }: FixChange): readonly ScenarioEntry[] =>
  gestures.flatMap(({ entries }) => entries);

/** The script of the run without a change. Without a *Try it*, that has the settings that it replaced again. */
export function getScriptWithout(run: Run, change: FixChange): readonly ScenarioEntry[] {
  const omitted = listEntries(change).map((entry) => JSON.stringify(entry));
  const kept = run.scenario.script.filter((entry) => !omitted.includes(JSON.stringify(entry)));
  if (!change.gestures.some((gesture) => isTried(run, gesture))) return kept;
  const { atMs, replaced = [] } = run.tried!;
  return mergeScripts(
    kept.filter((entry) => entry.atMs !== atMs),
    replaced,
  );
}

export const isSameChange = (a: FixChange, b: FixChange): boolean =>
  JSON.stringify(listEntries(a)) === JSON.stringify(listEntries(b));
