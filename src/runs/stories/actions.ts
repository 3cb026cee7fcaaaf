import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { isRemedy } from '#engine/simulation/scenarios/commands.ts';
import { liftsJobLimit } from '#engine/simulation/scenarios/jobLimit.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { type Gesture, listGestures, type Run } from '../forks/gestures.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import { isFault } from '../playback/takeover.ts';

/**
 * One use of one control, by what it means for the system.
 * - A `fault` strains it, and so does switching a safeguard off.
 * - A `fix` chooses a safeguard or more instances than the run began with, or is a remedy, such as a redrive.
 * - A `repair` ends or lessens a fault.
 * - An `ordinary` one is what any healthy system meets, such as a read, or less load.
 */
export type Action = Omit<Gesture, 'kind'> & {
  readonly kind: 'fault' | 'fix' | 'repair' | 'ordinary';
  /** The settings just before it. */
  readonly before: Parameters;
  /** Its setting ended where it began. */
  readonly isBrief?: true;
};

/** What an action is made of: a gesture, or an entry that `listGestures` leaves out. */
type Part = Gesture | ScenarioEntry;
type Draft = { readonly gestures: Gesture[]; readonly entries: ScenarioEntry[]; before: Parameters; after: Parameters };

/** In time order. They have all entries, except those that only keep jobs coming, or set a value that is in force. */
export function listActions(run: Run): readonly Action[] {
  const { script, parameters: first } = run.scenario;
  const gestures = listGestures(run, Number.POSITIVE_INFINITY);
  const owners = new Map(gestures.flatMap((gesture) => gesture.entries.map((entry) => [entry, gesture] as const)));
  const drafts = new Map<Part, Draft>();
  let parameters = first;
  let latest: Draft | undefined;
  for (const entry of script) {
    const before = parameters;
    const gesture = owners.get(entry);
    const name = String(entry.parameter);
    if (entry.do === 'set') parameters = { ...before, [name]: entry.value! };
    if (liftsJobLimit(entry) || (!gesture && sortedJson(before[name]) === sortedJson(entry.value))) continue;
    const known = gesture && drafts.get(gesture);
    latest =
      known ??
      (latest && joins(latest, entry, gesture) ? latest : { gestures: [], entries: [], before, after: before });
    if (gesture && !known) latest.gestures.push(gesture);
    latest.entries.push(entry);
    latest.after = parameters;
    drafts.set(gesture ?? entry, latest);
  }
  return [...new Set(drafts.values())].map((draft) => toAction(run, draft));
}

const isNetworkCommand = (entry: ScenarioEntry): boolean => ['cut', 'mend', 'heal', 'partition'].includes(entry.do);

/** One press or slider can issue several commands at the same instant, and a brief change has several entries. */
function joins({ gestures, entries }: Draft, entry: ScenarioEntry, gesture: Gesture | undefined): boolean {
  const last = entries.at(-1)!;
  if (gesture === undefined && gestures.length === 0 && last.parameter === entry.parameter) return true;
  if (last.atMs !== entry.atMs || gesture?.row || gestures.some(({ row }) => row)) return false;
  if (gesture?.slider && gestures.some(({ slider }) => slider && slider !== gesture.slider)) return false;
  return (last.do === 'set' && entry.do === 'set') || (isNetworkCommand(last) && isNetworkCommand(entry));
}

function toAction(run: Run, { gestures, entries, before, after }: Draft): Action {
  const common = { atMicros: getEntryMicros(entries[0]!), entries, before };
  const main = gestures.findLast(({ slider }) => slider) ?? gestures.at(-1);
  if (main === undefined) return { ...common, kind: 'ordinary', isBrief: true };
  const gesture = { ...main, ...common, ...(main.slider && { value: main.slider.readSetting!(after) }) };
  return { ...gesture, kind: getKind(run, gesture, before) };
}

function getKind({ scenario, world }: Run, gesture: Gesture, before: Parameters): Action['kind'] {
  const { kind, row, option, slider, value, entries } = gesture;
  if (row) return option?.improves ? 'fix' : 'fault';
  const last = entries.at(-1)!;
  if (isRemedy(last, world)) return 'fix';
  const isCapacity = world.parameters.some(({ name, role }) => name === last.parameter && role === 'capacity');
  const exceeds = (parameters: Parameters) => Number(last.value) > Number(parameters[String(last.parameter)]);
  if (slider === undefined && isCapacity && exceeds(before)) return exceeds(scenario.parameters) ? 'fix' : 'repair';
  if (slider === undefined) return kind === 'fault' && last.do !== 'set' && !isFault(last, world) ? 'ordinary' : kind;
  const isBetterThan = (parameters: Parameters) =>
    slider.isCapacity || slider.isWorseIfLower
      ? value! > slider.readSetting!(parameters)
      : value! < slider.readSetting!(parameters);
  if (!isBetterThan(before)) return 'fault';
  if (!isBetterThan(scenario.parameters)) return 'repair';
  return slider.isCapacity ? 'fix' : 'ordinary';
}

/** Without the drag that raised a slider, a later drag part of the way back would itself be a fault. So it goes too. */
export function withPartialRepairs(omitted: readonly Action[], all: readonly Action[]): readonly Action[] {
  return all.filter((action, index) => {
    const { kind, slider, value } = action;
    if (omitted.includes(action) || kind !== 'repair' || slider === undefined) return omitted.includes(action);
    const fault = all.slice(0, index).findLast((other) => other.slider === slider && other.kind === 'fault');
    if (fault === undefined || !omitted.includes(fault)) return false;
    const before = slider.readSetting!(fault.before);
    return fault.value! > before ? value! > before : value! < before;
  });
}

/** The next use of the same control under *Fix it*. */
export const findReplacement = (all: readonly Action[], { row, atMicros }: Action): Action | undefined =>
  row && all.find((other) => other.row === row && other.atMicros > atMicros);
