import { formatTime } from '#common/format/clock.ts';
import { formatNumber } from '#common/format/format.ts';
import { keepUnitsAttached } from '#common/format/units.ts';
import { capitalize } from '#common/utils/text.ts';
import { describeConditions } from '#engine/narration/processConditions.ts';
import type {
  FactTable,
  FactValue,
  KindNotes,
  Knowledge,
  NoteContext,
  ProcessNotes,
  Sentences,
} from '#engine/narration/processNotes.ts';
import { createProgramNotes } from '#engine/narration/programNotes.ts';
import { readClock, readElapsed } from '#engine/simulation/kernel/processClock.ts';
import type { Address, Micros, ProcessView, WorldView } from '#engine/simulation/kernel/types.ts';
import { getMachineProcess, hasStatechart } from '#engine/simulation/machines/machineProcess.ts';
import { listStates } from '#engine/simulation/machines/statechart.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { getJobNoun, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';

type Fact = { readonly label: string; readonly text: string; readonly value: FactValue };

type Table = {
  readonly title: string;
  readonly columns: readonly string[];
  readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
};

/** What a process's card says. All strings are ready to display. */
export type ProcessReport = {
  readonly title: string;
  /** Such as "leader", "frozen" or "down". Empty for a running process without a statechart. */
  readonly state: string;
  readonly purpose: string;
  /** The faults that affect it, which the process itself may not know of. */
  readonly conditions: readonly string[];
  /** Where `facts` and `table` come from. */
  readonly source: 'memory' | 'disk';
  readonly facts: readonly Fact[];
  readonly table: Table | undefined;
  /** What it is doing or waiting for, in one to three sentences. */
  readonly now: readonly string[];
};

type Input = {
  readonly world: World;
  readonly scenario: Scenario;
  readonly view: WorldView;
  /** The playhead, which may be later than the view's last event. */
  readonly nowMicros: Micros;
  readonly notes: ProcessNotes;
};

const MAX_SENTENCES = 3;
const MAX_ROWS = 8;
const EMPTY_DISK: Knowledge = { facts: { 'Saved data': undefined } };

/** Undefined if there is no such process at this moment. */
export function readProcess(input: Input, address: Address): ProcessReport | undefined {
  const { world, view } = input;
  const process = view.process(address);
  const builtIn = process && input.notes[process.kind];
  if (process === undefined || builtIn === undefined) return undefined;

  const notes = getMachineProcess(process) ? builtIn : createProgramNotes(builtIn, getPendingCalls(process) ?? []);
  const context = createContext(input, process);
  const { facts, table } = readKnowledge(process, notes, context);
  const display = (text: string) => keepUnitsAttached(applyTerms(world, text));
  const displayAll = (sentences: Sentences) => sentences.flatMap((sentence) => (sentence ? [display(sentence)] : []));
  const { label, getTitle } = world.processes.find(({ kind }) => kind === process.kind)!;
  const title = world.terms?.[label] === undefined ? getTitle?.(view.parameters) : undefined;
  return {
    title: capitalize(title ?? display(context.getName(address)).replace(/^the /, '')),
    state: display({ up: findStateLabel(process) ?? '', paused: 'frozen', crashed: 'down' }[process.status]),
    purpose: display(notes.getPurpose(context)),
    conditions: displayAll(describeConditions(process, view, context)),
    source: process.data === undefined ? 'disk' : 'memory',
    facts: Object.entries(facts).map(([label, value]) => ({
      label: display(label),
      text: display(formatValue(value)),
      value,
    })),
    table: table && formatTable(table, display),
    now: displayAll(describeNow(process, notes, context)).slice(0, MAX_SENTENCES),
  };
}

function createContext({ world, scenario, view, nowMicros }: Input, process: ProcessView): NoteContext {
  const { address, state, timers, clock } = process;
  return {
    address,
    state,
    parameters: view.parameters,
    timers,
    nowMicros,
    clockMicros: readClock(clock, nowMicros),
    elapsedMicros: readElapsed(clock, nowMicros),
    rule: scenario.rule?.name,
    jobNoun: getJobNoun(world),
    // Without the terms, which are applied to the finished text.
    getName: (other) => withDisplayNames({ processes: world.processes }, other),
  };
}

function readKnowledge(process: ProcessView, notes: KindNotes, context: NoteContext): Knowledge {
  const { data, disk = notes.initialDisk } = process;
  if (data !== undefined) return notes.readMemory(data, context);
  if (disk === undefined) return EMPTY_DISK;
  return notes.readDisk?.(disk, context) ?? EMPTY_DISK;
}

function describeNow(process: ProcessView, notes: KindNotes, context: NoteContext): Sentences {
  const { status, data, restartAtMicros, pausedUntilMicros } = process;
  if (status === 'crashed') {
    if (restartAtMicros === undefined) return ['It does nothing unless it’s restarted.'];
    return [`It’s due to restart at ${formatTime(restartAtMicros)}.`];
  }
  if (status === 'paused') {
    const state = findStateLabel(process);
    const when = pausedUntilMicros === undefined ? '' : ` at ${formatTime(pausedUntilMicros)}`;
    return [`It does nothing until it wakes up${when}.`, state && `Its state is still “${state}”.`];
  }
  return data === undefined ? ['It’s starting.'] : notes.describeNow(data, context);
}

/** The state as its statechart names it. */
function findStateLabel(process: ProcessView): string | undefined {
  const machine = getMachineProcess(process)?.machine;
  if (machine === undefined || !hasStatechart(machine)) return undefined;
  return listStates(machine).find(({ id }) => id === process.state)?.label;
}

function formatValue(value: FactValue): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  // Many integers are ids, which the picture shows without separators.
  if (typeof value === 'number') return Number.isInteger(value) ? String(value) : formatNumber(value);
  return value ?? 'none';
}

function formatTable({ title, rows }: FactTable, display: (text: string) => string): Table | undefined {
  const columns = Object.keys(rows[0]?.cells ?? {});
  if (columns.length === 0) return undefined;
  const shown = (rows.length > MAX_ROWS ? rows.slice(0, MAX_ROWS - 1) : rows).map(({ label, cells }) => ({
    label: display(label),
    cells: columns.map((column) => display(formatValue(cells[column]))),
  }));
  if (shown.length < rows.length)
    shown.push({ label: `and ${rows.length - shown.length} more`, cells: columns.map(() => '') });
  return { title: display(title), columns: columns.map(display), rows: shown };
}
