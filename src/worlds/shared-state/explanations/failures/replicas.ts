import { formatExactMs } from '#common/format/duration.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { findSave } from './jobs.ts';
import type { SharedStateFailure } from './types.ts';

/* A replica lacks a commit that the primary has. */

export const replicaLag: SharedStateFailure = {
  id: 'replica-lag',
  harms: ['missingRows', 'forgotten'],
  detect(run) {
    const skips = run.all('jobSkipped', ({ data }) => data.reason === 'rowMissing');
    const droppedIds = new Set(skips.map(({ data }) => data.itemId));
    // A stale answer does no harm if the worker fails before it acts on it.
    const read = run.first('replicaRead', ({ data }) => data.outcome === 'stale' && droppedIds.has(data.itemId));
    const save = read && findSave(read.data.itemId, run);
    if (read === undefined || save === undefined) return undefined;
    return {
      cause:
        `Row ${read.data.itemId} was saved ${timeLink(save)}, ` +
        `but a replica that lags by ${formatExactMs(run.parameters.replicaLagMs)} answered the worker ${timeLink(read)}.`,
      explanation:
        'The worker reads from a copy of the database that runs a little behind. A job’s data was saved, but hadn’t reached that copy yet. So the worker found nothing and dropped the job.',
      fixes: [
        { id: 'consistent-read', changes: { readFrom: 'primary' } },
        { id: 'session-token', changes: { readFrom: 'session' } },
      ],
    };
  },
};

export const failoverLosesCommits: SharedStateFailure = {
  id: 'failover-loses-commits',
  harms: ['lostUpdates'],
  detect(run) {
    const failover = run.first('failedOver', ({ data }) => data.dropped.some(({ isHeld }) => !isHeld));
    if (failover === undefined) return undefined;
    return {
      cause:
        'The primary confirmed commits without waiting for the replica, ' +
        `which was ${formatExactMs(run.parameters.replicaLagMs)} behind when it took over ${timeLink(failover)}.`,
      explanation:
        'The database confirms a like before its spare copy has it. That copy took over while it was still behind, so the newest likes were gone.',
      fixes: [
        {
          id: 'confirm-after-replica',
          // Without keys, a failover during the wait would turn each loss into a possible duplicate.
          changes: { waitForReplica: true, likeKeys: true },
          trades: ['stuckLikes'],
          restoresRule: true,
        },
      ],
    };
  },
};
