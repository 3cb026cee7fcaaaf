import { getStatusLabel, getStatusTone } from '#engine/scene/faults.ts';
import type { JobAppearance } from '#engine/scene/scene.ts';
import type { AnnotatedAlbumProps } from '#engine/scene/shapes/annotatedAlbum.ts';
import type { OutcomeRow } from '#engine/scene/shapes/requestList.ts';
import type { WorkerProps } from '#engine/scene/shapes/worker.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import {
  abridgeQueue,
  getAddressesOfKind,
  getTimerProgress,
  MAX_SHOWN_JOBS,
} from '../../../common/picture/sceneHelpers.ts';
import type { ClientOperation } from '../../model/metrics/operations.ts';
import type { JobQueue } from '../../model/protocol/replicatedQueue.ts';
import { getShortName } from '../servers.ts';
import { type Context, findLoss, getRequests, getStats, MAX_REQUESTS } from './requestRows.ts';

/* What really happened to the jobs, according to the committed log. */

/** The second copy of a job is framed. A job that a worker has is faded. */
export function getQueueProps(context: Context): { readonly jobs: readonly JobAppearance[]; readonly count: number } {
  const { queue, timesDone } = getStats(context).jobs;
  const jobs: JobAppearance[] = [];
  for (const { jobId: id, position } of [...queue.inFlight.values(), ...abridgeQueue(queue.waiting)]) {
    const isCopy = timesDone.has(id) || jobs.some((job) => job.id === id);
    jobs.push({ id, isFaded: queue.inFlight.has(position), frame: isCopy ? 'duplicate' : undefined });
  }
  return { jobs, count: queue.inFlight.size + queue.waiting.size };
}

/** Cached, because a backlog can be long. */
const queuedIdCache = new WeakMap<JobQueue, ReadonlySet<number>>();

function isQueued(id: number, queue: JobQueue): boolean {
  const ids =
    queuedIdCache.get(queue) ?? new Set([...queue.inFlight.values(), ...queue.waiting].map(({ jobId }) => jobId));
  queuedIdCache.set(queue, ids);
  return ids.has(id);
}

/** A row for a job whose fate its client can't know, or whose retry did no harm. */
function findDoubtRow(request: ClientOperation, context: Context): OutcomeRow | undefined {
  const { operation, end, retries } = request;
  if (operation.op !== 'submit' || end === undefined || (end.kind === 'ok' && retries.length === 0)) return undefined;
  const { queue, timesDone } = getStats(context).jobs;
  const id = operation.jobId;
  const times = timesDone.get(id) ?? 0;
  if (times > 1 || isQueued(id, queue)) return undefined;
  const row = { id, jobs: [{ id, isInTransit: times === 0 }] };
  if (times === 0)
    return end.kind === 'ok'
      ? undefined
      : { ...row, title: ['missing'], detail: ['not in the queue', 'not queued'], tone: 'failed' };
  if (end.kind === 'unknown')
    return { ...row, title: ['done'], detail: ['but the client doesn’t know', 'client doesn’t know'], tone: 'suspect' };
  if (findLoss(request, context)?.kind !== 'reply') return undefined;
  return { ...row, title: ['done once'], detail: ['although sent again', 'despite a retry'], tone: 'working' };
}

export function getAlbumProps(context: Context): AnnotatedAlbumProps {
  const { queue, timesDone, doneTwice } = getStats(context).jobs;
  const length = Math.min(MAX_SHOWN_JOBS, queue.done.size);
  const latest = [...new Set(Array.from({ length }, (_, i) => queue.done.get(queue.done.size - length + i)!.jobId))];
  const jobs = latest.map((id) => ({ id, deliveries: timesDone.get(id) ?? 1 }));
  const duplicates = jobs
    .slice(-MAX_REQUESTS)
    .filter(({ deliveries }) => deliveries > 1)
    .map(({ id, deliveries }): OutcomeRow => {
      const title = [deliveries === 2 ? 'done twice' : `done ${deliveries} times`, `done ${deliveries}×`];
      return { id, jobs: [{ id }, { id }], title, tone: 'duplicate' };
    });
  const doubts = getAddressesOfKind(context.view, 'client')
    .flatMap((client) => getRequests(client, context))
    .flatMap((request) => findDoubtRow(request, context) ?? []);
  const rows = [...duplicates, ...doubts].sort((a, b) => a.id - b.id);
  return { count: timesDone.size, duplicates: doneTwice, jobs, rows };
}

export function getWorkerProps(address: Address, { view }: Context): WorkerProps {
  const process = getProcess(view, 'worker', address)!;
  const { held, turn } = process.data ?? {};
  const activity = held === undefined ? 'waits' : turn === 'working' ? 'works' : 'reports';
  return {
    name: formatAddress(address),
    shortName: getShortName(address),
    label: process.status === 'up' ? activity : getStatusLabel(process),
    tone: getStatusTone(process) ?? (held ? 'working' : 'soft'),
    job: held && { id: held.jobId },
    work:
      held &&
      getTimerProgress(
        process,
        process.timers.find(({ work }) => work),
      ),
  };
}
