import type { Env } from '#engine/simulation/kernel/types.ts';

export type PolicyId = 'roundRobin' | 'random' | 'leastBusy' | 'twoChoices' | 'sharedQueue' | 'workStealing' | 'byHand';

/** All that a policy knows. Workers are numbered from 1. */
export type PolicyInput = {
  /** The unfinished jobs of worker 1, 2, … */
  readonly unfinished: readonly number[];
  /** The worker that was chosen last; 0 before the first choice. */
  readonly last: number;
  readonly env: Pick<Env, 'random'>;
};

export type WorkerChoice = {
  readonly worker: number;
  /** The workers that were compared, if the policy compares only some. */
  readonly looked?: readonly number[];
};

/** How the dispatcher picks a worker. One file each, listed in the index. (`IWorkDistributor` in the workshop's C# series.) */
export interface DispatchPolicy {
  readonly id: PolicyId;
  readonly label: string;
  readonly sentence: string;
  /** The worker that gets the job; undefined if the job has to wait at the dispatcher. */
  chooseWorker(input: PolicyInput): WorkerChoice | undefined;
  /** Whether idle workers steal jobs from the others. */
  readonly steals?: true;
}

/** The next worker in round-robin order that passes the test. */
export function findNextWorker(
  { unfinished, last }: PolicyInput,
  test: (unfinished: number) => boolean,
): WorkerChoice | undefined {
  for (let step = 0; step < unfinished.length; step++) {
    const index = (last + step) % unfinished.length;
    if (test(unfinished[index]!)) return { worker: index + 1 };
  }
  return undefined;
}
