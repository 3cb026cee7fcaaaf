import type { ArrivalParams } from './arrivalParameters.ts';
import type { ProducerFact, SubmitCommand, SubmitReply, SubmitRequest } from './messages.ts';
import type { AttemptStatistics, RecordedJob } from './recordedJobs.ts';
import type { ImageWorkItem, WorkItemParams } from './workItem.ts';

export type ProducerParams = ArrivalParams &
  WorkItemParams & {
    /** The recipient of the jobs, if it is not the broker. */
    readonly submitTo?: string;
  };

export type ProducerSpec = {
  data: ProducerData;
  params: ProducerParams;
  receives: SubmitReply;
  sends: SubmitRequest;
  facts: ProducerFact;
  commands: SubmitCommand;
  timers: 'arrival' | 'answer';
  disk: ProducerDisk;
};

/** A job that the broker has not acknowledged yet. */
export type PendingJob = { readonly item: ImageWorkItem; readonly tries: number };

/** The jobs of an imported log. */
export type ImportedJobs = {
  readonly jobs: readonly RecordedJob[];
  readonly odds: AttemptStatistics;
  /** The log ran a job twice, perhaps outside the part that plays. */
  readonly hasRepeats?: true;
};

/** The counters are persisted, so that job ids are not reused after a restart. */
export type ProducerDisk = {
  /** How many jobs it has created on its own. */
  readonly made: number;
  /** How many more jobs a user has submitted. */
  readonly madeByHand: number;
  /** If present, it submits these jobs instead of its own. */
  readonly record?: ImportedJobs | undefined;
};

/** A customer who uploads photos. The field names appear in the CLI's JSON: don't rename them. */
export type ProducerData = ProducerDisk & {
  readonly pending: readonly PendingJob[];
  readonly submitted: number;
  readonly givenUp: number;
};

export const NEW_PRODUCER: ProducerData = { made: 0, madeByHand: 0, pending: [], submitted: 0, givenUp: 0 };
