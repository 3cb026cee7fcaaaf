import type { Micros, Parameters } from '#engine/simulation/kernel/types.ts';
import { getCommands, isRemedy } from '#engine/simulation/scenarios/commands.ts';
import { type FixOption, type FixRow, readOption, setsRow } from '#engine/simulation/scenarios/fixRows.ts';
import { isNetworkRecovery, isRecoveryOf } from '#engine/simulation/scenarios/recoveries.ts';
import { type PlaygroundSlider, SAME_CHANGE_MS } from '#engine/simulation/scenarios/sliders.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import { viewingToMicros } from '../playback/playground.ts';

import type { PlaygroundRun } from './playgroundRun.ts';

export type Run = Pick<PlaygroundRun, 'scenario' | 'playground' | 'world' | 'tried'>;

/** One use of one control. */
export type Gesture = {
  readonly kind: 'fix' | 'repair' | 'fault';
  readonly atMicros: Micros;
  readonly entries: readonly ScenarioEntry[];
  /** Set for a control under *Fix it*. It has no `option` if the new settings match none. */
  readonly row?: FixRow;
  readonly option?: FixOption;
  readonly replaced?: FixOption | undefined;
  /** Set for a slider, with its new value. */
  readonly slider?: PlaygroundSlider;
  readonly value?: number;
  /** It adds instances. */
  readonly isCapacity?: boolean;
};

const gesturesByScenario = new WeakMap<
  object,
  { readonly count: number; readonly triedMs: number | undefined; readonly gestures: readonly Gesture[] }
>();

/** They are read from the script and the latest *Try it*, so a link has the same ones. */
export function listGestures(run: Run, viewMicros: Micros): readonly Gesture[] {
  const { scenario, playground } = run;
  const script = scenario.script.filter((entry) => getEntryMicros(entry) <= viewMicros);
  const triedMs = run.tried?.atMs;
  const cached = gesturesByScenario.get(scenario);
  if (cached?.count === script.length && cached.triedMs === triedMs) return cached.gestures;
  const groups: Group[] = [];
  let parameters = scenario.parameters;
  for (const entry of script) {
    const before = parameters;
    if (entry.do === 'set') parameters = { ...before, [String(entry.parameter)]: entry.value! };
    const isSlid = playground.sliders.some(({ readSetting }) => readSetting?.(before) !== readSetting?.(parameters));
    const control =
      findRow(run, entry) ?? (isSlid ? undefined : findPressedRow(run, script, entry)) ?? getControl(entry);
    const group = groups.findLast((other) => other.control === control);
    const endsFault = group !== undefined && entry.do !== 'set' && endsBriefFault(run, groups, group, entry);
    // A *Try it* is a change of its own, however soon it follows the user's.
    const beginsTry = entry.atMs === triedMs && group?.entries[0]?.atMs !== triedMs;
    if (group && !beginsTry && !endsFault && isSoonAfter(run, group.entries, getEntryMicros(entry))) {
      group.entries.push(entry);
      if (entry.do === 'set') group.after = { ...group.after, [String(entry.parameter)]: entry.value! };
    } else groups.push({ control, entries: [entry], before, after: parameters });
  }
  const gestures: Gesture[] = [];
  for (const { entries, before, after } of groups) {
    const hasFault = gestures.some(({ kind, isCapacity }) => kind === 'fault' && !isCapacity);
    const main = entries.find((entry) => findRow(run, entry)) ?? entries[0]!;
    const meaning = main.do === 'set' ? readSetting(run, main, before, after) : readCommand(run, entries.at(-1)!);
    const isTried = entries[0]!.atMs === triedMs;
    // While nothing is broken, more instances are an experiment, and no repair.
    const isExperiment = meaning?.isCapacity && !hasFault && !isTried;
    // All of a *Try it* is a remedy, even a setting that would be a fault on its own.
    const kind = isExperiment ? 'fault' : isTried && meaning?.kind === 'fault' ? 'fix' : meaning?.kind;
    if (kind) gestures.push({ ...meaning, kind, entries, atMicros: getEntryMicros(entries[0]!) });
  }
  gesturesByScenario.set(scenario, { count: script.length, triedMs, gestures });
  return gestures;
}

type Group = { readonly control: unknown; readonly entries: ScenarioEntry[]; before: Parameters; after: Parameters };

const findRow = ({ playground }: Run, entry: ScenarioEntry) => playground.fixes.find((row) => setsRow(entry, row));

/** The control that changed in the same press as a setting that has none. Only a press falls between whole milliseconds. */
function findPressedRow(run: Run, script: readonly ScenarioEntry[], entry: ScenarioEntry): FixRow | undefined {
  if (entry.do !== 'set' || Number.isInteger(entry.atMs)) return undefined;
  return script.flatMap((other) => (other.atMs === entry.atMs && findRow(run, other)) || [])[0];
}

/** The slider or setting that an entry belongs to. Any other command stands alone. */
function getControl(entry: ScenarioEntry): unknown {
  if (entry.do === 'partition' || entry.do === 'heal') return 'partition';
  if (entry.do === 'slow') return `slow ${entry.target}`;
  return entry.parameter ?? entry;
}

/** A fault and its prompt repair are two gestures, whereas a drag from an older fault down to none is one. */
function endsBriefFault(run: Run, groups: readonly Group[], group: Group, entry: ScenarioEntry): boolean {
  if (!isRepair(run, entry) || isRepair(run, group.entries.at(-1)!)) return false;
  const earlier = groups.findLast((other) => other !== group && other.control === group.control);
  return earlier === undefined || isRepair(run, earlier.entries.at(-1)!);
}

type Meaning = Omit<Gesture, 'atMicros' | 'entries'>;

export const isSoonAfter = ({ scenario }: Run, entries: readonly ScenarioEntry[], micros: Micros): boolean =>
  micros - getEntryMicros(entries.at(-1)!) <= viewingToMicros(scenario, SAME_CHANGE_MS);

function readSetting(run: Run, entry: ScenarioEntry, before: Parameters, after: Parameters): Meaning | undefined {
  const { playground, scenario } = run;
  const row = findRow(run, entry);
  if (row !== undefined) {
    const option = readOption(row, after);
    if (option === undefined || row.appliesTo?.(after) === false) return { kind: 'fix', row };
    const replaced = readOption(row, before);
    if (option !== replaced) return { kind: 'fix', row, option, replaced };
    // A fix from the start may only keep a setting that a later action had changed.
    return run.tried?.replaced && entry.atMs === run.tried.atMs ? { kind: 'fix', row, option } : undefined;
  }
  const slider = playground.sliders.find((other) => other.readSetting?.(before) !== other.readSetting?.(after));
  if (slider !== undefined) {
    const value = slider.readSetting!(after);
    const isBetter = value > slider.readSetting!(before) === Boolean(slider.isCapacity || slider.isWorseIfLower);
    const isUsual = slider.readSetting!(before) === slider.readSetting!(scenario.parameters);
    return isBetter && (!isUsual || slider.isCapacity || slider.isChance)
      ? { kind: 'repair', slider, value, isCapacity: slider.isCapacity === true }
      : { kind: 'fault', slider, value };
  }
  const [was, is, usual] = [before, after, scenario.parameters].map((all) =>
    JSON.stringify(all[String(entry.parameter)]),
  );
  if (was === is) return undefined;
  const isRepairButton = playground.buttons.some(({ repairParameter }) => repairParameter === entry.parameter);
  return { kind: is === (isRepairButton ? 'true' : usual) ? 'repair' : 'fault' };
}

function isRepair({ world }: Run, entry: ScenarioEntry): boolean {
  const commands = getCommands(world);
  return (
    isRemedy(entry, world) ||
    isNetworkRecovery(entry) ||
    commands.some((fault) => isRecoveryOf(fault.do, entry, commands))
  );
}

const readCommand = (run: Run, entry: ScenarioEntry): Meaning => ({ kind: isRepair(run, entry) ? 'repair' : 'fault' });

/** Whether a fault in this period has struck one process or message. A setting or an outage hits two runs alike. */
export const isConfounded = (run: Run, fromMicros: Micros, toMicros: Micros): boolean =>
  run.scenario.script.some(
    (entry) =>
      ['crash', 'pause', 'drop'].includes(entry.do) &&
      getEntryMicros(entry) > fromMicros &&
      getEntryMicros(entry) <= toMicros,
  );
