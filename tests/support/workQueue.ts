import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { ResultStoreData } from '#worlds/common/model/resultStore.ts';
import type { BrokerData, DeadLetterQueue, ImageWorker } from '#worlds/work-queue/model/protocol/index.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { WorldRun } from './worldRun.ts';

/** Zero network latency, so that durations reflect only the work. */
export const NO_DELAY = { linkMs: 0, storeLinkMs: 0 } as const;

/** A test run of the work queue world. */
export class WorkQueueRun extends WorldRun {
  constructor(parameters: Record<string, unknown> = {}, script: readonly ScenarioEntry[] = [], seed = 1) {
    super(workQueue, parameters, script, seed);
  }

  get queue(): BrokerData {
    return this.process('broker').data as BrokerData;
  }

  get deadLetters(): DeadLetterQueue['letters'] {
    return (this.process('dead-letter-queue').data as DeadLetterQueue).letters;
  }

  get results(): ResultStoreData {
    return this.process('result-store').data as ResultStoreData;
  }

  worker(n: number): ImageWorker {
    return this.process(`worker-${n}`).data as ImageWorker;
  }
}
