import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type JobLocation, type ListedJob, MAX_LISTED_JOBS } from '#engine/simulation/metrics/jobLocations.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import { REQUEST_ENDS } from './protocol/facts.ts';
import { isAbandoned, QUEUE, type Query, USERS } from './protocol/messages.ts';
import { countWaitingJobs } from './protocol/queue.machine.ts';
import type { View, WebApp } from './types.ts';

/* The lists of requests in *Details* and on the cards, from which a user opens a request's trace. */

type End = (typeof REQUEST_ENDS)[number];
type Ended = { readonly count: number; readonly latestIds: readonly number[] };
type Upload = { readonly itemId: number; readonly jobId: number };

/** Each list has only the latest few, the newest first. `uploads` are those whose jobs are unfinished. */
type RequestPlaces = { readonly [end in End]: Ended } & { readonly uploads: readonly Upload[] };

const END_TITLES: { readonly [end in End]: string } = {
  requestAbandoned: 'Timed out',
  requestFailed: 'Ended with an error',
  requestRejected: 'Rejected',
  requestAnswered: 'Served',
};

const NONE: Ended = { count: 0, latestIds: [] };

const prepend = <Item>(item: Item, items: readonly Item[]) => [item, ...items.slice(0, MAX_LISTED_JOBS - 1)];

export const requestPlacesMetric: Metric<RequestPlaces, WebApp> = {
  id: 'requestPlaces',
  entryKinds: [...REQUEST_ENDS, 'jobQueued', 'jobDone'],
  start: { requestAnswered: NONE, requestRejected: NONE, requestFailed: NONE, requestAbandoned: NONE, uploads: [] },
  step(places, { kind, data }) {
    switch (kind) {
      case 'jobQueued':
        return { ...places, uploads: prepend({ itemId: data.itemId, jobId: data.jobId }, places.uploads) };
      case 'jobDone':
        return { ...places, uploads: places.uploads.filter(({ jobId }) => jobId !== data.jobId) };
      case 'requestAnswered':
      case 'requestRejected':
      case 'requestFailed':
      case 'requestAbandoned': {
        const { count, latestIds } = places[kind];
        return { ...places, [kind]: { count: count + 1, latestIds: prepend(data.itemId, latestIds) } };
      }
      default:
        return places;
    }
  },
  getValues: () => [],
  jobPlaces(view, places) {
    const pending = [...(getProcess(view, USERS)?.data?.pending ?? [])].map(([id]) => ({ id }));
    const ended = Object.entries(END_TITLES).map(([end, title]) => {
      const { count, latestIds } = places[end as End];
      return { title, count, jobs: latestIds.map((id) => ({ id })) };
    });
    return [{ title: 'In flight', count: pending.length, jobs: pending }, ...ended.filter(({ count }) => count > 0)];
  },
};

/** What a process holds. Background jobs are counted, but only an upload's has a request to list. */
export function listHeldRequests(
  address: Address,
  frame: { readonly view: View; fold<State>(id: string): State },
): readonly JobLocation[] {
  const { view } = frame;
  function toListed(query: Query, ...details: readonly string[]): readonly ListedJob[] {
    if (query.route === 'job') return [];
    const words = [...details, ...(isAbandoned(query, view.nowMicros) ? ['its user has left'] : [])].join('; ');
    return [{ id: query.id, ...(words && { words }) }];
  }
  const locate = (title: string, queries: readonly Query[]): JobLocation => ({
    title,
    count: queries.length,
    jobs: queries.flatMap((query) => toListed(query)),
  });

  if (address === QUEUE) return listUploads(view, frame.fold<RequestPlaces>(requestPlacesMetric.id));
  const { kind, data } = view.process(address)!;
  if (data === undefined) return [];
  if (kind === 'server') {
    const started = data.calls.flatMap((call) => (call ? toListed(call.request, `waits for ${call.target}`) : []));
    return [
      { title: 'Started', count: started.length, jobs: started },
      locate('Waiting for a thread', [...data.queue]),
    ];
  }
  if (kind === 'database') {
    const running = data.running.flatMap((query) => query?.request ?? []);
    const waiting = [...data.waiting].map(({ request }) => request);
    return [locate('Running', running), locate('Waiting', waiting)];
  }
  const purchases = kind === 'payments' ? [...data.calls].map(([, { request }]) => request) : [];
  return [locate('Unanswered', purchases)];
}

function listUploads(view: View, { uploads }: RequestPlaces): readonly JobLocation[] {
  const queue = getDataOrDisk(getProcess(view, QUEUE));
  if (queue === undefined) return [];
  const list = (matches: (jobId: number) => boolean) =>
    uploads
      .filter(({ jobId }) => matches(jobId))
      .map(({ itemId, jobId }) => ({ id: itemId, words: `added job ${jobId}` }))
      .reverse();
  const isDelivered = (jobId: number) => queue.unacked.some((job) => job.jobId === jobId);
  const isWaiting = (jobId: number) => jobId > queue.lastDeliveredId || queue.returnedIds.includes(jobId);
  return [
    { title: 'With the workers', count: queue.unacked.length, jobs: list(isDelivered) },
    { title: 'Waiting', count: countWaitingJobs(queue), jobs: list(isWaiting) },
  ];
}
