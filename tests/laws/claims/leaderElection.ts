import type { Address } from '../../../src/simulation/kernel/types.ts';
import { faultVerifiers } from './faults.ts';
import type { ClaimVerifiers, GroundTruth } from './groundTruth.ts';

/** The coordinators that consider themselves leader, including paused ones. */
const leaders = (truth: GroundTruth): readonly Address[] =>
  truth
    .processesOfKind('coordinator')
    .flatMap(({ address }) => (truth.process(address).data && truth.memoryOrDisk(address).isLeading ? [address] : []));
const nobodyAssigns = (truth: GroundTruth): boolean => !leaders(truth).some(truth.isUp);
const haveSameMembers = (some: readonly Address[], others: readonly Address[]): boolean =>
  some.toSorted().join() === others.toSorted().join();

/** The length of the leaderless period before the current leader, from the trace. */
function lastGapMs(truth: GroundTruth): number {
  const begins = truth.findEntries('leadershipBegan');
  const last = begins.at(-1)!;
  const ended = truth.entries.filter(
    ({ kind, address, id }) =>
      id < last.id && ['leadershipEnded', 'crashed'].includes(kind) && address === begins.at(-2)?.address,
  );
  return (last.atMicros - ended.at(-1)!.atMicros) / 1_000;
}

export const leaderElectionVerifiers: ClaimVerifiers = {
  ...faultVerifiers,
  crashed: (claim, truth) =>
    faultVerifiers.crashed!(claim, truth) && (claim.stops?.assigning !== 0 || nobodyAssigns(truth)),
  opening: ({ leaders: seen }, truth) => haveSameMembers(seen, leaders(truth)),
  leads: ({ who, others, token }, truth) =>
    haveSameMembers([who, ...others], leaders(truth)) &&
    (token === undefined || truth.memoryOrDisk(who).token === token),
  gap: ({ gapMs }, truth) => leaders(truth).length > 0 && Math.abs(lastGapMs(truth) - gapMs) < 0.01,
  suspects: ({ by, who, isUp }, truth) =>
    truth.has('leaderSuspected', { address: by, who }) && (isUp === undefined || truth.isUp(who) === isUp),
  resumed: ({ who, isOutdated, stillLeads, job }, truth) =>
    truth.isUp(who) &&
    (job === null || truth.has('assignmentPrepared', { address: who, jobId: job })) &&
    stillLeads === leaders(truth).includes(who) &&
    (!isOutdated || truth.findEntries('leadershipBegan').at(-1)!.address !== who),
  refused: ({ from, job, token }, truth) => truth.has('writeRefused', { from, jobId: job, token }),
  lateWrite({ writers, from, leader, job }, truth) {
    if (writers !== undefined) return haveSameMembers(writers, leaders(truth));
    return truth
      .findEntries('writeAccepted', { from, jobId: job })
      .some(({ id }) => truth.findEntries('leadershipBegan').findLast((one) => one.id < id)!.address === leader);
  },
  doneAgain: ({ count, job, time }, truth) => {
    const rows = [...truth.memoryOrDisk('result-store').ledger.values()] as { itemId: number; times: number }[];
    return (
      rows.filter(({ times }) => times > 1).length === count &&
      (job === undefined || rows.some(({ itemId, times }) => itemId === job && times >= time))
    );
  },
  ended: ({ who, because }, truth) => truth.has('leadershipEnded', { address: who, because }),
  unassigned: ({ waiting }, truth) => truth.memoryOrDisk('broker').waiting.length === waiting && nobodyAssigns(truth),
  firstAssigned: ({ from, job, worker }, truth) => truth.has('writeAccepted', { from, jobId: job, worker }),
  lockDelay: (_, truth) => truth.memoryOrDisk('lock-service').isDelayed === true,
  lockDelayOver: (_, truth) => truth.has('lockDelayEnded'),
  told: ({ told }, truth) => told.every((to: Address) => truth.has('watchFired', { to })),
};
