import { makeCatalogue } from '#engine/simulation/scenarios/catalogue.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { library as leaderElection } from '../leader-election/library/index.ts';
import { library as distribution } from '../load-balancing/library/index.ts';
import { library as replicatedQueue } from '../raft/library/index.ts';
import { library as sharedState } from '../shared-state/library/index.ts';
import { library as streams } from '../streams/library/index.ts';
import { library as webApp } from '../web-app/library/index.ts';
import { library as workQueue } from '../work-queue/library/index.ts';
import { inWorldOrder } from './ids.ts';
import { worlds } from './worlds.ts';

/** All presets, grouped by world in front page order. The page loads only one world's presets at a time. */
export const library: readonly Scenario[] = inWorldOrder<readonly Scenario[]>({
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
}).flat();

/** The worlds and presets that the page and the CLI offer. */
export const catalogue = makeCatalogue(worlds, library);
