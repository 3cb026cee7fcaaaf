import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { ImageWorkItem } from '../../../common/model/workItem.ts';

/** The latest failure of a job, as far as the queue knows. */
export type LastFailure = { readonly reason: string; readonly atMicros: Micros; readonly by: Address };

/** How far a job had got when its worker released it although it had not failed. */
export type HandBack = 'started' | 'unstarted';

/** How many deliveries of a job ended that way. */
type HandBacks = { readonly [Progress in HandBack]: number };

/**
 * A job in the queue. `ready`: can be delivered. `delayed`: hidden after a failed attempt. `inFlight`: delivered to a worker
 * and hidden, but still in the queue. All times are by the broker's own clock.
 */
export type QueueMessage = {
  /** New each time a job enters the queue, so a redriven job gets another one. */
  readonly messageId: number;
  readonly item: ImageWorkItem;
  readonly enqueuedMicros: Micros;
  /** How many times it was delivered. It counts deliveries, not failures (Amazon SQS developer guide, dead-letter queues). */
  readonly receiveCount: number;
  readonly state: 'ready' | 'delayed' | 'inFlight';
  /** When it was last hidden, and when it can be delivered again. Both equal `enqueuedMicros` before the first time. */
  readonly hiddenMicros: Micros;
  readonly visibleMicros: Micros;
  /** Identifies the latest delivery. Without it a worker cannot delete or return the job. 0 before the first delivery. */
  readonly receipt: number;
  /** The worker that got the latest delivery. */
  readonly holder: Address;
  /** The wait before the latest delivery, for decorrelated jitter. */
  readonly lastDelayMs: number;
  readonly firstFailureMicros: Micros | undefined;
  readonly lastFailure: LastFailure | undefined;
  readonly redriven: boolean;
  /** Absent if there were none. */
  readonly handBacks?: HandBacks;
};

/** The job data that a worker receives with a delivery. */
export type Delivery = Pick<
  QueueMessage,
  'item' | 'messageId' | 'receipt' | 'receiveCount' | 'lastDelayMs' | 'handBacks'
>;

/** The number of the latest attempt: one for each delivery, unless the job came back unstarted. */
export function countAttempts({ item, receiveCount, handBacks }: Delivery): number {
  return item.attempts + receiveCount - (handBacks?.unstarted ?? 0);
}

/** A job in the dead-letter queue. (`IDeadLetterQueue` in our C# programs.) */
export type DeadLetter = {
  /** The id that the message had in the queue. It identifies the dead letter. */
  readonly messageId: number;
  readonly item: ImageWorkItem;
  /** Why it failed the last time. */
  readonly reason: string;
  /** How many times it was delivered before it came here. */
  readonly receives: number;
  readonly enqueuedMicros: Micros;
  readonly firstFailureMicros: Micros;
  readonly lastFailureMicros: Micros;
};
