import { hasNodes } from '../parameters.ts';
import { autoscalerCeiling, autoscalerFlapping, autoscalerTargetTooHigh, autoscalingLag } from './autoscaling.ts';
import { deadBackend, failingBackend, slowBackend } from './badWorkers.ts';
import { burst, limitTooLow, noSpareCapacity, overload, queueing, unevenLoad } from './capacity.ts';
import { clientTimeoutTooShort, retryStorm } from './clients.ts';
import { hungWorker, livenessKillsBusy, noReadyWorker, probeCascade, slowReadmission } from './ejections.ts';
import { ackBeforeStore, balancerUnreachable, noWorkers } from './infrastructure.ts';
import { pendingPod, stickyConnections } from './placement.ts';
import { deregistrationRace, killedMidRequest } from './plannedStops.ts';
import type { DistributionFailure } from './types.ts';

/** For a failure that is about the queues of workers that do one job at a time. */
const withoutNodes = (failure: DistributionFailure): DistributionFailure => ({
  ...failure,
  detect: (run, harmId) => (hasNodes(run.parameters) ? undefined : failure.detect(run, harmId)),
});

/** Among the failures that fit a run, the earlier one is tried first. General ones come after all specific ones. */
export const failures: readonly DistributionFailure[] = [
  deregistrationRace,
  killedMidRequest,
  failingBackend,
  livenessKillsBusy,
  noReadyWorker,
  hungWorker,
  pendingPod,
  stickyConnections,
  clientTimeoutTooShort,
  probeCascade,
  slowReadmission,
  retryStorm,
  deadBackend,
  noWorkers,
  ackBeforeStore,
  withoutNodes(slowBackend),
  limitTooLow,
  noSpareCapacity,
  balancerUnreachable,
  autoscalerCeiling,
  autoscalerTargetTooHigh,
  autoscalerFlapping,
  autoscalingLag,
  overload,
  withoutNodes(unevenLoad),
  withoutNodes(burst),
  queueing,
];
