import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { BrokerDisk } from './broker.ts';
import type { DeadLetterFact } from './facts.ts';
import type { FromDeadLetterQueue, RedriveCommand, ToDeadLetterQueue } from './messages.ts';
import type { DeadLetter } from './queueMessage.ts';

export const DEAD_LETTER_QUEUE = 'dead-letter-queue';

export type DeadLetterQueueSpec = {
  data: DeadLetterQueue;
  params: Params;
  receives: ToDeadLetterQueue;
  sends: FromDeadLetterQueue;
  facts: DeadLetterFact;
  commands: RedriveCommand;
  /** `next` paces a redrive at a fixed rate. `back` resends a redrive that the broker has not acknowledged. */
  timers: 'next' | 'back' | 'expire';
  disk: DeadLetterQueue;
};

/** `redriveTries` counts how many times the job was sent back to the queue; 0 = not yet. */
export type StoredDeadLetter = DeadLetter & { readonly arrivedMicros: Micros; readonly redriveTries: number };

/** Keeps the jobs that the queue has given up on, with the reasons. (`IDeadLetterQueue` in our C# programs.) */
export type DeadLetterQueue = {
  /** In the order of arrival. */
  readonly letters: readonly StoredDeadLetter[];
  /** Dead letters per second during a redrive at a fixed rate; 0 otherwise. */
  readonly redriveRatePerSecond: number;
  readonly received: number;
  readonly redriven: number;
};

export const EMPTY_DEAD_LETTER_QUEUE: DeadLetterQueue = {
  letters: [],
  redriveRatePerSecond: 0,
  received: 0,
  redriven: 0,
};

/** The dead letters, without those that the broker has enqueued again but not yet acknowledged. */
export const getDeadLetters = (
  deadLetterQueue: DeadLetterQueue | undefined,
  queue: BrokerDisk | undefined,
): readonly StoredDeadLetter[] =>
  (deadLetterQueue?.letters ?? []).filter(
    ({ item, redriveTries }) => redriveTries === 0 || !queue?.byItem.has(item.id),
  );

const redrivingByList = new WeakMap<readonly StoredDeadLetter[], readonly StoredDeadLetter[]>();

/** The length of `getDeadLetters`. The metrics ask at each of the broker's entries, so a list is scanned only once. */
export function countDeadLetters(
  { letters }: DeadLetterQueue = EMPTY_DEAD_LETTER_QUEUE,
  queue: BrokerDisk | undefined,
): number {
  if (letters.length === 0) return 0;
  let redriving = redrivingByList.get(letters);
  if (redriving === undefined) {
    redriving = letters.filter(({ redriveTries }) => redriveTries > 0);
    redrivingByList.set(letters, redriving);
  }
  return letters.length - redriving.filter(({ item }) => queue?.byItem.has(item.id)).length;
}

type Letters = DeadLetterQueue['letters'];

/** The jobs in each list that has only ever grown. Scanning it for every finished job would take quadratic time. */
const jobIdsByList = new WeakMap<Letters, PersistentMap<number, true>>();

export function appendLetter(letters: Letters, letter: StoredDeadLetter): Letters {
  const appended = [...letters, letter];
  const jobIds = letters.length === 0 ? emptyMap<number, true>() : jobIdsByList.get(letters);
  if (jobIds !== undefined) jobIdsByList.set(appended, jobIds.set(letter.item.id, true));
  return appended;
}

export const hasLetterOf = (itemId: number, letters: Letters = []): boolean =>
  jobIdsByList.get(letters)?.has(itemId) ?? letters.some(({ item }) => item.id === itemId);
