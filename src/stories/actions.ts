import { type Gesture, listGestures, type Run } from '../forks/gestures.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import type { Parameters } from '../simulation/kernel/types.ts';
import { liftsJobLimit } from '../simulation/scenarios/jobLimit.ts';
import type { ScenarioEntry } from '../simulation/scenarios/types.ts';

/**
 * One use of one control, by what it means for the system.
 * - A `fault` strains it, and so does switching a safeguard off.
 * - A `fix` chooses a safeguard, or more instances than the run began with.
 * - A `repair` ends or lessens a fault.
 * - An `easing` takes strain off a healthy system, as less load does.
 */
export type Action = Omit<Gesture, 'kind'> & {
  readonly kind: 'fault' | 'fix' | 'repair' | 'easing';
  /** The settings just before it. */
  readonly before: Parameters;
  /** Its setting ended where it began. */
  readonly isBrief?: true;
};

/** Every entry of the script belongs to one action, except those that only keep jobs coming. In time order. */
export function listActions(run: Run): readonly Action[] {
  const { scenario } = run;
  const gestures = listGestures(run, Number.POSITIVE_INFINITY);
  const owners = new Map(gestures.flatMap((gesture) => gesture.entries.map((entry) => [entry, gesture] as const)));
  const actions = new Map<Gesture | ScenarioEntry, Action>();
  let parameters = scenario.parameters;
  let latest: Gesture | ScenarioEntry | undefined;
  for (const entry of scenario.script.filter((candidate) => !liftsJobLimit(candidate))) {
    const gesture = owners.get(entry);
    const previous = latest && actions.get(latest);
    const key =
      gesture && actions.has(gesture) ? gesture : joins(previous, entry, gesture) ? latest! : (gesture ?? entry);
    const action = actions.get(key) ?? toAction(run, gesture, entry, parameters);
    actions.set(key, { ...action, entries: [...action.entries, entry] });
    latest = key;
    if (entry.do === 'set') parameters = { ...parameters, [String(entry.parameter)]: entry.value! };
  }
  return [...actions.values()];
}

/** One press or slider can issue several commands at the same instant, and a brief change has several entries. */
function joins(previous: Action | undefined, entry: ScenarioEntry, gesture: Gesture | undefined): boolean {
  const last = previous?.entries.at(-1);
  if (previous === undefined || last === undefined || gesture?.row || gesture?.slider) return false;
  if (gesture === undefined && previous.isBrief && last.parameter === entry.parameter) return true;
  const isNetwork = (other: ScenarioEntry) => ['cut', 'mend', 'heal', 'partition'].includes(other.do);
  const isAlike = (last.do === 'set' && entry.do === 'set') || (isNetwork(last) && isNetwork(entry));
  return last.atMs === entry.atMs && isAlike && previous.row === undefined;
}

function toAction(run: Run, gesture: Gesture | undefined, entry: ScenarioEntry, before: Parameters): Action {
  const start = { atMicros: getEntryMicros(entry), entries: [], before };
  if (gesture === undefined) return { ...start, kind: 'easing', isBrief: true };
  return { ...gesture, ...start, kind: getKind(run, gesture, before) };
}

function getKind({ scenario }: Run, { kind, row, option, slider, value }: Gesture, before: Parameters): Action['kind'] {
  if (row) return option?.improves ? 'fix' : 'fault';
  if (slider === undefined) return kind;
  const isBetterThan = (parameters: Parameters) =>
    slider.isCapacity || slider.isWorseIfLower
      ? value! > slider.readSetting!(parameters)
      : value! < slider.readSetting!(parameters);
  if (!isBetterThan(before)) return 'fault';
  if (!isBetterThan(scenario.parameters)) return 'repair';
  return slider.isCapacity ? 'fix' : 'easing';
}
