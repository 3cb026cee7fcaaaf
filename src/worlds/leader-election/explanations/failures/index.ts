import { backlog, leaderCannotWork, slowNetwork, workersDown } from './backlog.ts';
import { failoverTime, herdEffect, leaseNotReleased } from './failover.ts';
import { answerTimeoutTooShort, falseFailover, splitBrain } from './heartbeats.ts';
import { withIdentityCaveat } from './identityCaveat.ts';
import { clockDrift, leaderIgnoresDeadline, lockStateLost, timersOutOfOrder } from './leases.ts';
import { allCoordinatorsDown, lockServiceUnreachable, noStandby, oneWayLink } from './outages.ts';
import { renewalTooSlow } from './renewals.ts';
import type { LeaderElectionFailure } from './types.ts';
import { brokenFencing, fencedZombie, reassignedJob, wipedDisk, zombieLeader } from './writes.ts';

/** Among the failures that fit a run, the earlier one is tried first. General ones come after all specific ones. */
export const failures: readonly LeaderElectionFailure[] = [
  wipedDisk,
  falseFailover,
  answerTimeoutTooShort,
  splitBrain,
  lockStateLost,
  timersOutOfOrder,
  leaderIgnoresDeadline,
  clockDrift,
  brokenFencing,
  zombieLeader,
  leaseNotReleased,
  renewalTooSlow,
  noStandby,
  herdEffect,
  reassignedJob,
  fencedZombie,
  allCoordinatorsDown,
  oneWayLink,
  lockServiceUnreachable,
  failoverTime,
  workersDown,
  leaderCannotWork,
  backlog,
  slowNetwork,
].map(withIdentityCaveat);
