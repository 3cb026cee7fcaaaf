import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { agree, getAddresses } from '#engine/narration/captionContext.ts';
import {
  type CaptionRule,
  type CaptionSentence,
  createRuleBuilder,
  Priority,
  unchanged,
} from '#engine/narration/captionRule.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getPlatform } from '../../model/services.ts';
import type { Distribution, Entry } from '../../model/types.ts';
import { findColdStarts } from '../coldStarts.ts';
import { countWaiting, type DistributionCaptionContext, getDispatcher, getWorker, listWorkers } from './queries.ts';

/* Captions about the autoscaler, and about workers that are starting. */

const rule = createRuleBuilder<Distribution>();

const isStarting = (worker: Address, run: DistributionCaptionContext): boolean =>
  run.isUp(worker) && getWorker(worker, run)?.state === 'starting';

/** The busy worker that the autoscaler would remove next, if it were not protected. */
function findSparedWorker(run: DistributionCaptionContext): Address | undefined {
  const { scaleInProtection, workers } = run.parameters;
  if (!scaleInProtection) return undefined;
  const advice = getDispatcher(run)?.advice ?? [];
  const wantsFewer = advice.length > 0 && advice.every((recommendation) => recommendation.workers < workers);
  const last = createAddress('worker', workers);
  return wantsFewer && getWorker(last, run)?.data?.working !== undefined ? last : undefined;
}

const describeScaleToZero = (run: DistributionCaptionContext): CaptionSentence => ({
  text: 'With nothing to do, the autoscaler scales to zero workers.',
  holds: run.untilNext('itemCreated', 'parameterChanged'),
  past: 'The autoscaler scaled to zero workers.',
});

/** Undefined if no job waits, as when somebody has raised the minimum. */
function describeColdStart(run: DistributionCaptionContext): CaptionSentence | undefined {
  const [job] = getDispatcher(run)?.waiting ?? [];
  if (job === undefined) return undefined;
  return {
    text: `Job ${job.id} found no worker running. It waits for a cold start.`,
    holds: run.untilNext('jobDispatched', 'crashed'),
    past: `Job ${job.id} found no worker running.`,
  };
}

/** What was special about a start, to follow "is ready". */
function describeStart(ready: Entry<'workerReady'>, run: DistributionCaptionContext): string {
  const coldStart = findColdStarts(run).at(-1);
  if (coldStart?.ready === ready)
    return `, after a cold start of ${formatMs(getEntryMs(ready) - getEntryMs(coldStart.scaleOut))}`;
  const { checksDuringStart, healthCheckMs, healthGraceMs } = run.parameters;
  const launch = run.last(['started', 'restarted'], ({ address }) => address === ready.address) ?? ready;
  const wasSpared = checksDuringStart && healthCheckMs > 0 && getEntryMs(ready) - getEntryMs(launch) < healthGraceMs;
  // The grace period may have been set during the start.
  const failedCheck = run.last('checkFailed', ({ id, data }) => id > launch.id && data.worker === ready.address);
  return wasSpared && failedCheck === undefined ? ', before any health check counted' : '';
}

export const scalingRules: readonly CaptionRule[] = [
  rule({
    id: 'scaled',
    on: ['scaled'],
    maxCount: 3,
    priority: () => Priority.Key,
    format({ data: { from, to } }, run) {
      if (to === from) return undefined;
      if (to === 0) return describeScaleToZero(run);
      const coldStart = from === 0 ? describeColdStart(run) : undefined;
      if (coldStart !== undefined) return coldStart;
      const workers = formatCounted(Math.abs(to - from), 'worker');
      const text = `The autoscaler ${to > from ? 'adds' : 'removes'} ${workers}.`;
      const past = `The autoscaler ${to > from ? 'added' : 'removed'} ${workers}.`;
      const isLatest = run.untilNext('scaled');
      const getJob = (worker: Address) => getWorker(worker, run)?.data?.working?.id;
      // A busy worker is at risk only if its grace period has a limit.
      const busy = getProcesses(run.view, 'worker').find(
        ({ address, termination }) => termination?.reason === 'scaleIn' && getJob(address) !== undefined,
      )?.address;
      if (to > from || busy === undefined) return { text, holds: isLatest, past };
      const isSameJob = unchanged(() => getJob(busy));
      return {
        text: `${text} ${run.subject(busy)} has to go, in the middle of job ${getJob(busy)}.`,
        holds: () => isLatest() && isSameJob(),
        past,
      };
    },
  }),
  rule({
    id: 'workerReady',
    on: ['workerReady'],
    maxCount: 1,
    priority: () => Priority.Key,
    format(entry, run, batch) {
      const ready = getAddresses(batch);
      const hasBacklog = () =>
        listWorkers(run).some((worker) => !ready.includes(worker) && countWaiting(worker, run) >= 2);
      const isSameBacklog = unchanged(hasBacklog);
      return {
        text: `${run.subject(ready)} ${agree(ready, 'is', 'are')} ready${describeStart(entry, run)}.${hasBacklog() ? ' But older jobs still wait for the other workers.' : ''}`,
        holds: () => ready.every(run.isUp) && isSameBacklog(),
        past: `${run.subject(ready)} became ready.`,
      };
    },
  }),
  rule({
    id: 'workerSpared',
    on: ['timerFired'],
    maxCount: 1,
    priority: (_, run) => (findSparedWorker(run) === undefined ? undefined : Priority.Key),
    format(_, run) {
      const worker = findSparedWorker(run)!;
      return {
        text: `${run.subject(worker)} is busy, so the autoscaler can’t remove it.`,
        holds: () => findSparedWorker(run) === worker,
      };
    },
  }),
  rule({
    id: 'checkedTooEarly',
    on: ['checkFailed'],
    maxCount: 1,
    priority: ({ data }, run) =>
      run.parameters.checksDuringStart && isStarting(data.worker, run) ? Priority.High : undefined,
    format: ({ data: { worker } }, run) => ({
      text: `${run.subject(worker)} is still starting, and has already failed a health check.`,
      holds: () => isStarting(worker, run),
    }),
  }),
  rule({
    id: 'startKilled',
    on: ['workerReplaced'],
    priority: ({ data }) => (data.wasStarting ? Priority.Key : undefined),
    format({ id, data: { worker } }, run) {
      const { participle } = getPlatform(run.parameters).replace;
      const earlier = run.last('workerReplaced', (other) => other.id < id && other.data.worker === worker);
      const what = earlier?.data.wasStarting
        ? `was ${participle} again`
        : `failed its health checks, and was ${participle}`;
      return { text: `${run.subject(worker)} ${what} before it could take a job.` };
    },
  }),
];
