import { followerFallsBehind, snapshotLoop } from './catchUps.ts';
import { diskStallElections, grayFailure, slowCommits } from './disks.ts';
import { disruptiveServer, electionStorm, packetLossElections, splitVote } from './elections.ts';
import { deafLeader, electionGap, pauseElections } from './failovers.ts';
import { backlog, noWorkers, redelivery, slowPolling, tooFewAttempts, visibilityTooShort } from './jobs.ts';
import { noQuorum, shrunkenReplicaSet, unreachableJoiner } from './quorum.ts';
import {
  clientCutOff,
  clientTimeoutTooShort,
  lostMessage,
  noRetry,
  quorumLatency,
  readsWaitForCommit,
  replicationWindow,
  retryDuplicates,
} from './requests.ts';
import { raftRuleOff, staleRead, wipedDisk } from './safety.ts';
import type { RaftFailure } from './types.ts';

/** Among the failures that fit a run, the earlier one is tried first. General ones come after all specific ones. */
export const failures: readonly RaftFailure[] = [
  raftRuleOff,
  wipedDisk,
  staleRead,
  visibilityTooShort,
  tooFewAttempts,
  retryDuplicates,
  snapshotLoop,
  followerFallsBehind,
  unreachableJoiner,
  shrunkenReplicaSet,
  deafLeader,
  diskStallElections,
  grayFailure,
  electionStorm,
  splitVote,
  disruptiveServer,
  packetLossElections,
  pauseElections,
  readsWaitForCommit,
  replicationWindow,
  clientTimeoutTooShort,
  redelivery,
  noRetry,
  noQuorum,
  clientCutOff,
  electionGap,
  slowCommits,
  noWorkers,
  slowPolling,
  backlog,
  lostMessage,
  quorumLatency,
];
