import type { Measure } from '../../../measures/measure.ts';
import { addMoment, EMPTY_TAPE, type MomentKind, type Tape } from '../../../measures/tape.ts';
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
export const electionTape: Measure<Tape, LeaderElection> = {
  id: 'termTape',
  hears: [...MARKER_KINDS.keys()],
  start: EMPTY_TAPE,
  step: (tape, { kind, atMicros }) => addMoment(tape, { atMicros, kind: MARKER_KINDS.get(kind)! }),
  figures: () => [],
};
