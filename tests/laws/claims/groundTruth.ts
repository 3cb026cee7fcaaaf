import type { Address, ProcessView, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Band } from '#engine/simulation/metrics/metric.ts';

type Where = Readonly<Record<string, unknown>>;

function createMatcher(where: Where): (entry: TraceEntry) => boolean {
  const wanted = Object.entries(where);
  return (entry) => wanted.every(([key, value]) => (key === 'address' ? entry.address : entry.data[key]) === value);
}

/**
 * The ground truth of a run, straight from the kernel: the processes' memory and disks, the network rules and the trace
 * so far. Verifiers use only this, so that no fold is compared with itself.
 */
export class GroundTruth {
  /** The current simulated time. */
  nowMs = 0;
  readonly entries: TraceEntry[] = [];
  private readonly byKind = new Map<string, TraceEntry[]>();

  constructor(
    readonly view: WorldView,
    /** Reads a metric, as the headline does. NaN in a run without metrics. */
    readonly metric: (id: string) => number = () => Number.NaN,
    readonly getBands: () => readonly Band[] = () => [],
  ) {}

  add(entry: TraceEntry): void {
    this.entries.push(entry);
    const known = this.byKind.get(entry.kind);
    if (known === undefined) this.byKind.set(entry.kind, [entry]);
    else known.push(entry);
  }

  /** The trace entries of one kind that match `where`: `address`, and fields of `data`. */
  findEntries(kind: string, where: Where = {}): readonly TraceEntry[] {
    return (this.byKind.get(kind) ?? []).filter(createMatcher(where));
  }

  has(kind: string, where: Where = {}): boolean {
    // Most claims are about recent entries.
    return this.byKind.get(kind)?.findLast(createMatcher(where)) !== undefined;
  }

  /** The distinct job ids of the matching entries. */
  jobs(kind: string, where: Where = {}): ReadonlySet<number> {
    return new Set(this.findEntries(kind, where).map(({ data }) => (data.itemId ?? data.jobId) as number));
  }

  process(address: Address): ProcessView {
    const process = this.view.process(address);
    if (process === undefined) throw new Error(`there is no ${address}`);
    return process;
  }

  processesOfKind(kind: string): readonly ProcessView[] {
    return this.view
      .addresses()
      .map((address) => this.process(address))
      .filter((process) => process.kind === kind);
  }

  isUp = (address: Address): boolean => this.view.process(address)?.status === 'up';

  /** A process's in-memory state, or its disk while it is down. */
  // biome-ignore lint/suspicious/noExplicitAny: each caller knows the type of the process.
  memoryOrDisk(address: Address): any {
    const process = this.view.process(address);
    return process?.data ?? process?.disk;
  }

  /** Whether a message can currently travel from `from` to `to`. */
  canReach(from: Address, to: Address): boolean {
    return this.view.rules().every((rule) => {
      if (rule.kind === 'cut') {
        const isThere = rule.from === from && rule.to === to;
        return !isThere && !(rule.bothWays && rule.from === to && rule.to === from);
      }
      if (rule.kind !== 'partition') return true;
      const sideOf = (one: Address) => rule.sides.find((side) => side.includes(one));
      return sideOf(from) === undefined || sideOf(to) === undefined || sideOf(from) === sideOf(to);
    });
  }

  /** Whether messages can currently travel in both directions. */
  areConnected = (one: Address, other: Address): boolean => this.canReach(one, other) && this.canReach(other, one);
}
