import { formatExactMs } from '#common/format/duration.ts';
import { hasLockService } from '../../model/protocol/addresses.ts';
import { getLeaseTiming } from '../../model/protocol/timing.ts';
import { at, findStop } from './conditions.ts';
import { getGaps } from './gaps.ts';
import { getLeaseNoun } from './leases.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionFailure } from './types.ts';

/* A simulated coordinator keeps its identity when it restarts, so it can take its old lease back. Most real ones can't. */

/** The restarts after which the leader led again, although its lease had neither expired nor been released. */
const listReclaims = (run: Evidence) =>
  getGaps(run).flatMap(({ began, ended, fromMs }) => {
    const parameters = run.getParametersAt(fromMs);
    if (!hasLockService(parameters.strategy) || began === undefined || ended?.address !== began.address) return [];
    const fault = findStop(run, began.address, at(fromMs));
    if (fault === undefined || fault.command.do === 'pause') return [];
    const freed = run.first(['leaseReleased', 'leaseExpired'], ({ id }) => id > began.id && id < ended.id);
    return freed === undefined ? { fault, parameters, leader: began.address } : [];
  });

type Reclaim = ReturnType<typeof listReclaims>[number];

function describeReclaim({ fault, parameters, leader }: Reclaim, run: Evidence): string {
  const lease = getLeaseNoun(parameters);
  const lock = parameters.strategy === 'lease' ? 'lease' : 'lock';
  const realProcess = parameters.strategy === 'lease' ? 'A Kubernetes controller' : 'A real process';
  const duration = formatExactMs(getLeaseTiming(parameters).durationMs);
  const fix =
    fault.command.do === 'stop'
      ? `To avoid that wait, release the ${lock} on shutdown.`
      : `A crashed leader can’t release its ${lock}, so shorten the ${lease} if that wait is too long.`;
  return `The gap wasn’t longer because ${run.name(leader)} kept its identity when it restarted, and took its old ${lease} straight back. ${realProcess} usually gets a new identity at each start, so it would wait about ${duration} for the old ${lease} to expire. ${fix}`;
}

/** Adds to a failure's cause where the restart that it blames would have cost a real system more. */
export const withIdentityCaveat = (failure: LeaderElectionFailure): LeaderElectionFailure => ({
  ...failure,
  detect(run, harmId) {
    const detection = failure.detect(run, harmId);
    if (detection === undefined || harmId !== 'leaderlessMs') return detection;
    const reclaim = listReclaims(run).find(({ fault }) => fault === detection.fault);
    return reclaim ? { ...detection, cause: `${detection.cause} ${describeReclaim(reclaim, run)}` } : detection;
  },
});
