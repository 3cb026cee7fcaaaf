import type { EntryIndex } from '#engine/narration/entryIndex.ts';
import type { Distribution, Entry } from '../model/types.ts';

/** A scale-out from zero workers. */
export type ColdStart = {
  readonly scaleOut: Entry<'scaled'>;
  /** Undefined while the workers start, and if they need no time for that. */
  readonly ready: Entry<'workerReady'> | undefined;
  /** The id of the entry at which a worker got a job again. Infinite until then. */
  readonly endId: number;
};

export const findColdStarts = (run: EntryIndex<Distribution>): readonly ColdStart[] =>
  run
    .all('scaled', ({ data }) => data.from === 0)
    .map((scaleOut) => {
      const endId = run.first('jobDispatched', ({ id }) => id > scaleOut.id)?.id ?? Infinity;
      return { scaleOut, ready: run.first('workerReady', ({ id }) => id > scaleOut.id && id < endId), endId };
    });
