import { formatCount, formatCounted } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import type { CatchUp } from '../../model/metrics/catchUps.ts';
import type { Params } from '../../model/parameters.ts';
import { getInstalledSnapshots, getStuckFollowers } from '../stuckFollowers.ts';
import type { RaftEvidence, RaftFailure, RaftFix } from './types.ts';

/* A follower is up and reachable, but never catches up. Clients notice nothing until the quorum needs that follower. */

/** The defaults of “Maximum entries per message” and “Maximum messages in flight”. */
const USUAL_WINDOW = { maxEntriesPerAppend: 64, maxInFlightAppends: 8 };
const KEPT_ENTRIES_STEP = 100;

export const getLargerWindow = ({ maxEntriesPerAppend, maxInFlightAppends }: Params, factor = 1): RaftFix => ({
  id: 'larger-window',
  changes: {
    maxEntriesPerAppend: Math.max(factor * maxEntriesPerAppend, USUAL_WINDOW.maxEntriesPerAppend),
    maxInFlightAppends: Math.max(factor * maxInFlightAppends, USUAL_WINDOW.maxInFlightAppends),
  },
});

const hasSmallWindow = ({ maxEntriesPerAppend, maxInFlightAppends }: Params): boolean =>
  maxEntriesPerAppend < USUAL_WINDOW.maxEntriesPerAppend || maxInFlightAppends < USUAL_WINDOW.maxInFlightAppends;

const findStuck = (run: RaftEvidence, reason: CatchUp['stuckBy']): CatchUp | undefined =>
  getStuckFollowers(run).find(({ stuckBy }) => stuckBy === reason);

const describeLag = ({ follower, lag }: CatchUp, run: RaftEvidence): string =>
  `${run.capitalisedName(follower)} is ${formatCounted(lag, 'entry', 'entries')} behind.`;

/** The most entries that the leader committed after taking a snapshot, until the follower had that snapshot. */
function getEntriesPerTransfer(catchUp: CatchUp, run: RaftEvidence): number {
  const counts = getInstalledSnapshots(catchUp, run).map((snapshot) => {
    const commit = run.last('committed', ({ id, address }) => id < snapshot.id && address === catchUp.leader);
    return (commit?.data.to ?? 0) - snapshot.data.lastIndex;
  });
  return maxOf(counts);
}

export const snapshotLoop: RaftFailure = {
  id: 'snapshot-loop',
  harms: ['stuckFollowers'],
  detect(run) {
    const catchUp = findStuck(run, 'snapshots');
    if (catchUp === undefined) return undefined;
    const parameters = run.getParametersAt(run.endMs);
    const { snapshotEveryEntries, entriesKeptAfterSnapshot: kept } = parameters;
    const perTransfer = getEntriesPerTransfer(catchUp, run);
    const needed = HEADROOM * Math.max(perTransfer, kept, snapshotEveryEntries);
    const changes = { entriesKeptAfterSnapshot: Math.ceil(needed / KEPT_ENTRIES_STEP) * KEPT_ENTRIES_STEP };
    const window = getLargerWindow(parameters);
    return {
      cause: `${describeLag(catchUp, run)} By the time it had a snapshot, the leader had committed up to ${formatCounted(perTransfer, 'more entry', 'more entries')}. But the leader compacts its log every ${formatCounted(snapshotEveryEntries, 'entry', 'entries')} and keeps ${kept === 0 ? 'none' : `only ${formatCount(kept)}`}, so the follower needed another snapshot.`,
      explanation:
        'A server that is far behind gets a full copy of the leader’s data. By the time that copy arrived, the leader had discarded the changes that came next. So the server needed yet another copy.',
      fixes: [
        { id: 'keep-more-entries', changes },
        // A longer log only delays the next snapshot if the follower gets its entries too slowly.
        hasSmallWindow(parameters) && { ...window, changes: { ...window.changes, ...changes } },
      ],
      adviceWithFixes: 'In Consul, raft_trailing_logs sets how many entries are kept.',
    };
  },
};

export const followerFallsBehind: RaftFailure = {
  id: 'follower-falls-behind',
  harms: ['stuckFollowers'],
  detect(run) {
    const catchUp = findStuck(run, 'window');
    if (catchUp === undefined) return undefined;
    const parameters = run.getParametersAt(run.endMs);
    const { maxEntriesPerAppend, maxInFlightAppends } = parameters;
    return {
      cause: `${describeLag(catchUp, run)} The leader sends it only ${formatCounted(maxInFlightAppends, 'message')} of ${formatCounted(maxEntriesPerAppend, 'entry', 'entries')} per round trip, and commits more than that in the same time.`,
      explanation:
        'The leader sends a server only so many changes at a time, and then waits for its answer. New changes came in faster than that, so the server couldn’t catch up.',
      fixes: [getLargerWindow(parameters, HEADROOM)],
    };
  },
};
