import type { Limitation } from '#engine/simulation/scenarios/types.ts';
import { notModelled as leaderElection } from '../leader-election/model/notModelled.ts';
import { notModelled as distribution } from '../load-balancing/model/notModelled.ts';
import { notModelled as replicatedQueue } from '../raft/model/notModelled.ts';
import { notModelled as sharedState } from '../shared-state/model/notModelled.ts';
import { notModelled as streams } from '../streams/model/notModelled.ts';
import { notModelled as webApp } from '../web-app/model/notModelled.ts';
import { notModelled as workQueue } from '../work-queue/model/notModelled.ts';
import { type ByWorld, findForWorld } from './ids.ts';

const byId: ByWorld<readonly Limitation[]> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};

/** What a world leaves out. It is apart from the world's definition, so that a run doesn't load these texts. */
export const getNotModelled = (worldId: string): readonly Limitation[] => findForWorld(byId, worldId) ?? [];
