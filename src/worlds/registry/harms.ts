import type { HarmRules } from '#engine/failures/harmRules.ts';
import { harmRules as leaderElection } from '../leader-election/explanations/harms.ts';
import { harmRules as distribution } from '../load-balancing/explanations/harms.ts';
import { harmRules as replicatedQueue } from '../raft/explanations/harms.ts';
import { harmRules as sharedState } from '../shared-state/explanations/harms.ts';
import { harmRules as streams } from '../streams/explanations/harms.ts';
import { harmRules as webApp } from '../web-app/explanations/harms.ts';
import { harmRules as workQueue } from '../work-queue/explanations/harms.ts';
import { type ByWorld, getForWorld } from './ids.ts';

const byId: ByWorld<HarmRules> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};

/** What can go wrong in a world. */
export const getHarmRules = (worldId: string): HarmRules => getForWorld(byId, worldId);
