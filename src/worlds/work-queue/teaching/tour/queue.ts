import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import type { Instant } from '#engine/tours/tour.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { noJobLost } from '../../model/invariants/noJobLost.ts';
import { DEAD_LETTER_QUEUE, type WorkTracker } from '../../model/protocol/index.ts';
import type { WorkQueue } from '../../model/types.ts';

/** One instant of the run, in the tour's words. */
export function readQueue(instant: Instant) {
  const view = instant.view as unknown as WorldView<WorkQueue>;
  const { acknowledged: newestJob, lostCount, open } = instant.fold<WorkTracker>(noJobLost.id);
  const queue = getProcess(view, BROKER)!.data!;
  const album = getProcess(view, RESULT_STORE)!.data!;
  const workers = getProcesses(view, 'worker');
  const alive = workers.filter(({ status }) => status !== 'crashed');
  const isAckInFlight = view.inFlight().some(({ message }) => message.kind === 'delete');
  return {
    nowMicros: view.nowMicros,
    newestJob,
    /** Those of the newest job. */
    failures: open.get(newestJob)?.failures ?? 0,
    waiting: queue.readyQueue.size,
    waitingToRetry: queue.delayed,
    /** The workers that are in the middle of a job, even if they're frozen. */
    busy: alive.filter(({ state }) => state === 'working.processing').map(({ address }) => address),
    isAckInFlight,
    /** The jobs in the order in which they reached the album. */
    album: album.latestIds,
    done: album.ledger.size,
    duplicates: album.effects - album.ledger.size,
    ignored: album.recognised,
    lost: lostCount,
    deadLetters: getProcess(view, DEAD_LETTER_QUEUE)?.data?.letters.length ?? 0,
    isIdle: queue.messages.size === 0 && !isAckInFlight && workers.every(({ data }) => data?.holding === undefined),
  };
}

export type Queue = ReturnType<typeof readQueue>;
