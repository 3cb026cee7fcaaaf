import type { Instant } from '#engine/tours/tour.ts';
import { getLostLikes } from '../../model/likeTracker.ts';
import { type SharedStateTotals, sharedStateTotals } from '../../model/metrics/totals.ts';
import { type App, getApps, getCommittedLikes, getDatabase } from '../../model/queries.ts';
import { countRows } from '../../model/sql/tables.ts';
import type { View } from '../../model/types.ts';

function readApp({ address, status, state, data }: App) {
  const reply = data?.results.at(-1)?.reply;
  return {
    address,
    isIdle: state === 'idle',
    isWorking: state === 'working',
    isBlocked: data?.blockedBy !== undefined,
    isFrozen: status === 'paused',
    /** The count that it has read and not yet written back. */
    likesRead: data?.variables.counter && Number(data.variables.counter.likes),
    job: data?.variables.itemId,
    /** What its latest statement read or wrote. */
    row: reply?.kind === 'result' ? reply.row : undefined,
    hasFailed: reply?.kind === 'error',
    hasFoundNoJob: data?.results.length === 2 && data.variables.itemId === undefined,
  };
}

/** One instant of the run, in the tour's words. */
export function readApps(instant: Instant) {
  const view = instant.view as unknown as View;
  const totals = instant.fold<SharedStateTotals>(sharedStateTotals.id);
  return {
    nowMicros: view.nowMicros,
    apps: getApps(view).map(readApp),
    likes: getCommittedLikes(view),
    lostLikes: getLostLikes(totals.likes),
    jobs: countRows(getDatabase(view).committed, 'photos'),
    done: totals.counts.jobsDone,
    duplicates: totals.counts.duplicates,
    /** No statement or reply is on its way. */
    isQuiet: view.inFlight().length === 0,
  };
}

export type Apps = ReturnType<typeof readApps>;
