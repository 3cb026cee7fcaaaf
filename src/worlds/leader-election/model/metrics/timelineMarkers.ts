import {
  addMoment,
  EMPTY_LEADERSHIP_TIMELINE,
  type LeadershipTimeline,
  type MomentKind,
} from '#engine/simulation/metrics/leadershipTimeline.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { Kind, LeaderElection } from '../types.ts';

const MARKER_KINDS = new Map<Kind, MomentKind>([
  ['campaigned', 'election'],
  ['leaderSuspected', 'election'],
  ['leadershipBegan', 'leader'],
  ['leadershipEnded', 'stepDown'],
  ['writeRefused', 'refusal'],
  ['messageDropped', 'drop'],
  ['crashed', 'fault'],
  ['paused', 'fault'],
  ['resumed', 'fault'],
  ['partitioned', 'fault'],
  ['healed', 'fault'],
]);

/** Collects the timeline's event markers. */
export const electionTimelineMarkers: Metric<LeadershipTimeline, LeaderElection> = {
  id: 'termTape',
  entryKinds: [...MARKER_KINDS.keys()],
  start: EMPTY_LEADERSHIP_TIMELINE,
  step: (tape, { kind, atMicros }) => addMoment(tape, { atMicros, kind: MARKER_KINDS.get(kind)! }),
  getValues: () => [],
};
