import type { World } from '../../scenarios/types.ts';
import { notModelled } from './notModelled.ts';
import { onStage } from './onStage.ts';
import { workQueueWatchers } from './promises/index.ts';
import { tellWorkQueue } from './sentences.ts';
import type { WorkQueue } from './types.ts';

/** Producers → broker (queue and dead-letter queue) → workers → result store. */
export const world: World<WorkQueue> = {
  ...onStage,
  watchers: workQueueWatchers,
  notModelled,
  tell: tellWorkQueue,
};
