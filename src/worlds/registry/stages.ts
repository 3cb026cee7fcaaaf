import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import { stage as leaderElection } from '../leader-election/picture/stage.ts';
import { stage as distribution } from '../load-balancing/picture/stage.ts';
import { stage as replicatedQueue } from '../raft/picture/stage.ts';
import { stage as sharedState } from '../shared-state/picture/stage.ts';
import { stage as streams } from '../streams/picture/stage.ts';
import { stage as webApp } from '../web-app/picture/stage.ts';
import { stage as workQueue } from '../work-queue/picture/stage.ts';
import type { ByWorld } from './ids.ts';

/** Every world's picture, for the thumbnails that are drawn at build time. The page uses `loaders.ts`. */
export const stages: ByWorld<SceneDescription> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};
