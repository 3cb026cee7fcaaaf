import type { Playground } from '../common/picture/playground.ts';
import { playgrounds as leaderElection } from '../leader-election/picture/playground.ts';
import { playgrounds as distribution } from '../load-balancing/picture/playground.ts';
import { playgrounds as replicatedQueue } from '../raft/picture/playground.ts';
import { playgrounds as sharedState } from '../shared-state/picture/playground.ts';
import { playgrounds as streams } from '../streams/picture/playground.ts';
import { playgrounds as webApp } from '../web-app/picture/playground.ts';
import { playgrounds as workQueue } from '../work-queue/picture/playground.ts';
import { type ByWorld, getForWorld } from './ids.ts';

const byId: ByWorld<readonly Playground[]> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};

/** For a worker and the command line. The page must not import this, because it loads every world. */
export const getPlaygrounds = (worldId: string): readonly Playground[] => getForWorld(byId, worldId);
