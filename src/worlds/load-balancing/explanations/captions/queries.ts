import type { CaptionContext } from '#engine/narration/captionContext.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { DISPATCHER } from '../../model/protocol/index.ts';
import type { Distribution } from '../../model/types.ts';

export type DistributionCaptionContext = CaptionContext<Distribution>;

export const listWorkers = ({ view }: DistributionCaptionContext): readonly Address[] =>
  getProcesses(view, 'worker').map(({ address }) => address);
export const getDispatcher = ({ view }: DistributionCaptionContext) => getProcess(view, DISPATCHER)?.data;
export const getWorker = (worker: Address, { view }: DistributionCaptionContext) => getProcess(view, 'worker', worker);
const getQueue = (worker: Address, run: DistributionCaptionContext) => getWorker(worker, run)?.data?.queue;
export const countWaiting = (worker: Address, run: DistributionCaptionContext): number =>
  getQueue(worker, run)?.size ?? 0;
