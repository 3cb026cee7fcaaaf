import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { TriedMove } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';

/** A disabled script entry. `place` is its index among all entries, enabled and disabled. */
type DisabledEntry = { readonly place: number; readonly entry: ScenarioEntry; readonly own: boolean };

/**
 * A scenario with its edit state. `own` flags the script entries that are user actions; `off` holds disabled entries.
 */
export type EditableScenario = {
  readonly scenario: Scenario;
  readonly own: readonly boolean[];
  readonly off: readonly DisabledEntry[];
  /** Whether the run is a playground (`playground.ts`). */
  readonly isPlayground?: boolean | undefined;
  /** The latest *Try it*. */
  readonly tried?: TriedMove | undefined;
  /** The times of edited entries. Those outlast an action before them, so that a fault keeps its duration. */
  readonly scheduledMs?: readonly number[] | undefined;
};

/** The initial edit state: no user actions and no disabled entries. */
export function toEditableScenario(scenario: Scenario): EditableScenario {
  return { scenario, own: scenario.script.map(() => false), off: [] };
}

type Entry = { readonly entry: ScenarioEntry; readonly own: boolean; readonly isOn: boolean };

/** All entries in order, enabled and disabled. */
export function getAllEntries({ scenario, own, off }: EditableScenario): readonly Entry[] {
  const all: Entry[] = scenario.script.map((entry, index) => ({ entry, own: own[index]!, isOn: true }));
  for (const { place, ...disabled } of off) all.splice(place, 0, { ...disabled, isOn: false });
  return all;
}

export function fromAllEntries(state: EditableScenario, all: readonly Entry[]): EditableScenario {
  const { scenario, isPlayground, tried, scheduledMs } = state;
  const enabled = all.filter(({ isOn }) => isOn);
  return {
    scenario: { ...scenario, script: enabled.map(({ entry }) => entry) },
    own: enabled.map(({ own }) => own),
    off: all.flatMap(({ entry, own, isOn }, place) => (isOn ? [] : [{ place, entry, own }])),
    isPlayground,
    tried,
    scheduledMs,
  };
}

export function getEntryMicros(entry: ScenarioEntry): Micros {
  return msToMicros(entry.atMs);
}

/**
 * Inserts user actions after all entries at or before their time. Later user actions are dropped, unless they're
 * scheduled or an edited story tells them; the scenario's original entries all stay.
 */
export function withActions(
  state: EditableScenario,
  atMicros: Micros,
  commands: readonly Command[],
): EditableScenario & { readonly droppedCount: number } {
  const atMs = microsToMs(atMicros);
  const actions = commands.map((command): Entry => ({ entry: { atMs, ...command }, own: true, isOn: true }));
  const all = getAllEntries(state);
  const before = all.filter(({ entry }) => getEntryMicros(entry) <= atMicros);
  const after = all.filter(({ entry }) => getEntryMicros(entry) > atMicros);
  const isIncident = state.scenario.story !== undefined;
  const isKept = ({ entry, own }: Entry) => !own || isIncident || state.scheduledMs?.includes(entry.atMs) === true;
  return {
    ...fromAllEntries(state, [...before, ...actions, ...after.filter(isKept)]),
    tried: truncateTried(state.tried, microsToMs(atMicros - 1)),
    droppedCount: after.filter((item) => item.isOn && !isKept(item)).length,
  };
}

/** What remains of a *Try it* once the actions after `lastMs` are new ones. */
function truncateTried(tried: TriedMove | undefined, lastMs: number): TriedMove | undefined {
  if (tried === undefined || lastMs < tried.atMs) return undefined;
  const replaced = tried.replaced?.filter(({ atMs }) => atMs <= lastMs);
  return {
    ...tried,
    keptUntilMs: Math.min(tried.keptUntilMs, lastMs),
    replaced: replaced?.length ? replaced : undefined,
  };
}

/** The changes of settings that the run without a fix from the start needs, besides the rest of the script that has it. */
export function findReplacedSettings(
  before: readonly ScenarioEntry[],
  after: readonly ScenarioEntry[],
  triedMicros: Micros,
): TriedMove['replaced'] {
  const kept = after.filter((entry) => getEntryMicros(entry) !== triedMicros).map(sortedJson);
  const replaced = before.filter(
    (entry) => entry.do === 'set' && typeof entry.value !== 'object' && !kept.includes(sortedJson(entry)),
  );
  return replaced.length > 0 ? replaced : undefined;
}

/** Marks the user's actions at this time as a *Try it*. */
export function withTriedMove(
  state: EditableScenario,
  atMicros: Micros,
  replaced?: TriedMove['replaced'],
): EditableScenario {
  const lastAction = state.scenario.script.findLast((_, index) => state.own[index])!;
  return { ...state, tried: { atMs: microsToMs(atMicros), keptUntilMs: lastAction.atMs, replaced } };
}

/** Disables the script entries with these indexes. They keep their positions among all entries. */
export function withEntriesDisabled(state: EditableScenario, indexes: ReadonlySet<number>): EditableScenario {
  let count = 0;
  return fromAllEntries(
    state,
    getAllEntries(state).map((item) => (item.isOn && indexes.has(count++) ? { ...item, isOn: false } : item)),
  );
}

/** Re-enables the entry at this index among all entries. */
export function withEntryEnabled(state: EditableScenario, place: number): EditableScenario {
  const all = getAllEntries(state);
  return fromAllEntries(state, all.with(place, { ...all[place]!, isOn: true }));
}

/** Replaces the script entries with these indexes, whose `own` flag the new ones inherit. Without any, it adds the user's. */
export function withEntriesReplaced(
  state: EditableScenario,
  indexes: readonly number[],
  entries: readonly ScenarioEntry[],
): EditableScenario {
  const removed = indexes.map((index) => state.scenario.script[index]!);
  const added = entries.map((entry): Entry => ({ entry, own: state.own[indexes[0]!] ?? true, isOn: true }));
  const all = getAllEntries(state)
    .flatMap((item) => (item.entry === removed[0] ? added : removed.includes(item.entry) ? [] : item))
    .concat(removed.length === 0 ? added : [])
    .sort((a, b) => a.entry.atMs - b.entry.atMs);
  const firstMs = Math.min(...[...removed, ...entries].map(({ atMs }) => atMs));
  return {
    ...fromAllEntries(state, all),
    tried: truncateTried(state.tried, firstMs - microsToMs(1)),
    scheduledMs: [...new Set([...(state.scheduledMs ?? []), ...entries.map(({ atMs }) => atMs)])],
  };
}
