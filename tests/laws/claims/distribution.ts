import type { Address } from '../../../src/simulation/kernel/types.ts';
import { faultVerifiers } from './faults.ts';
import type { ClaimVerifiers, GroundTruth } from './groundTruth.ts';

const workers = (truth: GroundTruth): readonly Address[] =>
  truth.processesOfKind('worker').map(({ address }) => address);
const getQueue = (worker: Address, truth: GroundTruth): readonly { id: number }[] => [
  ...((truth.process(worker).data as { queue?: Iterable<{ id: number }> } | undefined)?.queue ?? []),
];
const toWorkerNumber = (worker: Address): number => Number(worker.split('-').at(-1));
const isOut = (worker: Address, truth: GroundTruth): boolean =>
  truth.memoryOrDisk('dispatcher')?.health.get(toWorkerNumber(worker))?.isOut === true;
const isAwaited = (job: number, truth: GroundTruth): boolean =>
  truth.memoryOrDisk('clients')?.waiting.has(job) === true;

/** Facts of one kind per second, over the last two seconds. */
const rate = (kind: string, truth: GroundTruth): number =>
  Math.round(truth.findEntries(kind).filter(({ atMicros }) => atMicros > (truth.nowMs - 2_000) * 1_000).length / 2);

export const distributionVerifiers: ClaimVerifiers = {
  ...faultVerifiers,
  crashed: (claim, truth) =>
    faultVerifiers.crashed!(claim, truth) &&
    (claim.stops?.stops !== 'itsJobs' || truth.has('jobLost', { address: claim.who[0] })) &&
    (claim.stops?.stops !== 'nothing' || truth.view.parameters.healthCheckMs === 0),
  first: ({ job, to }, truth) => truth.has('jobDispatched', { itemId: job, to }),
  queue: ({ worker, count }, truth) =>
    getQueue(worker, truth).length === count && workers(truth).every((one) => getQueue(one, truth).length <= count),
  waited({ job, waitedMs }, truth) {
    // Restarted clients reuse job ids.
    const [created, started] = ['itemCreated', 'workStarted'].map((kind) => truth.findEntries(kind, { itemId: job }));
    const waits = created!.flatMap((one) => started!.map(({ atMicros }) => (atMicros - one.atMicros) / 1_000));
    return waits.some((ms) => Math.abs(ms - waitedMs) < 0.01);
  },
  stolen: ({ by, from, ids }, truth) =>
    ids.every((itemId: number) => truth.has('jobStolen', { address: by, from, itemId })),
  failed: ({ count, by, job }, truth) =>
    truth.findEntries('workFailed').length === count &&
    (job === undefined || truth.has('workFailed', { address: by, itemId: job })),
  refused: ({ count, open, job }, truth) =>
    truth.findEntries('jobRefused').length === count &&
    (job === undefined || truth.has('jobRefused', { itemId: job, open })),
  heldBack: ({ count, job }, truth) =>
    truth.memoryOrDisk('dispatcher').outside.size === count &&
    (job === undefined || truth.has('jobHeldBack', { itemId: job })),
  gaveUp: ({ count, job }, truth) =>
    truth.findEntries('clientGaveUp').length === count &&
    (job === undefined || truth.has('clientGaveUp', { itemId: job })),
  forNobody: ({ by, job, isAwaited: isWanted }, truth) =>
    truth.has('workFinished', { address: by, itemId: job }) && isAwaited(job, truth) === isWanted,
  retry: ({ job, pauseMs }, truth) => truth.has('retryPlanned', { itemId: job, afterMicros: pauseMs * 1_000 }),
  copies: ({ job, queues }, truth) =>
    workers(truth).filter((one) => getQueue(one, truth).some(({ id }) => id === job)).length === queues,
  storm: ({ all, fresh, possible }, truth) =>
    Math.abs(rate('itemCreated', truth) - fresh) <= 1 &&
    Math.abs(rate('itemCreated', truth) + rate('jobRetried', truth) - all) <= 1 &&
    possible ===
      Math.round(
        (truth.view.parameters.workers! as number) * (1_000 / (truth.view.parameters.processingMs! as number)),
      ),
  budget: ({ job }, truth) => !isAwaited(job, truth),
  lost: ({ count, job, by }, truth) =>
    truth.findEntries('jobLost').length === count &&
    (job === undefined || truth.has('jobLost', { itemId: job, address: by })),
  breaker: ({ worker }, truth) => truth.has('breakerOpened', { worker }),
  breakerClosed: ({ worker }, truth) => truth.has('breakerClosed', { worker }),
  takenOut({ worker, isBusy, all }, truth) {
    const answers = (one: Address): boolean => truth.isUp(one) && truth.areConnected('dispatcher', one);
    return (
      isOut(worker, truth) &&
      isBusy === (answers(worker) && getQueue(worker, truth).length > 0) &&
      (all === undefined ||
        (all === workers(truth).length && workers(truth).every((one) => isOut(one, truth) && answers(one))))
    );
  },
  takenBack: ({ workers: back }, truth) => back.every((one: Address) => !isOut(one, truth)),
  scaled: ({ more }, truth) => {
    const scalings = truth.findEntries('scaled').map(({ data }) => data as { from: number; to: number });
    return scalings.some(({ from }, k) => scalings.slice(k).some(({ to }) => to - from === more));
  },
  ready: ({ ready, others, waiting }, truth) =>
    ready.every((one: Address) => truth.isUp(one) && truth.has('workerReady', { address: one })) &&
    others.reduce((sum: number, one: Address) => sum + getQueue(one, truth).length, 0) === waiting,
};
