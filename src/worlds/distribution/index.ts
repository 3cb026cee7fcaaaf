import type { World } from '../../scenarios/types.ts';
import { notModelled } from './notModelled.ts';
import { onStage } from './onStage.ts';
import { distributionWatchers } from './promises/index.ts';
import { tellDistribution } from './sentences.ts';
import type { Distribution } from './types.ts';

/** Clients → dispatcher → workers, each with its own queue → album. */
export const world: World<Distribution> = {
  ...onStage,
  watchers: distributionWatchers,
  notModelled,
  tell: tellDistribution,
};
