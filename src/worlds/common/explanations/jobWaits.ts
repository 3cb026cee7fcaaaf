import { capitalize } from '#common/utils/text.ts';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import {
  type Backlog,
  findLostMessageWait,
  findStoppedState,
  findUnreachableWait,
  groupWaits,
  inState,
  type Mechanism,
  type Wait,
  waitsFor,
} from '#engine/narration/waits.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { JobsWorld } from '../model/world.ts';
import { listUnfinishedIds } from '../picture/outcome.ts';

/* The waits that several worlds' jobs and workers share. */

/** The jobs that the meter "Unfinished" counts. */
export const toUnfinishedJobs = (
  openIds: readonly number[],
  run: RunHistory,
  getWait: (jobId: number) => Wait,
): Backlog => ({
  noun: 'unfinished job',
  waits: listUnfinishedIds(run.recorded.end, openIds)
    .toSorted((a, b) => a - b)
    .map(getWait),
});

/** Undefined unless a producer has trouble submitting the job. */
export function findUploadWait(jobId: number, recipient: Address, run: RunHistory<JobsWorld>): Wait | undefined {
  for (const { address, data } of getProcesses(run.recorded.end, 'producer')) {
    const upload = data?.pending.find(({ item }) => item.id === jobId);
    if (upload === undefined) continue;
    const retry = upload.tries > 1 ? waitsFor('retry', 'the producer’s retry') : undefined;
    return findUnreachableWait(address, recipient, run) ?? retry;
  }
  return undefined;
}

/** Undefined if a pending call can still get its answer. */
export const findCallWait = (caller: Address, callee: Address, run: RunHistory): Wait | undefined =>
  findUnreachableWait(caller, callee, run) ?? findLostMessageWait(caller, callee, run);

export function findStoppedWorker(address: Address, run: RunHistory): Wait | undefined {
  const state = findStoppedState(address, run);
  return state && inState('stoppedProcess', state);
}

export function findSlowWorker(address: Address, run: RunHistory): Wait | undefined {
  const { slowFactor } = run.recorded.end.process(address)!;
  return slowFactor > 1 ? inState('slowProcess', `${slowFactor}× slower`) : undefined;
}

export const toBusyWorker = (address: Address, run: RunHistory): Wait =>
  findSlowWorker(address, run) ?? inState('inProgress', 'busy');

/** What holds up the processes of a pool: the mechanisms of their two commonest troubles, or else who has them. */
export function explainTroubles<P extends { readonly address: Address }>(
  pool: readonly P[],
  findTrouble: (process: P) => Wait | undefined,
  run: RunHistory,
): ReturnType<Mechanism> {
  const troubles = pool.map(findTrouble);
  return groupWaits(troubles.filter((trouble) => trouble !== undefined))
    .slice(0, 2)
    .flatMap(({ singular, plural, count, explain }) => {
      const addresses = pool.flatMap(({ address }, index) => (troubles[index]?.plural === plural ? address : []));
      return explain?.() ?? `${capitalize(formatProcesses(addresses, run.name))} ${count === 1 ? singular : plural}.`;
    });
}
