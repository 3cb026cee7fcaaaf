import { type ChunkedVector, emptyVector } from '../kernel/chunkedVector.ts';
import type { Address, Micros } from '../kernel/types.ts';

/** A period with a leader that a majority can follow, or without one. It lasts until the next one begins. */
export type LeadershipPeriod = {
  readonly fromMicros: Micros;
  readonly leader: Address | undefined;
  readonly term: number;
  /** The reason, if the trace gives a simple one. */
  readonly because: string | undefined;
  /** It has no `leader`, but at some time in it a server led without a quorum. */
  readonly hasStaleLeader?: boolean;
};

export type MomentKind = 'election' | 'leader' | 'stepDown' | 'commit' | 'refusal' | 'drop' | 'fault';

/** A moment that the timeline marks. If several things happen at the same moment, only the first one counts. */
export type TimelineMarker = { readonly atMicros: Micros; readonly kind: MomentKind };

/** The leadership periods and key moments of a run, for the timeline. */
export type LeadershipTimeline = {
  readonly periods: ChunkedVector<LeadershipPeriod>;
  readonly moments: ChunkedVector<TimelineMarker>;
  readonly commitIndex: number;
};

export const EMPTY_LEADERSHIP_TIMELINE: LeadershipTimeline = {
  periods: emptyVector(),
  moments: emptyVector(),
  commitIndex: 0,
};

/** Appends a marker, unless there is already one at the same time. */
export function addMoment(tape: LeadershipTimeline, moment: TimelineMarker): LeadershipTimeline {
  return tape.moments.last?.atMicros === moment.atMicros ? tape : { ...tape, moments: tape.moments.append(moment) };
}
