import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import { booleanRuleHook, type RuleHook } from '#engine/simulation/machines/ruleHook.ts';

/*
 * What a learner's rule may decide in this world. A question holds the arguments of the learner's function, by name and in
 * order.
 */

// ————— chooseWorker(job, workers): the dispatcher picks a worker for a job —————

export type ChooseWorkerQuestion = {
  readonly job: {
    readonly number: number;
    /** Between 0 and 1, new for each job. */
    readonly random: number;
  };
  readonly workers: readonly CountedWorker[];
};

/** What the dispatcher knows of a worker. */
export type CountedWorker = {
  /** `worker-2` */
  readonly name: Address;
  /** Jobs in its own queue, with the one that it works on. */
  readonly waiting: number;
  /** How many of its last ten jobs failed. */
  readonly failed: number;
};

/** One of the workers. Its name is enough. */
export type ChosenWorker = Address | Pick<CountedWorker, 'name'>;

/** A recorded run keeps only the name of the chosen worker. An answer without a name is returned unchanged. */
export const toWorkerName = (answer: Json): Json =>
  typeof answer === 'object' && answer !== null && 'name' in answer ? (answer.name ?? answer) : answer;

export const CHOOSE_WORKER: RuleHook<ChosenWorker> & { readonly name: 'chooseWorker' } = {
  name: 'chooseWorker',
  validate(decision) {
    const name = toWorkerName(decision);
    return typeof name === 'string' && /^worker-[1-9]\d{0,2}$/.test(name) ? undefined : 'one of the workers';
  },
};

// ————— admit(job, queue): the dispatcher lets a job in, or turns it away —————

/** Times are in milliseconds. */
export type AdmitQuestion = {
  readonly job: {
    /** How long this customer waits. */
    readonly customerWaits: number;
  };
  readonly queue: {
    /** Jobs that no worker has started on. */
    readonly waiting: number;
    readonly workers: number;
    /** How long one job takes, on average. */
    readonly jobTakes: number;
  };
};

export const ADMIT = booleanRuleHook('admit');
