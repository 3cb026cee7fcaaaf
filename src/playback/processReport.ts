import { formatFact } from '../narration/formatFact.ts';
import { describeAnomalies, describeDown, describePlannedStop } from '../narration/processConditions.ts';
import { describeTimers, type ProcessNotes } from '../narration/processNotes.ts';
import type { Address, Micros, ProcessView, WorldView } from '../simulation/kernel/types.ts';
import { describeStates, getMachineProcess, hasStatechart } from '../simulation/machines/machineProcess.ts';
import { humanize } from '../simulation/machines/statechart.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import type { Scenario, World } from '../simulation/scenarios/types.ts';
import { capitalize } from '../utils/text.ts';

export type Fact = { readonly label: string; readonly text: string };

/** What a process's card says. All strings are ready to display. */
export type ProcessReport = {
  readonly title: string;
  /** Such as "leader", "frozen" or "down". Empty for a running process that has only one state. */
  readonly state: string;
  readonly purpose: string;
  /** The faults that affect it, which the process itself may not know of. */
  readonly conditions: readonly string[];
  readonly source: 'memory' | 'disk';
  readonly facts: readonly Fact[];
  readonly table:
    | {
        readonly title: string;
        readonly columns: readonly string[];
        readonly rows: readonly { readonly label: string; readonly cells: readonly string[] }[];
      }
    | undefined;
  /** What it is doing or waiting for, in one to three sentences. */
  readonly now: readonly string[];
};

type Input = {
  readonly world: World;
  readonly scenario: Scenario;
  readonly view: WorldView;
  readonly nowMicros: Micros;
  readonly notes: ProcessNotes;
};

export function readProcess({ world, view, nowMicros, notes }: Input, address: Address): ProcessReport | undefined {
  const process = view.process(address);
  if (process === undefined) return undefined;
  const { status, data, kind } = process;
  const machine = getMachineProcess(process);
  const known = notes.read?.(address, view);
  const facts = known?.facts ?? (data === undefined ? {} : machine?.keyFacts(data, view.parameters)) ?? {};
  const state = machine && hasStatechart(machine.machine) ? humanize(process.state.split('.').at(-1)!) : '';
  const say = (text: string) => applyTerms(world, text);
  const running = [
    known?.waitsFor ? `It waits for ${known.waitsFor}.` : (describeState(process).at(-1) ?? 'It waits for a message.'),
    ...describeTimers(notes, process, nowMicros).slice(0, 2),
  ];
  return {
    title: capitalize(withDisplayNames(world, address).replace(/^the /, '')),
    state: { up: state, paused: 'frozen', crashed: 'down' }[status],
    purpose: say(notes.purposes[kind] ?? ''),
    conditions: [
      ...(status === 'crashed' ? [describeDown(process)] : []),
      ...describePlannedStop(process),
      ...describeAnomalies(process),
    ].map(say),
    source: status === 'crashed' ? 'disk' : 'memory',
    facts: Object.entries(facts).map(([label, value]) => ({ label: say(label), text: formatFact(world, value) })),
    table: known?.table && {
      title: say(known.table.title),
      columns: known.table.peers.map((peer) => formatFact(world, peer)),
      rows: Object.entries(known.table.rows).map(([label, values]) => ({
        label,
        cells: values.map((value) => formatFact(world, value)),
      })),
    },
    now: status === 'up' ? running.map(say) : ['It handles nothing.'],
  };
}

/** The machine's descriptions of a process's current state and its ancestors, outermost first. */
export function describeState(process: ProcessView): readonly string[] {
  const machine = getMachineProcess(process)?.machine;
  if (machine === undefined) return [];
  const descriptions = describeStates(machine);
  const path = process.state.split('.');
  return path.flatMap((_, depth) => descriptions.get(path.slice(0, depth + 1).join('.')) ?? []);
}
