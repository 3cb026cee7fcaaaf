import type { GroundTruth } from '../groundTruth.ts';

/** A process's disk. Undefined if it is empty or the address doesn't exist. */
// biome-ignore lint/suspicious/noExplicitAny: each reading knows whom it asks.
export const getProcessDisk = ({ view }: GroundTruth, address: string): any => view.process(address)?.disk;

/** A process's in-memory state and its disk. Both count, because only the disk survives a crash. */
// biome-ignore lint/suspicious/noExplicitAny: as above.
export const getMemoryAndDisk = ({ view }: GroundTruth, address: string): readonly any[] =>
  [view.process(address)?.data, view.process(address)?.disk].filter((state) => state !== undefined);

/** Whether the result store's disk has a job twice. Writes that are only in memory can still be lost. */
export const isStoredTwice = (truth: GroundTruth): boolean =>
  [...((getProcessDisk(truth, 'result-store')?.ledger.values() ?? []) as Iterable<{ readonly times: number }>)].some(
    ({ times }) => times > 1,
  );
