import { formatTimes } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { getDataOrDisk, getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, WorldView } from '#engine/simulation/kernel/types.ts';
import {
  assignJobLocations,
  type JobLocation,
  type ListedJob,
  type LocationCandidates,
  lostJobs,
  toJobLocation,
} from '#engine/simulation/metrics/jobLocations.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { doneJobs, hasResult } from '../../../common/model/doneJobs.ts';
import { formatReason } from '../protocol/formatReason.ts';
import { type BrokerDisk, DEAD_LETTER_QUEUE, getDeadLetters, type QueueMessage } from '../protocol/index.ts';
import type { RedriveCommand } from '../protocol/messages.ts';
import { MAX_SHOWN_LOSSES } from '../protocol/workTracker.ts';
import type { WorkQueue } from '../types.ts';
import type { WorkQueueTotals } from './totals.ts';

/** Groups the jobs by location. */
export function getWorkQueueJobPlaces(
  view: WorldView<WorkQueue>,
  { tracker }: WorkQueueTotals,
): readonly JobLocation[] {
  const queue = getDataOrDisk(getProcess(view, BROKER));
  const [waiting, inFlight, delayed] = getQueuePlaces(queue);
  const lost = tracker.losses
    .slice(tracker.lostCount - MAX_SHOWN_LOSSES)
    .map(({ itemId, because }) => ({ id: itemId, words: because }));
  // Fallback for unfinished jobs: a message carries them, or their producer will resubmit them.
  const open = [...tracker.open.keys()].sort((a, b) => a - b).map((id) => ({ id }));
  // Completed jobs whose result the album has lost, but of which a copy still exists.
  const isDone = hasResult(view);
  const stillSomewhere = [...tracker.open.values()].filter(
    ({ itemId, status }) => status === 'completed' && !isDone(itemId),
  );
  const deadLetterPlaces = getDeadLetterPlaces(view, queue);
  // The queue keeps its copy until the dead-letter queue confirms, so a letter that has arrived ranks higher.
  const outgoing = [...(queue?.outgoing.values() ?? [])].map(({ item }) => ({ id: item.id, isPoison: item.poison }));
  const places: readonly LocationCandidates[] = [
    { title: 'Not accepted yet', rank: -1, jobs: getResubmittedJobs(view), isRare: true },
    { title: 'On the way', rank: 0, jobs: open, isRare: true },
    waiting,
    inFlight,
    { title: 'Only with a worker', rank: 5, jobs: deletedBeforeWork(view), isRare: true },
    delayed,
    { title: 'On the way to the dead-letter queue', rank: 1, jobs: outgoing, isRare: true },
    ...deadLetterPlaces,
    { ...lostJobs(tracker.lostCount, lost), title: capitalize(tracker.lossWord) },
    {
      title: 'Done, and wiped from the disk',
      rank: 0,
      jobs: [],
      unnamed: Math.max(0, tracker.counts.completed - doneJobs(view).count - stillSomewhere.length),
      isRare: true,
    },
  ];
  const doneDeadLetters = deadLetterPlaces.flatMap(({ jobs }) => jobs).filter(({ id }) => isDone(id));
  return [...assignJobLocations(places, isDone), ...splitDoneJobs(doneJobs(view), doneDeadLetters)];
}

/** Everything that the queue or the dead-letter queue holds, also the copies of jobs that are done. */
export function listQueue(address: Address, view: WorldView<WorkQueue>): readonly JobLocation[] {
  const queue = getDataOrDisk(getProcess(view, BROKER));
  return (address === BROKER ? getQueuePlaces(queue) : getDeadLetterPlaces(view, queue)).map(toJobLocation);
}

function getQueuePlaces(queue: BrokerDisk | undefined) {
  const messages = queue === undefined ? [] : [...queue.messages.values()];
  const ready = [...(queue?.readyQueue ?? [])].flatMap((id) => queue?.messages.get(id) ?? []);
  const hidden = (state: QueueMessage['state']): readonly ListedJob[] =>
    messages
      .filter((message) => message.state === state)
      .sort((a, b) => a.visibleMicros - b.visibleMicros || a.messageId - b.messageId)
      .map((message) => ({
        ...toListedJob(message),
        ...(state === 'inFlight' && { who: message.holder }),
        backMicros: message.visibleMicros,
      }));
  return [
    { title: 'Waiting', rank: 3, jobs: ready.map(toListedJob) },
    { title: 'In flight', rank: 5, jobs: hidden('inFlight') },
    { title: 'Delayed', rank: 4, jobs: hidden('delayed') },
  ] as const;
}

/** Lists apart the jobs that are done and are dead letters all the same, such as the good jobs of a failed batch. */
function splitDoneJobs(done: JobLocation, doneDeadLetters: readonly ListedJob[]): readonly JobLocation[] {
  const deadLetters = new Map(doneDeadLetters.map((job) => [job.id, job]));
  if (deadLetters.size === 0) return [done];
  return [
    {
      title: 'Done, but also dead letters',
      count: deadLetters.size,
      jobs: [...deadLetters.values()],
    },
    { ...done, count: done.count - deadLetters.size, jobs: done.jobs.filter(({ id }) => !deadLetters.has(id)) },
  ];
}

function toListedJob({ item, receiveCount }: QueueMessage): ListedJob {
  return {
    id: item.id,
    isPoison: item.poison,
    ...(receiveCount > 1 && { words: `delivered ${formatTimes(receiveCount)}` }),
  };
}

/** Jobs that their producer had to submit again: the queue was full, or did not answer. */
const getResubmittedJobs = (view: WorldView<WorkQueue>): readonly ListedJob[] =>
  getProcesses(view, 'producer').flatMap(({ address, data }) => {
    const pending = data?.pending ?? [];
    return pending.flatMap(({ item, tries }) =>
      tries > 1 ? [{ id: item.id, isPoison: item.poison, who: address }] : [],
    );
  });

/** Jobs that only their worker has: its strategy deletes them before the work. */
const deletedBeforeWork = (view: WorldView<WorkQueue>): readonly ListedJob[] =>
  getProcesses(view, 'worker').flatMap(({ address, data }) => {
    const item = data?.holding?.item;
    return item === undefined ? [] : [{ id: item.id, isPoison: item.poison, who: address }];
  });

/** One delivery can cover several attempts, and only the attempts keep counting after a redrive. */
function describeTries(attempts: number, deliveries: number): string {
  const delivered = `delivered ${formatTimes(deliveries)}`;
  return attempts > deliveries ? `${attempts} attempts in all; ${delivered}` : delivered;
}

function getDeadLetterPlaces(view: WorldView<WorkQueue>, queue: BrokerDisk | undefined): readonly LocationCandidates[] {
  const deadLetters = getDeadLetters(getDataOrDisk(getProcess(view, DEAD_LETTER_QUEUE)), queue);
  // Without a maximum number of deliveries there are no dead letters.
  if (deadLetters.length === 0 && view.parameters.maxReceiveCount === 0) return [];
  return [
    {
      title: 'Dead letters',
      rank: 2,
      jobs: deadLetters.map(({ item, reason, receives }) => ({
        id: item.id,
        isPoison: item.poison,
        words: `${formatReason(reason)}; ${describeTries(item.attempts, receives)}`,
        action: { label: 'Redrive', command: { do: 'redrive', item: item.id } satisfies RedriveCommand },
      })),
      actions: [
        { label: 'Redrive all', command: { do: 'redrive' } satisfies RedriveCommand },
        { label: 'Redrive one per second', command: { do: 'redrive', ratePerSecond: 1 } satisfies RedriveCommand },
      ],
    },
  ];
}
