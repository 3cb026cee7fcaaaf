import { autoscalerCeiling, autoscalerFlapping, autoscalerTargetTooHigh, autoscalingLag } from './autoscaling.ts';
import { deadBackend, failingBackend, lostAnswers, passingErrors, slowBackend } from './badWorkers.ts';
import { limitTooLow, noSpareCapacity, overload } from './capacity.ts';
import { clientTimeoutTooShort, retryDuplicates, retryStorm } from './clients.ts';
import {
  hastyBreaker,
  hungWorker,
  livenessKillsBusy,
  noReadyWorker,
  probeCascade,
  slowReadmission,
} from './ejections.ts';
import { ackBeforeStore, balancerUnreachable, noWorkers } from './infrastructure.ts';
import { pendingPod, stickyConnections } from './placement.ts';
import { deregistrationRace, killedMidRequest, scaleInKillsBusy, staleDns } from './plannedStops.ts';
import { burst, queueing, unevenLoad } from './queueing.ts';
import { coldStart, slowStartKilled } from './starts.ts';
import type { DistributionFailure } from './types.ts';

/** Among the failures that fit a run, the earlier one is tried first. General ones come after all specific ones. */
export const failures: readonly DistributionFailure[] = [
  coldStart,
  slowStartKilled,
  scaleInKillsBusy,
  staleDns,
  deregistrationRace,
  killedMidRequest,
  failingBackend,
  passingErrors,
  livenessKillsBusy,
  noReadyWorker,
  hungWorker,
  pendingPod,
  stickyConnections,
  clientTimeoutTooShort,
  probeCascade,
  hastyBreaker,
  slowReadmission,
  retryStorm,
  retryDuplicates,
  deadBackend,
  noWorkers,
  ackBeforeStore,
  slowBackend,
  limitTooLow,
  noSpareCapacity,
  balancerUnreachable,
  lostAnswers,
  autoscalerCeiling,
  autoscalerTargetTooHigh,
  autoscalerFlapping,
  autoscalingLag,
  overload,
  unevenLoad,
  burst,
  queueing,
];
