import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, KernelEntry, StateTransition, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { getArrowId } from '#engine/simulation/machines/statechart.ts';

/** The transitions that one process took on one event. `entry` is that event in the trace. */
export type TransitionStep = { readonly entry: TraceEntry; readonly transitions: readonly StateTransition[] };

/** The kernel writes one of these entries right after a process has handled an event. */
const HANDLED_KINDS: ReadonlySet<string> = new Set<KernelEntry['kind']>([
  'started',
  'restarted',
  'messageDelivered',
  'timerFired',
  'diskSyncHeard',
  'parameterHeard',
  'notified',
  'commanded',
  'leaveRequested',
]);

type StepsByKey = Map<string, TransitionStep[]>;

function getOrCreate<Value>(map: Map<string, Value>, key: string, create: () => Value): Value {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}

/**
 * Records the transitions of one segment of a run while it is replayed. The trace alone is not enough: `stateEntered` misses
 * self-transitions and transient states.
 */
export class TransitionRecorder {
  readonly byAddress: StepsByKey = new Map();
  /** By kind of process, then by arrow, then by cause. */
  readonly byKind = new Map<string, Map<string, StepsByKey>>();

  readonly addEntry = (entry: TraceEntry, view: WorldView): void => {
    const transitions = HANDLED_KINDS.has(entry.kind) ? view.process(entry.address)?.lastTransitions : undefined;
    if (transitions === undefined) return;
    const step = { entry, transitions };
    getOrCreate(this.byAddress, entry.address, () => []).push(step);
    const byArrow = getOrCreate(this.byKind, parseAddress(entry.address).kind, () => new Map<string, StepsByKey>());
    for (const transition of transitions) {
      const byCause = getOrCreate(byArrow, getArrowId(transition), (): StepsByKey => new Map());
      getOrCreate(byCause, transition.description ?? '', () => []).push(step);
    }
  };
}

export type CauseCount = { readonly cause: string; readonly count: number };

/** The transitions of one kind of process, as seen from one moment of the run. */
export class TransitionLog {
  /** `entryCount`: the id of the last trace entry at that moment. The segments may reach beyond it. */
  constructor(
    private readonly segments: readonly TransitionRecorder[],
    private readonly kind: string,
    private readonly entryCount: number,
  ) {}

  /** The arrows that were taken anywhere in the segments, so that rewinding doesn't change the chart. */
  getTakenIds(): readonly string[] {
    return [...new Set(this.segments.flatMap(({ byKind }) => [...(byKind.get(this.kind)?.keys() ?? [])]))].sort();
  }

  /** How many times an arrow has been taken for each cause, the most frequent first. */
  countCauses(arrowId: string): readonly CauseCount[] {
    const counts = new Map<string, number>();
    for (const [cause, steps] of this.getLists(arrowId)) {
      const count = steps.findLastIndex(this.isPast) + 1;
      if (count > 0) counts.set(cause, (counts.get(cause) ?? 0) + count);
    }
    return [...counts].map(([cause, count]) => ({ cause, count })).sort((a, b) => b.count - a.count);
  }

  getLastStepOf(address: Address): TransitionStep | undefined {
    for (const { byAddress } of this.segments.toReversed()) {
      const step = byAddress.get(address)?.findLast(this.isPast);
      if (step !== undefined) return step;
    }
    return undefined;
  }

  /** The latest step along an arrow up to a trace entry; by default up to the present. */
  findLast(arrowId: string, untilId = this.entryCount): TransitionStep | undefined {
    const isUntil = ({ entry }: TransitionStep) => entry.id <= untilId;
    return sortByEntry(this.getLists(arrowId).flatMap(([, steps]) => steps.findLast(isUntil) ?? [])).at(-1);
  }

  /** The first step along an arrow after a trace entry; by default after the present. */
  findNext(arrowId: string, afterId = this.entryCount): TransitionStep | undefined {
    const isAfter = ({ entry }: TransitionStep) => entry.id > afterId;
    return sortByEntry(this.getLists(arrowId).flatMap(([, steps]) => steps.find(isAfter) ?? []))[0];
  }

  private readonly isPast = ({ entry }: TransitionStep): boolean => entry.id <= this.entryCount;

  private getLists(arrowId: string): readonly (readonly [cause: string, steps: readonly TransitionStep[]])[] {
    return this.segments.flatMap(({ byKind }) => [...(byKind.get(this.kind)?.get(arrowId) ?? [])]);
  }
}

const sortByEntry = (steps: readonly TransitionStep[]) => steps.toSorted((a, b) => a.entry.id - b.entry.id);
