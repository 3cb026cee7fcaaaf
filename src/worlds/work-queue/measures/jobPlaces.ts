import { BROKER } from '../../../jobs/addresses.ts';
import { doneJobs, hasResult } from '../../../jobs/doneJobs.ts';
import type { Address, WorldView } from '../../../kernel/types.ts';
import {
  type Candidates,
  inOnePlace,
  type JobPlace,
  type JobThere,
  kept,
  lostJobs,
  times,
} from '../../../measures/jobPlaces.ts';
import {
  type BrokerDisk,
  DEAD_LETTER_QUEUE,
  type DeadLetter,
  type DeadLetterQueue,
  getDeadLetters,
  type ImageWorker,
  type ProducerData,
  type QueueMessage,
} from '../protocol/index.ts';
import type { WorkQueueLedger } from './ledger.ts';

/** Where the jobs of the work queue are. */
export function jobPlacesOfWorkQueue(view: WorldView, { tracker }: WorkQueueLedger): readonly JobPlace[] {
  const queue = kept<BrokerDisk>(view.process(BROKER));
  const messages = queue === undefined ? [] : [...queue.messages.values()];
  const line = [...(queue?.line ?? [])].flatMap((id) => queue?.messages.get(id) ?? []);
  const hidden = (state: QueueMessage['state']): readonly JobThere[] =>
    messages
      .filter((message) => message.state === state)
      .sort((a, b) => a.visibleMicros - b.visibleMicros || a.messageId - b.messageId)
      .map((message) => ({
        ...jobOf(message),
        ...(state === 'inFlight' && { who: message.holder }),
        backMicros: message.visibleMicros,
      }));
  const lost = tracker.losses.map(({ itemId, because }) => ({ id: itemId, words: because }));
  // Whatever else is known of jobs that have not ended: a message carries them, or their producer will submit them again.
  const open = [...tracker.open.keys()].sort((a, b) => a - b).map((id) => ({ id }));
  // Done jobs of which the album has forgotten the result, but somebody still has a copy.
  const isDone = hasResult(view);
  const stillSomewhere = [...tracker.open.values()].filter(
    ({ itemId, status }) => status === 'completed' && !isDone(itemId),
  );
  const places: readonly Candidates[] = [
    { title: 'Not accepted yet', rank: -1, jobs: submittedAgain(view), isRare: true },
    { title: 'On the way', rank: 0, jobs: open, isRare: true },
    { title: 'Waiting', rank: 3, jobs: line.map(jobOf) },
    { title: 'In flight', rank: 5, jobs: hidden('inFlight') },
    { title: 'Only with a worker', rank: 5, jobs: deletedBeforeWork(view), isRare: true },
    { title: 'Delayed', rank: 4, jobs: hidden('delayed') },
    ...deadLetters(view, queue),
    lostJobs(tracker.lostCount, lost),
    {
      title: 'Done, and wiped from the disk',
      rank: 0,
      jobs: [],
      unnamed: Math.max(0, tracker.counts.completed - doneJobs(view).count - stillSomewhere.length),
      isRare: true,
    },
  ];
  return [...inOnePlace(places, isDone), doneJobs(view)];
}

function jobOf({ item, receiveCount }: QueueMessage): JobThere {
  return {
    id: item.id,
    isPoison: item.poison,
    ...(receiveCount > 1 && { words: `delivered ${times(receiveCount)}` }),
  };
}

/** Jobs that their producer had to submit again: the queue was full, or did not answer. */
const submittedAgain = (view: WorldView): readonly JobThere[] =>
  view.addresses().flatMap((who: Address) => {
    const { kind, data } = view.process(who)!;
    const pending = kind === 'producer' ? ((data as ProducerData | undefined)?.pending ?? []) : [];
    return pending.flatMap(({ item, tries }) => (tries > 1 ? [{ id: item.id, isPoison: item.poison, who }] : []));
  });

/** Jobs that only their worker has: its strategy deletes them before the work. */
const deletedBeforeWork = (view: WorldView): readonly JobThere[] =>
  view.addresses().flatMap((who: Address) => {
    const { kind, data } = view.process(who)!;
    const item = kind === 'worker' ? (data as ImageWorker | undefined)?.holding?.item : undefined;
    return item === undefined ? [] : [{ id: item.id, isPoison: item.poison, who }];
  });

function deadLetters(view: WorldView, queue: BrokerDisk | undefined): readonly Candidates[] {
  const letters = getDeadLetters(kept<DeadLetterQueue>(view.process(DEAD_LETTER_QUEUE)), queue);
  // Those on their way there are in no other place any more.
  const all = [...letters, ...(queue?.outgoing.values() ?? [])];
  // Without a maximum number of deliveries there are no dead letters.
  if (all.length === 0 && view.parameters.maxReceiveCount === 0) return [];
  return [
    {
      title: 'Dead letters',
      rank: 2,
      jobs: all.map(({ item, reason, receives }: DeadLetter) => ({
        id: item.id,
        isPoison: item.poison,
        words: `${reason}; delivered ${times(receives)}`,
        action: { label: 'Redrive', command: { do: 'redrive', item: item.id } },
      })),
      actions: [
        { label: 'Redrive all', command: { do: 'redrive' } },
        { label: 'Redrive one per second', command: { do: 'redrive', ratePerSecond: 1 } },
      ],
    },
  ];
}
