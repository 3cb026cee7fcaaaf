import { greatest } from 'd3-array';
import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf, sumBy } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { HEADROOM, HOUR_MS, MINUTE_MS, roundUp, SECOND_MS } from '#engine/failures/formulas.ts';
import { findSignal } from '#engine/narration/plannedStops.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { findRecovery } from '#engine/narration/timelineQueries.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import { isFromPlannedStop } from '../../model/protocol/facts.ts';
import { getPlatform } from '../../model/services.ts';
import type { Entry } from '../../model/types.ts';
import { getLongestWorkMs, getWorkMsByJob } from './load.ts';
import { procedures } from './procedures.ts';
import type { DistributionEvidence, DistributionFailure } from './types.ts';

/*
 * Jobs that fail in a deploy or a scale-in. A worker that is told to stop keeps accepting jobs during its preStop hook,
 * and then drains: it finishes the jobs that it holds. It is killed when the grace period, which covers both, ends.
 * The load balancer only learns of the stop after the routing delay.
 */

/** The routing delay varies in a real system, so the hook is at least this many times as long. */
const PRE_STOP_MARGIN = 1.2;
/** The longest `stopTimeout` on Fargate. */
const MAX_FARGATE_GRACE_MS = 2 * MINUTE_MS;
/** If each worker may drain for longer than this, a deploy takes all day. */
const MAX_DRAIN_MS = HOUR_MS;

const getNeededGraceMs = (preStopMs: number, drainMs: number): number =>
  roundUp(preStopMs + Math.max(SECOND_MS, HEADROOM * drainMs));

/** Each kill that failed a job, with the work that the worker held. */
function findKills(run: DistributionEvidence) {
  const workMsByJob = getWorkMsByJob(run);
  const kills = run.all('crashed', ({ data }) => data.stop === 'killed' && !data.isUnhealthy);
  return kills.flatMap((kill) => {
    const { address, id } = kill;
    const signal = findSignal(kill, run);
    const recoveryId = findRecovery(run.timeline, kill)?.id ?? Infinity;
    const failed = run.all('connectionFailed', (entry) => {
      return entry.data.worker === address && entry.id > id && entry.id < recoveryId;
    });
    if (signal === undefined || failed.length === 0) return [];
    const gracePeriod = { target: address, fromMs: getEntryMs(signal), toMs: getEntryMs(kill) };
    // No grace period is long enough for a worker that hangs.
    if (run.findFault('pause', { ...gracePeriod, fromMs: gracePeriod.toMs })) return [];
    const heldJobs = failed.filter(({ data }) => data.reason === 'killed');
    const slowdown = run.findFault('slow', gracePeriod)?.command.factor ?? 1;
    const heldWorkMs = slowdown * sumBy(heldJobs, ({ data }) => workMsByJob.get(data.itemId) ?? 0);
    const parameters = run.getParametersAt(gracePeriod.fromMs);
    // The jobs that it finished after its hook belong to the drain too.
    const drainedMs = heldJobs.length > 1 ? Math.max(0, parameters.gracePeriodMs - parameters.preStopMs) : 0;
    const drainMs = heldWorkMs + drainedMs;
    const victims = { jobIds: failed.map(({ data }) => data.itemId), address };
    return { kill, signal, parameters, victims, heldCount: heldJobs.length, heldWorkMs, drainMs };
  });
}

const findSignalBefore = (failure: Entry<'connectionFailed'>, run: DistributionEvidence) =>
  run.last('terminated', ({ address, id }) => address === failure.data.worker && id < failure.id);

/**
 * The jobs that were still routed to a worker after it had stopped accepting them, and the settings that prevent that.
 * `getServingMs` returns how long a worker accepts jobs after it is told to stop.
 */
function findRoutingRace(
  run: DistributionEvidence,
  getServingMs: (parameters: DistributionEvidence['parameters']) => number,
) {
  const failed = run.all('connectionFailed', (entry) => {
    const signal = findSignalBefore(entry, run);
    const parameters = run.getParametersAt(getEntryMs(signal ?? entry));
    const stopsTooSoon = getServingMs(parameters) < parameters.routingDelayMs;
    return entry.data.reason !== 'killed' && isFromPlannedStop(entry.data) && stopsTooSoon;
  });
  const [first] = failed;
  if (first === undefined) return undefined;
  const signal = findSignalBefore(first, run);
  const { routingDelayMs, preStopMs, gracePeriodMs } = run.getParametersAt(getEntryMs(signal ?? first));
  const longestDelayMs = maxOf(run.periods.map((period) => period.routingDelayMs));
  const hookMs = roundUp(Math.max(SECOND_MS, PRE_STOP_MARGIN * longestDelayMs));
  const drainMs = maxOf([getLongestWorkMs(run), ...findKills(run).map((kill) => kill.drainMs)]);
  const neededGraceMs = Math.min(getNeededGraceMs(hookMs, drainMs), hookMs + MAX_DRAIN_MS);
  const graceMs = Math.max(gracePeriodMs, neededGraceMs);
  const changes = { preStopMs: hookMs, ...(gracePeriodMs > 0 && { gracePeriodMs: graceMs }) };
  return { first, count: failed.length, routingDelayMs, preStopMs, gracePeriodMs, changes };
}

type RoutingRace = NonNullable<ReturnType<typeof findRoutingRace>>;

function describeHook({ preStopMs, routingDelayMs, gracePeriodMs }: RoutingRace): string {
  if (preStopMs === 0) return 'there is no preStop hook';
  if (preStopMs < routingDelayMs) return `the preStop hook lasts only ${formatExactMs(preStopMs)}`;
  return `the grace period ends the preStop hook after ${formatExactMs(gracePeriodMs)}`;
}

/** `delay` says why the load balancer is late, and follows its name. */
function describeRoutingRace(race: RoutingRace, delay: string): string {
  const { first, count } = race;
  return `The load balancer ${delay}, and ${describeHook(race)}. So it sent ${formatCounted(count, 'job')} to a worker that no longer accepted any, ${count > 1 ? 'first ' : ''}${timeLink(first)}.`;
}

const explainRace = (reason: string): string =>
  `A worker that was shutting down had stopped taking jobs, but the load balancer ${reason}. So it still sent jobs there, and they failed.`;

export const deregistrationRace: DistributionFailure = {
  id: 'deregistration-race',
  harms: ['stopErrors', 'failures'],
  detect(run) {
    const race = findRoutingRace(run, ({ preStopMs }) => preStopMs);
    if (race === undefined) return undefined;
    return {
      cause: describeRoutingRace(race, `learns of a stop ${formatExactMs(race.routingDelayMs)} late`),
      explanation: explainRace('only hears of that after a delay'),
      fixes: [{ id: 'prestop-wait', changes: race.changes }],
    };
  },
};

export const staleDns: DistributionFailure = {
  id: 'stale-dns',
  harms: ['stopErrors', 'failures'],
  detect(run) {
    if (getPlatform(run.parameters).routing !== 'dns') return undefined;
    const race = findRoutingRace(run, ({ preStopMs, gracePeriodMs }) => Math.min(preStopMs, gracePeriodMs || Infinity));
    if (race === undefined) return undefined;
    return {
      cause: describeRoutingRace(race, `caches an address for the DNS TTL of ${formatExactMs(race.routingDelayMs)}`),
      explanation: explainRace('remembers a worker’s address for a while'),
      fixes: [{ id: 'outlast-ttl', changes: race.changes }],
    };
  },
};

/** Whether the autoscaler sent this signal. Protection doesn't stop a deploy, or somebody who sets the number of workers. */
function isByAutoscaler(signal: Entry<'terminated'>, run: DistributionEvidence): boolean {
  const step = run.last('scaled', ({ id }) => id < signal.id);
  return (
    signal.data.reason === 'scaleIn' &&
    step?.atMicros === signal.atMicros &&
    step.data.to < getWorkerNumber(signal.address)
  );
}

export const scaleInKillsBusy: DistributionFailure = {
  id: 'scale-in-kills-busy',
  harms: ['stopErrors', 'failures'],
  detect(run) {
    // A pod has no scale-in protection. Its fix is a longer grace period, which `killedMidRequest` offers.
    if (getPlatform(run.parameters).followsKubernetes) return undefined;
    const kills = findKills(run).filter(
      ({ signal, heldCount, parameters }) =>
        heldCount > 0 && !parameters.scaleInProtection && isByAutoscaler(signal, run),
    );
    const busy = run.selectCase(kills, ({ victims }) => victims);
    if (busy === undefined) return undefined;
    const { signal, heldCount, heldWorkMs, parameters } = busy;
    return {
      cause: `The autoscaler removed ${run.name(signal.address)} ${timeLink(signal)}, because it goes by the load alone. The worker got ${formatExactMs(parameters.gracePeriodMs)} to stop, but its ${heldCount === 1 ? 'job takes' : 'jobs take'} ${formatMs(heldWorkMs)}.`,
      explanation:
        'Spare workers are removed automatically, without a look at which of them are busy. One was shut down before it could finish, so its work failed.',
      fixes: [{ id: 'scale-in-protection', changes: { scaleInProtection: true } }],
      advice: formatProcedure(procedures['durable-queue']),
    };
  },
};

export const killedMidRequest: DistributionFailure = {
  id: 'killed-mid-request',
  harms: ['stopErrors', 'failures'],
  detect(run) {
    const kills = findKills(run);
    const explained = run.selectCase(kills, ({ victims }) => victims);
    if (explained === undefined) return undefined;
    const { kill, parameters, heldCount, heldWorkMs } = explained;
    // The grace period has to be long enough for every worker.
    const slowestToDrain = greatest(kills, ({ drainMs }) => drainMs)!;
    const { gracePeriodMs, preStopMs, linkMs } = parameters;
    const oneJobMs = getLongestWorkMs(run) + linkMs;
    const allJobsGraceMs = getNeededGraceMs(preStopMs, Math.max(slowestToDrain.drainMs, oneJobMs));
    const oneJobGraceMs = Math.max(gracePeriodMs, getNeededGraceMs(preStopMs, oneJobMs));
    // With a shared queue, a worker holds only one job. Offer that if draining its own queue takes too long.
    const hasLongQueue = slowestToDrain.heldCount > 1 && allJobsGraceMs > Math.max(MAX_FARGATE_GRACE_MS, oneJobGraceMs);
    const isTooLong = (graceMs: number) => graceMs - preStopMs > MAX_DRAIN_MS;
    const hookShare = preStopMs >= gracePeriodMs ? 'all' : formatExactMs(preStopMs);
    const sentences = [
      `${run.capitalisedName(kill.address)} was killed ${timeLink(kill)}, when its grace period of ${formatExactMs(gracePeriodMs)} ended.`,
      preStopMs > 0 && `The preStop hook had used ${hookShare} of that.`,
      heldCount > 0
        ? `The worker still had ${formatCounted(heldCount, 'job')} that ${heldCount === 1 ? 'takes' : 'take'} ${formatMs(heldWorkMs)}.`
        : 'The load balancer was still sending it jobs.',
    ];
    return {
      cause: sentences.filter(Boolean).join(' '),
      explanation: `A worker that is being shut down gets only a limited time, and is then killed. ${heldCount > 0 ? 'This one hadn’t finished by then, so its remaining work failed' : 'The load balancer was still sending jobs there, so they failed'}.`,
      fixes: [
        hasLongQueue &&
          !isTooLong(oneJobGraceMs) && {
            id: 'drain-one-job',
            changes: { dispatchPolicy: 'sharedQueue', gracePeriodMs: oneJobGraceMs },
          },
        !isTooLong(allJobsGraceMs) && { id: 'longer-grace-period', changes: { gracePeriodMs: allJobsGraceMs } },
      ],
      advice: isTooLong(allJobsGraceMs)
        ? `A deploy can’t wait that long. ${formatProcedure(procedures['durable-queue'])}`
        : undefined,
    };
  },
};
