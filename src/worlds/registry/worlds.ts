import type { World } from '#engine/simulation/scenarios/types.ts';
import { world as leaderElection } from '../leader-election/world.ts';
import { world as distribution } from '../load-balancing/world.ts';
import { world as replicatedQueue } from '../raft/world.ts';
import { world as sharedState } from '../shared-state/world.ts';
import { world as streams } from '../streams/world.ts';
import { world as webApp } from '../web-app/world.ts';
import { world as workQueue } from '../work-queue/world.ts';
import { type ByWorld, findForWorld, inWorldOrder } from './ids.ts';

const byId: ByWorld<World> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};

export const worlds: readonly World[] = inWorldOrder(byId);

export const getWorld = (id: string): World | undefined => findForWorld(byId, id);
