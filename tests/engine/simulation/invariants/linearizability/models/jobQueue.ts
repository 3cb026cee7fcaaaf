import { type Model, UNKNOWN } from '#engine/simulation/invariants/linearizability/index.ts';

/** The requests of clients and workers to a queue. */
export type JobQueueInput =
  /** The same idempotency key a second time changes nothing. */
  | { readonly kind: 'submit'; readonly queue: string; readonly idempotencyKey: string }
  | { readonly kind: 'receive'; readonly queue: string }
  | { readonly kind: 'complete'; readonly queue: string; readonly idempotencyKey: string };

export type JobQueueOutput =
  /** The reply to a first or repeated submission. */
  | { readonly kind: 'accepted' }
  | { readonly kind: 'job'; readonly idempotencyKey: string }
  | { readonly kind: 'empty' }
  | { readonly kind: 'completed' }
  /** The reply to completing a job that is not in progress. */
  | { readonly kind: 'notInWork' };

/** Jobs by idempotency key: waiting (FIFO), in progress, and completed. */
export type JobQueueState = {
  readonly waiting: readonly string[];
  readonly inWork: readonly string[];
  readonly completed: readonly string[];
};

/**
 * A FIFO queue that delivers each job once. It doesn't model redelivery after a visibility timeout; other invariants
 * check such queues, for example that no job is lost.
 */
export const jobQueueModel: Model<JobQueueState, JobQueueInput, JobQueueOutput> = {
  initial: { waiting: [], inWork: [], completed: [] },
  partition: (input) => input.queue,
  step(state, input, output) {
    const isUnknown = output === UNKNOWN;
    switch (input.kind) {
      case 'submit': {
        const job = input.idempotencyKey;
        const isKnown = state.waiting.includes(job) || state.inWork.includes(job) || state.completed.includes(job);
        const ok = isUnknown || output.kind === 'accepted';
        return { ok, state: isKnown ? state : { ...state, waiting: [...state.waiting, job] } };
      }
      case 'receive': {
        const [job, ...waiting] = state.waiting;
        if (job === undefined) return { ok: isUnknown || output.kind === 'empty', state };
        const ok = isUnknown || (output.kind === 'job' && output.idempotencyKey === job);
        return { ok, state: { ...state, waiting, inWork: withJob(state.inWork, job) } };
      }
      case 'complete': {
        const job = input.idempotencyKey;
        if (!state.inWork.includes(job)) return { ok: isUnknown || output.kind === 'notInWork', state };
        const inWork = state.inWork.filter((other) => other !== job);
        const ok = isUnknown || output.kind === 'completed';
        return { ok, state: { ...state, inWork, completed: withJob(state.completed, job) } };
      }
    }
  },
  answer(state, input) {
    switch (input.kind) {
      case 'submit':
        return { key: 'accepted', isReadOnly: false };
      case 'receive':
        return { key: `job ${state.waiting[0]}`, isReadOnly: state.waiting.length === 0 };
      case 'complete': {
        const isInWork = state.inWork.includes(input.idempotencyKey);
        return { key: isInWork ? 'completed' : 'notInWork', isReadOnly: !isInWork };
      }
    }
  },
  canStillAnswer(state, input, output) {
    if (input.kind !== 'receive' || output.kind !== 'job') return true;
    const job = output.idempotencyKey;
    return !state.inWork.includes(job) && !state.completed.includes(job);
  },
  stateKey: ({ waiting, inWork, completed }) => JSON.stringify([waiting, inWork, completed]),
  describe(input, output) {
    switch (input.kind) {
      case 'submit':
        return output === UNKNOWN
          ? `submitted job ${input.idempotencyKey}`
          : `was told that job ${input.idempotencyKey} is in the queue`;
      case 'receive':
        if (output === UNKNOWN) return 'asked for a job';
        return output.kind === 'job' ? `was given job ${output.idempotencyKey}` : 'was told that the queue is empty';
      case 'complete':
        if (output === UNKNOWN) return `reported job ${input.idempotencyKey} as done`;
        return output.kind === 'completed'
          ? `was told that job ${input.idempotencyKey} is completed`
          : `was told that job ${input.idempotencyKey} is not in work`;
    }
  },
  describeState: ({ waiting }) =>
    waiting.length === 0 ? 'the queue was empty' : `the queue was ${waiting.join(', ')}`,
};

/** Sorted, so that equal sets of jobs give equal state keys. */
function withJob(jobs: readonly string[], job: string): readonly string[] {
  return [...jobs, job].sort();
}
