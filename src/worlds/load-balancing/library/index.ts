import { aws2015 } from './aws2015.ts';
import { beTheDispatcher } from './beTheDispatcher.ts';
import { breaker } from './breaker.ts';
import { brokenWorker } from './brokenWorker.ts';
import { busyOrDead } from './busyOrDead.ts';
import { clientTimeout } from './clientTimeout.ts';
import { cloudScenarios } from './cloud.ts';
import { deadWorker } from './deadWorker.ts';
import { errorsAtDeploy } from './errorsAtDeploy.ts';
import { everyFourthAVideo, videoRhythm } from './everyFourthAVideo.ts';
import { fullHouse } from './fullHouse.ts';
import { gmail2009 } from './gmail2009.ts';
import { moreThanTheyCanDo } from './moreThanTheyCanDo.ts';
import { oneDieOrTwo } from './oneDieOrTwo.ts';
import { oneQueueOrFour } from './oneQueueOrFour.ts';
import { oneSlowWorker } from './oneSlowWorker.ts';
import { pendingPod } from './pendingPod.ts';
import { playgroundPresets } from './playgrounds.ts';
import { hungWorker, livenessKillsBusy, noReadyWorker } from './probes.ts';
import { scaleIn } from './scaleIn.ts';
import { shortRush } from './shortRush.ts';
import { slowSpell } from './slowSpell.ts';
import { stickyConnections } from './stickyConnections.ts';
import { endTheStorm, stormFixes } from './stormFixes.ts';
import { tuneChecks } from './tuneChecks.ts';

/** The distribution presets, in the order of Workshop 2. */
export const library = [
  beTheDispatcher,
  oneSlowWorker,
  everyFourthAVideo,
  pendingPod,
  brokenWorker,
  moreThanTheyCanDo,
  oneQueueOrFour,
  oneDieOrTwo,
  fullHouse,
  clientTimeout,
  slowSpell,
  stormFixes,
  breaker,
  deadWorker,
  hungWorker,
  busyOrDead,
  livenessKillsBusy,
  noReadyWorker,
  shortRush,
  stickyConnections,
  errorsAtDeploy,
  scaleIn,
  aws2015,
  gmail2009,
  videoRhythm,
  tuneChecks,
  endTheStorm,
  ...cloudScenarios,
  ...playgroundPresets,
] as const;

export type DistributionPresetId = (typeof library)[number]['preset'];
