import { type ChunkedVector, emptyVector } from '../kernel/chunkedVector.ts';
import { TRUE_RATE_PPM } from '../kernel/processClock.ts';
import { isKind } from '../kernel/trace.ts';
import type { Address, EntryOf, TraceEntry, WorldWith } from '../kernel/types.ts';

/** For each kind of entry that begins a fault, the kinds that end it. Outages and hung disks are reported by worlds. */
const END_KINDS = {
  terminated: ['crashed', 'left'],
  // A machine can still go down after its process has crashed.
  crashed: ['restarted', 'crashed', 'left'],
  left: ['started'],
  paused: ['resumed', 'crashed', 'left'],
  outageBegan: ['outageEnded', 'crashed', 'left'],
  diskHung: ['diskFreed', 'crashed', 'left'],
  // Speed and clock belong to the machine, and survive a crash.
  slowed: ['slowed', 'left'],
  skewed: ['skewed', 'left'],
  partitioned: ['healed', 'partitioned'],
  linkCut: ['linkMended'],
  linkSlowed: ['linkMended'],
  deployStarted: ['deployFinished'],
};

export type FaultKind = keyof typeof END_KINDS;
export type FaultStart<Kind extends FaultKind = FaultKind> = EntryOf<
  WorldWith<{ kind: 'outageBegan' | 'diskHung' }>,
  Kind
>;

/** `isShutdown` marks a clean shutdown, whose `crashed` entry looks like any other. */
export type FaultPeriod = { readonly start: FaultStart; readonly end?: TraceEntry; readonly isShutdown: boolean };

/** When each fault of a run held. It is immutable, so a checkpoint can keep it. */
export type FaultTimeline = {
  /** In the order in which they ended. */
  readonly ended: ChunkedVector<Required<FaultPeriod>>;
  readonly active: readonly FaultPeriod[];
  /** The process that was just told to shut down cleanly, or whose program has just returned. */
  readonly stopping?: Address;
};

export const NO_FAULTS: FaultTimeline = { ended: emptyVector(), active: [] };

/** The kinds of entry that can change a timeline. */
export const FAULT_ENTRY_KINDS: ReadonlySet<string> = new Set([
  'commanded',
  'programExited',
  ...Object.entries(END_KINDS).flat(2),
]);

/** Network rules share one address, and differ by id. */
export const hasSameTarget = (a: TraceEntry, b: TraceEntry): boolean =>
  a.address === b.address && a.data.id === b.data.id;

function isFaultStart(entry: TraceEntry): entry is FaultStart {
  const { factor, ratePpm = TRUE_RATE_PPM, offsetMs = 0 } = entry.data;
  if (entry.kind === 'slowed') return factor !== 1;
  if (entry.kind === 'skewed') return ratePpm !== TRUE_RATE_PPM || offsetMs !== 0;
  return entry.kind in END_KINDS;
}

/** The timeline after the next trace entry. Its cost doesn't grow with the length of the run. */
export function advanceTimeline(timeline: FaultTimeline, entry: TraceEntry): FaultTimeline {
  if (!FAULT_ENTRY_KINDS.has(entry.kind)) return timeline;
  if (entry.kind === 'programExited')
    return entry.data.error === undefined ? { ...timeline, stopping: entry.address } : timeline;
  if (isKind(entry, 'commanded'))
    return entry.data.command.do === 'stop' ? { ...timeline, stopping: entry.address } : timeline;
  let { ended } = timeline;
  const active: FaultPeriod[] = [];
  for (const period of timeline.active) {
    const isEnd = hasSameTarget(period.start, entry) && END_KINDS[period.start.kind].includes(entry.kind);
    if (isEnd) ended = ended.append({ ...period, end: entry });
    else active.push(period);
  }
  if (isFaultStart(entry)) active.push({ start: entry, isShutdown: timeline.stopping === entry.address });
  return { ended, active };
}

/** In the order in which they began. */
export const listFaultPeriods = ({ ended, active }: FaultTimeline): readonly FaultPeriod[] =>
  [...ended, ...active].sort((a, b) => a.start.id - b.start.id);
