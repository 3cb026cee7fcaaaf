/** The work queue: producers, a broker with its dead-letter queue, workers, the photo store they call, the results. */

export { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
export { producer, producerMachine } from '../../../common/model/producer.machine.ts';
export type { ProducerData } from '../../../common/model/producer.ts';
export {
  resultStore,
  resultStoreMachine,
} from '../../../common/model/resultStore.machine.ts';
export type { LedgerRow, ResultStoreData } from '../../../common/model/resultStore.ts';
export type { ImageWorkItem, JobOperation, WorkItem } from '../../../common/model/workItem.ts';
export { VISIBILITY_TIMEOUT_REASON } from '../../../common/model/workItem.ts';
export { broker, brokerMachine } from './broker.machine.ts';
export type { BrokerCounts, BrokerData, BrokerDisk, Waiter } from './broker.ts';
export { deadLetterQueue, deadLetterQueueMachine } from './deadLetterQueue.machine.ts';
export {
  countDeadLetters,
  DEAD_LETTER_QUEUE,
  type DeadLetterQueue,
  getDeadLetters,
  type StoredDeadLetter,
} from './deadLetterQueue.ts';
export { BATCH_FAILED_REASON, SHUTDOWN_REASON } from './handBack.ts';
export type { LeasedJob } from './leasedJob.ts';
export { photoStore, photoStoreMachine } from './photoStore.machine.ts';
export type { Call, PhotoStoreData } from './photoStore.ts';
export type { DeadLetter, LastFailure, QueueMessage } from './queueMessage.ts';
export { getRetryStrategy, retryStrategies } from './retries/index.ts';
export type { AfterFailure, FailedAttempt, RetryStrategy } from './retryStrategy.ts';
export { getReleaseAfterMs } from './shutdown.actions.ts';
export { type Waits, waitsBetweenAttempts } from './waits.ts';
export { worker, workerMachine } from './worker.machine.ts';
export { type ImageWorker, NEW_WORKER } from './worker.ts';
export {
  isJobHeld,
  isTracked,
  type Loss,
  TRACKED_KINDS,
  type TrackedItem,
  type TrackedKind,
  type WorkStatus,
  type WorkTracker,
  workTrackerFold,
} from './workTracker.ts';
