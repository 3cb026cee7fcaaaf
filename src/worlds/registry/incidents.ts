import type { Deck } from '#engine/curriculum/incident.ts';
import { deck as leaderElection } from '../leader-election/teaching/incidents.ts';
import { deck as distribution } from '../load-balancing/teaching/incidents.ts';
import { deck as replicatedQueue } from '../raft/teaching/incidents.ts';
import { deck as sharedState } from '../shared-state/teaching/incidents.ts';
import { deck as streams } from '../streams/teaching/incidents.ts';
import { deck as webApp } from '../web-app/teaching/incidents.ts';
import { deck as workQueue } from '../work-queue/teaching/incidents.ts';
import type { ByWorld } from './ids.ts';

/** The incidents of *On call*, for its worker. The page has `incidentIndex`. */
export const decks: ByWorld<Deck> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};
