import type { Rule, TraceEntry } from '../simulation/kernel/types.ts';
import {
  advanceTimeline,
  type FaultKind,
  type FaultStart,
  type FaultTimeline,
  hasSameTarget,
  NO_FAULTS,
} from '../simulation/metrics/faultTimeline.ts';

export const createFaultTimeline = (trace: readonly TraceEntry[]): FaultTimeline =>
  trace.reduce(advanceTimeline, NO_FAULTS);

const getEndedAfter = ({ ended }: FaultTimeline, id: number) => ended.slice(ended.firstWhere(({ end }) => end.id > id));

/** The faults that held just after the entry with an id, or else at the timeline's end. The oldest is first. */
export const getActiveFaults = <Kind extends FaultKind>(
  timeline: FaultTimeline,
  kinds: readonly Kind[],
  atId = Number.POSITIVE_INFINITY,
) =>
  [...getEndedAfter(timeline, atId), ...timeline.active]
    .map(({ start }): TraceEntry => start)
    .filter(({ id, kind }) => id <= atId && kinds.includes(kind as Kind))
    .sort((a, b) => a.id - b.id) as FaultStart<Kind>[];

/** The fault that an entry such as `linkMended` ended. */
export const findEndedFault = (timeline: FaultTimeline, { id }: TraceEntry): FaultStart | undefined =>
  getEndedAfter(timeline, id - 1).find(({ end }) => end.id === id)?.start;

/** A process can pass from one of these to the next without working in between. */
const DOWN_KINDS = ['terminated', 'crashed', 'left'];

/**
 * The entry with which a fault was over. For a stop or a crash, that is when the process ran again. `fault` is its
 * start, or the delivery of a command that begins or prolongs a fault of this `kind`.
 */
export function findRecovery(timeline: FaultTimeline, fault: TraceEntry, kind = fault.kind): TraceEntry | undefined {
  const end = getEndedAfter(timeline, fault.id).find(
    ({ start }) => start.kind === kind && hasSameTarget(start, fault),
  )?.end;
  const isStillDown = end !== undefined && DOWN_KINDS.includes(kind) && DOWN_KINDS.includes(end.kind);
  return isStillDown ? findRecovery(timeline, end) : end;
}

/** When the last of one command's faults was over, or infinity. */
export const getRecoveryMicros = (timeline: FaultTimeline, faults: readonly TraceEntry[], kind?: FaultKind): number =>
  Math.max(...faults.map((fault) => findRecovery(timeline, fault, kind)?.atMicros ?? Number.POSITIVE_INFINITY));

/** The kernel's network rules at the timeline's end. An entry that creates a rule contains the whole rule. */
export const getNetworkRules = ({ active }: FaultTimeline): readonly Rule[] =>
  active.flatMap(({ start: { kind, data } }): Rule[] => {
    if (kind === 'partitioned') return [{ ...data, kind: 'partition' }];
    if (kind === 'linkCut') return [{ ...data, kind: 'cut' }];
    return kind === 'linkSlowed' ? [{ ...data, kind: 'slowLink' }] : [];
  });
