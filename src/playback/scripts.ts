import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { Command, Micros } from '../simulation/kernel/types.ts';
import type { Scenario, ScenarioEntry } from '../simulation/scenarios/types.ts';

/** An entry that was switched off. `place` is where it stands among all entries, on and off. */
export type OffEntry = { readonly place: number; readonly entry: ScenarioEntry; readonly own: boolean };

/** A scenario under way, which of its script entries are the person's own actions, and what was switched off. */
export type OwnedScenario = {
  readonly scenario: Scenario;
  readonly own: readonly boolean[];
  readonly off: readonly OffEntry[];
};

/** A scenario as it was opened: nothing in it is an own action, and nothing is off. */
export function asOpened(scenario: Scenario): OwnedScenario {
  return { scenario, own: scenario.script.map(() => false), off: [] };
}

type Entry = { readonly entry: ScenarioEntry; readonly own: boolean; readonly isOn: boolean };

/** All entries, on and off, in their order. */
function allOf({ scenario, own, off }: OwnedScenario): readonly Entry[] {
  const all: Entry[] = scenario.script.map((entry, index) => ({ entry, own: own[index]!, isOn: true }));
  for (const { place, ...one } of off) all.splice(place, 0, { ...one, isOn: false });
  return all;
}

function ofAll(scenario: Scenario, all: readonly Entry[]): OwnedScenario {
  const on = all.filter(({ isOn }) => isOn);
  return {
    scenario: { ...scenario, script: on.map(({ entry }) => entry) },
    own: on.map(({ own }) => own),
    off: all.flatMap(({ entry, own, isOn }, place) => (isOn ? [] : [{ place, entry, own }])),
  };
}

export function momentOf(entry: ScenarioEntry): Micros {
  return msToMicros(entry.atMs);
}

/**
 * Adds an action: every opened entry stays, and every own action at or before its instant; own actions after it
 * leave. It goes behind all entries of its own instant. `index` is its place, `left` says how many actions left.
 */
export function withAction(
  state: OwnedScenario,
  atMicros: Micros,
  command: Command,
): OwnedScenario & { readonly index: number; readonly left: number } {
  const action: Entry = { entry: { atMs: microsToMs(atMicros), ...command }, own: true, isOn: true };
  const all = allOf(state);
  const before = all.filter(({ entry }) => momentOf(entry) <= atMicros);
  const after = all.filter(({ entry }) => momentOf(entry) > atMicros);
  return {
    ...ofAll(state.scenario, [...before, action, ...after.filter(({ own }) => !own)]),
    index: before.filter(({ isOn }) => isOn).length,
    left: after.filter(({ own, isOn }) => own && isOn).length,
  };
}

/** Switches an entry of the script off; it keeps its place among all. */
export function withoutEntry(state: OwnedScenario, index: number): OwnedScenario {
  let count = 0;
  return ofAll(
    state.scenario,
    allOf(state).map((one) => (one.isOn && count++ === index ? { ...one, isOn: false } : one)),
  );
}

/** Switches on again what stands at this place among all. */
export function withEntryAgain(state: OwnedScenario, place: number): OwnedScenario {
  const all = allOf(state);
  return ofAll(state.scenario, all.with(place, { ...all[place]!, isOn: true }));
}

/** The same instant, another command. The entry becomes the person's own. */
export function withCommand({ scenario, own, off }: OwnedScenario, index: number, command: Command): OwnedScenario {
  const replaced = (entry: ScenarioEntry, i: number): ScenarioEntry =>
    i === index ? { atMs: entry.atMs, ...command } : entry;
  return {
    scenario: { ...scenario, script: scenario.script.map(replaced) },
    own: own.map((isOwn, i) => isOwn || i === index),
    off,
  };
}

/** The earliest instant from which two scripts may differ, undefined where they are the same. */
export function firstDifference(a: readonly ScenarioEntry[], b: readonly ScenarioEntry[]): Micros | undefined {
  const length = Math.max(a.length, b.length);
  for (let index = 0; index < length; index++) {
    const one = a[index];
    const other = b[index];
    if (one === other || (one && other && JSON.stringify(one) === JSON.stringify(other))) continue;
    return Math.min(one ? momentOf(one) : Number.POSITIVE_INFINITY, other ? momentOf(other) : Number.POSITIVE_INFINITY);
  }
  return undefined;
}
