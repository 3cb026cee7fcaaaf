import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber } from '#common/format/format.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { clamp, maxOf } from '#common/utils/math.ts';
import { capacityFor, HEADROOM, HOUR_MS, MINUTE_MS, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import { explainCongestion } from './explain.ts';
import { addWorkers, adviseBackpressure } from './fixes.ts';
import { describeLoad, findPeak, getCapacity, getUtilisation } from './load.ts';
import { procedures } from './procedures.ts';
import { CONGESTION_HARMS, type DistributionEvidence, type DistributionFailure } from './types.ts';

/* The autoscaler provides too few workers, or provides them too late. */

/** One job in work, and on average half a job waiting. */
const USUAL_JOBS_PER_WORKER = 1.5;
/** The default stabilisation window of the Horizontal Pod Autoscaler. */
const USUAL_SCALE_IN_DELAY_MS = 5 * MINUTE_MS;

const findScaledPeak = (run: DistributionEvidence) => findPeak(run, ({ parameters }) => usesAutoscaler(parameters));

export const autoscalerCeiling: DistributionFailure = {
  id: 'autoscaler-ceiling',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findScaledPeak(run);
    if (peak === undefined || getUtilisation(peak) < 1) return undefined;
    const maximum = getCapacity(peak.parameters);
    if (!run.periods.some(({ workers }) => workers >= maximum)) return undefined;
    return {
      cause: `${describeLoad(peak)}, but the autoscaler’s maximum is ${maximum}.`,
      explanation: `Workers are added automatically as more jobs arrive, but only up to ${maximum}. That was too few to keep up. ${explainCongestion(harmId)}`,
      fixes: [{ id: 'higher-maximum', changes: { maxWorkers: capacityFor(peak.load) } }, addWorkers(run)],
      adviceWithFixes: adviseBackpressure(peak.parameters),
    };
  },
};

export const autoscalerTargetTooHigh: DistributionFailure = {
  id: 'autoscaler-target-too-high',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findScaledPeak(run);
    if (peak === undefined) return undefined;
    const { jobsPerWorker, minWorkers } = peak.parameters;
    const waitMs = (jobsPerWorker - 1) * peak.jobMs;
    const explainsWaits = HEADROOM * waitMs >= run.metric('waitingTimeP95Ms');
    if (jobsPerWorker < HEADROOM * USUAL_JOBS_PER_WORKER || peak.load < minWorkers || !explainsWaits) return undefined;
    return {
      cause: `The autoscaler aims at ${formatNumber(jobsPerWorker)} unfinished jobs for each worker. A job takes ${formatMs(peak.jobMs)}, so it adds no worker until jobs wait about ${formatMs(waitMs)}.`,
      explanation: `Workers are added automatically, but only once each of them has a long line of jobs. ${explainCongestion(harmId)}`,
      fixes: [{ id: 'lower-target', changes: { jobsPerWorker: USUAL_JOBS_PER_WORKER } }],
    };
  },
};

export const autoscalerFlapping: DistributionFailure = {
  id: 'autoscaler-flapping',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const steps = run.all('scaled');
    const isScaleIn = ({ data }: (typeof steps)[number]) => data.to < data.from;
    const reversals = steps.flatMap((step, index) => {
      const next = steps[index + 1];
      return next && isScaleIn(step) && !isScaleIn(next) ? { step, gapMs: getEntryMs(next) - getEntryMs(step) } : [];
    });
    if (reversals.length < 2) return undefined;
    const { scaleDownAfterMs, workerStartMs } = run.getParametersAt(getEntryMs(reversals[0]!.step));
    const quietMs = scaleDownAfterMs + maxOf(reversals.map(({ gapMs }) => gapMs));
    if (workerStartMs === 0 || quietMs > HOUR_MS) return undefined;
    const delay =
      scaleDownAfterMs === 0 ? 'It has no scale-in delay' : `Its scale-in delay is ${formatExactMs(scaleDownAfterMs)}`;
    return {
      cause: `The autoscaler removed workers and then had to add some again, ${formatTimes(reversals.length)}. ${delay}, and a new worker takes ${formatExactMs(workerStartMs)} to start.`,
      explanation: `Workers were removed automatically in each quiet spell. When more jobs came again, new workers first had to start. ${explainCongestion(harmId)}`,
      fixes: [
        {
          id: 'longer-scale-in-delay',
          changes: { scaleDownAfterMs: clamp(timeoutFor(quietMs), USUAL_SCALE_IN_DELAY_MS, HOUR_MS) },
        },
      ],
    };
  },
};

export const autoscalingLag: DistributionFailure = {
  id: 'autoscaling-lag',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findScaledPeak(run);
    if (peak === undefined) return undefined;
    const { scaleEveryMs, workerStartMs, minWorkers } = peak.parameters;
    const scaleOuts = run.all('scaled', (step) => getEntryMs(step) >= peak.fromMs && getEntryMs(step) <= peak.toMs);
    const fewest = Math.min(peak.parameters.workers, ...scaleOuts.map(({ data }) => data.to));
    if (peak.load < fewest) return undefined;
    const lagMs = scaleEveryMs + workerStartMs;
    return {
      cause: `${describeLoad(peak)}, but there ${fewest === 1 ? 'was' : 'were'} ${fewest === 0 ? 'none' : `only ${fewest}`} for a time. The autoscaler’s minimum is ${formatCounted(minWorkers, 'worker')}, it decides every ${formatExactMs(scaleEveryMs)}, and a new worker takes ${formatExactMs(workerStartMs)} to start.`,
      explanation: `Workers are added automatically, but it takes time to notice the need and start them. Until then, there were too few. ${explainCongestion(harmId)}`,
      fixes: [addWorkers(run)],
      adviceWithFixes: `${procedures['scale-sooner'].name}. You then need fewer idle workers.`,
      // The first workers keep the jobs that they are given until the others are ready.
      expectedDelayMs: (lagMs * peak.load) / Math.max(1, fewest) + run.longestJobMs,
    };
  },
};
