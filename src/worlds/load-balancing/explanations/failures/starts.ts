import { greatest } from 'd3-array';
import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { maxOf } from '#common/utils/math.ts';
import { HOUR_MS, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getPlatform } from '../../model/services.ts';
import { findColdStarts } from '../coldStarts.ts';
import { WAIT_END_KINDS } from '../harms.ts';
import { explainCongestion } from './explain.ts';
import { addWorkers } from './fixes.ts';
import { getPeakLoad, getTravelMs } from './load.ts';
import { CONGESTION_HARMS, type DistributionEvidence, type DistributionFailure } from './types.ts';

/* A new worker needs time to start: jobs wait for it, or health checks don't. */

type Period = { readonly fromMs: number; readonly toMs: number };

const overlaps = (a: Period, b: Period): boolean => a.fromMs <= b.toMs && b.fromMs <= a.toMs;

/** When the jobs that make up a harm waited. A start that overlaps none of these periods didn't cause it. */
function findHarmfulWaits(run: DistributionEvidence, harmId: string): readonly Period[] {
  const ends = WAIT_END_KINDS.flatMap((kind) => run.all(kind));
  const firstEndMs = new Map(ends.toSorted((a, b) => b.id - a.id).map((end) => [end.data.itemId, getEntryMs(end)]));
  const waits = run.all('itemCreated').map((created) => {
    const jobId = created.data.itemId;
    return { jobId, fromMs: getEntryMs(created), toMs: firstEndMs.get(jobId) ?? run.endMs };
  });
  if (harmId === 'openJobs') return waits.filter(({ jobId }) => !firstEndMs.has(jobId));
  if (harmId === 'gaveUp' || harmId === 'refused') {
    const failed = new Set(run.all(harmId === 'gaveUp' ? 'clientGaveUp' : 'jobRefused').map(({ data }) => data.itemId));
    return waits.filter(({ jobId }) => failed.has(jobId));
  }
  const longest = greatest(waits, ({ fromMs, toMs }) => toMs - fromMs);
  return longest === undefined ? [] : [longest];
}

export const coldStart: DistributionFailure = {
  id: 'cold-start',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const starts = findColdStarts(run).map(({ scaleOut }) => {
      const fromMs = getEntryMs(scaleOut);
      const parameters = run.getParametersAt(fromMs);
      return { scaleOut, parameters, fromMs, toMs: fromMs + parameters.workerStartMs };
    });
    if (starts.length === 0) return undefined;
    const waits = findHarmfulWaits(run, harmId);
    const blamed = starts.find(
      (start) => start.parameters.minWorkers === 0 && waits.some((wait) => overlaps(wait, start)),
    );
    if (blamed === undefined) return undefined;
    const { workerStartMs, scaleEveryMs } = blamed.parameters;
    const delay =
      workerStartMs >= scaleEveryMs
        ? `A new one takes ${formatExactMs(workerStartMs)} to start.`
        : `The autoscaler looks for waiting jobs only every ${formatExactMs(scaleEveryMs)}.`;
    return {
      cause: `The minimum is 0 workers, so none was running ${timeLink(blamed.scaleOut)}. ${delay}`,
      explanation: `To save money, no worker runs while there is nothing to do. When jobs arrived, a worker first had to be started. ${explainCongestion(harmId)}`,
      fixes: [
        { id: 'minimum-instance', changes: { minWorkers: 1, workers: Math.max(1, run.parameters.workers) } },
        // One warm worker is not enough for a burst.
        getPeakLoad(run) >= 1 && addWorkers(run),
      ],
      expectedDelayMs: scaleEveryMs + workerStartMs + getTravelMs(blamed.parameters),
      overAtMs: starts.at(-1)!.toMs,
    };
  },
};

/** Each start that health checks ended too early. Its period lasts until that worker is ready. */
function findKilledStarts(run: DistributionEvidence) {
  const kills = run.all('workerReplaced', ({ data }) => data.wasStarting === true);
  return kills.flatMap((kill) => {
    const { worker } = kill.data;
    const launch = run.last(['started', 'restarted'], ({ address, id }) => address === worker && id < kill.id);
    if (launch === undefined) return [];
    const fromMs = getEntryMs(kill);
    const allowedMs = fromMs - getEntryMs(launch);
    const { workerStartMs, linkMs } = run.getParametersAt(getEntryMs(launch));
    // A worker that had enough time was crashed, paused or cut off, so the checks were right.
    if (allowedMs > workerStartMs + linkMs) return [];
    const ready = run.first('workerReady', ({ address, id }) => address === worker && id > kill.id);
    return { kill, allowedMs, workerStartMs, fromMs, toMs: ready === undefined ? run.endMs : getEntryMs(ready) };
  });
}

export const slowStartKilled: DistributionFailure = {
  id: 'slow-start-killed',
  harms: ['startsKilled', 'restarts', ...CONGESTION_HARMS],
  detect(run, harmId) {
    const starts = findKilledStarts(run);
    if (starts.length === 0) return undefined;
    const isAboutKills = harmId === 'startsKilled' || harmId === 'restarts';
    const waits = findHarmfulWaits(run, harmId);
    const harmful = starts.filter((start) => isAboutKills || waits.some((wait) => overlaps(wait, start)));
    const blamed = run.selectCase(harmful, ({ kill }) => ({ address: kill.data.worker }));
    if (blamed === undefined) return undefined;
    const { kill, allowedMs, workerStartMs } = blamed;
    const { participle } = getPlatform(run.parameters).replace;
    return {
      cause: `A worker takes ${formatExactMs(workerStartMs)} to start, but the checks gave up after ${formatMs(allowedMs)}. So ${run.name(kill.data.worker)} was ${participle} ${timeLink(kill)}, and had to start again.`,
      explanation: `A worker can’t answer pings while it’s still starting. It was taken for dead before it was ready, and had to start all over again.${isAboutKills ? '' : ` ${explainCongestion(harmId)}`}`,
      fixes: [{ id: 'health-grace', changes: { healthGraceMs: Math.min(timeoutFor(workerStartMs), HOUR_MS) } }],
      overAtMs: maxOf(starts.map(({ toMs }) => toMs)),
    };
  },
};
