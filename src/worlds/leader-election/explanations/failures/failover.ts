import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import { blocks } from '#engine/failures/faults.ts';
import { roundDown, roundUp, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Params } from '../../model/parameters.ts';
import { hasLockService, LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import { getMaxSilenceMs } from '../../model/protocol/detector.ts';
import { getLeaseTiming, getMaxRetryMs, getRoundTripMs } from '../../model/protocol/timing.ts';
import { at, findLockServiceFault, findOutage, findStop, getCandidates, pickIncident } from './conditions.ts';
import { formatState, TURNS } from './explain.ts';
import { GAP_HARMS, type Gap, getGaps, getTotalMs } from './gaps.ts';
import { describeDetector, HEARTBEATS_PER_TIMEOUT, USUAL_PHI_THRESHOLD } from './heartbeats.ts';
import { getLeaseNoun } from './leases.ts';
import { FENCING } from './standardFixes.ts';
import type {
  LeaderElectionEvidence as Evidence,
  LeaderElectionDetection,
  LeaderElectionFailure,
  LeaderElectionFix,
} from './types.ts';

/* What it costs to replace a leader that is really gone. */

/** The shortest timers that a fix sets: client-go's defaults, and Consul's shortest session. */
const SHORTEST = {
  leaseDurationMs: 15 * SECOND_MS,
  renewDeadlineMs: 10 * SECOND_MS,
  retryPeriodMs: 2 * SECOND_MS,
  sessionTimeoutMs: 10 * SECOND_MS,
  lockDelayMs: 5 * SECOND_MS,
  heartbeatIntervalMs: SECOND_MS,
  answerTimeoutMs: SECOND_MS,
} as const;
/** `SHORTEST` suits round trips up to this long. On a slower network, the timers grow in proportion. */
const USUAL_ROUND_TRIP_MS = 400;
/** Consul's. */
const USUAL_GRACE_FACTOR = 2;
/** client-go's. */
const USUAL_JITTER_FACTOR = 1.2;

const describeRetries = (parameters: Params): string =>
  `The retry interval is ${formatExactMs(parameters.retryPeriodMs)}${parameters.retryJitterFactor > 0 ? `, and up to ${formatMs(getMaxRetryMs(parameters))} with jitter` : ''}.`;

/** The timers for which a standby waits before it replaces a silent leader. */
export function describeWait(parameters: Params): string {
  const { strategy, leaseDurationMs, sessionTimeoutMs, sessionGraceFactor, lockDelayMs, answerTimeoutMs } = parameters;
  if (strategy === 'lease') return `A standby waits until the lease of ${formatExactMs(leaseDurationMs)} has expired.`;
  if (!hasLockService(strategy)) {
    const election =
      strategy === 'bully' ? `, and then for the answer timeout of ${formatExactMs(answerTimeoutMs)}` : '';
    return `A standby waits for heartbeats, which are due every ${formatExactMs(parameters.heartbeatIntervalMs)}, with ${describeDetector(parameters)}${election}.`;
  }
  const times = sessionGraceFactor === 2 ? 'twice ' : `${sessionGraceFactor} times `;
  const grace = sessionGraceFactor === 1 ? '' : times;
  const delay =
    strategy === 'lockDelay' && lockDelayMs > 0 ? `, and then for the lock delay of ${formatExactMs(lockDelayMs)}` : '';
  return `The lock service waits for ${grace}the session timeout of ${formatExactMs(sessionTimeoutMs)}${delay}.`;
}

const NORMAL_WAIT =
  'This wait is normal. It makes two leaders rare, and fencing limits the damage: storage refuses an old leader’s writes.';

export const FIND_PAUSES =
  'Find out why the leader freezes: look for garbage collection, CPU throttling and blocked threads.';

/** For a leader that was only paused. A longer wait is no fix to replay, because nobody leads during the pause either way. */
function adviseOnPauses(failovers: ReturnType<typeof getFailovers>): string | undefined {
  const pauses = failovers.filter(({ fault }) => fault.command.do === 'pause');
  if (pauses.length === 0) return undefined;
  const deposed = pauses.find(({ fault, began, ended }) => fault.hasEnded && ended?.address !== began.address);
  if (deposed === undefined) return FIND_PAUSES;
  const { strategy } = deposed.parameters;
  const lease = strategy === 'lease' ? 'lease' : 'session timeout';
  const timer = hasLockService(strategy) ? lease : 'failure timeout';
  return `${FIND_PAUSES} With a longer ${timer}, it could keep the lead, but work would still wait for it.`;
}

const isPolling = ({ strategy }: Params): boolean => strategy === 'lease' || strategy === 'lockDelay';

/** The longest failover that the timers account for. After a release, nothing has to expire. */
export function getFailoverMs(parameters: Params, isReleased = false): number {
  const { strategy, heartbeatIntervalMs, answerTimeoutMs, coordinators, lockDelayMs } = parameters;
  const roundTripMs = getRoundTripMs(parameters.lockServiceDiskSyncMs, parameters);
  if (!hasLockService(strategy)) {
    const electionMs = strategy === 'bully' ? answerTimeoutMs : ((coordinators - 2) * heartbeatIntervalMs) / 2;
    return getMaxSilenceMs(parameters, heartbeatIntervalMs) + electionMs + roundTripMs;
  }
  const expiryMs = getLeaseTiming(parameters).durationMs + (strategy === 'lockDelay' ? lockDelayMs : 0);
  return (isReleased ? 0 : expiryMs) + 2 * (roundTripMs + (isPolling(parameters) ? getMaxRetryMs(parameters) : 0));
}

function getShortestTimers(parameters: Params, isReleased: boolean): Partial<Record<keyof Params, number>> {
  const scale = Math.max(1, getRoundTripMs(parameters.lockServiceDiskSyncMs, parameters) / USUAL_ROUND_TRIP_MS);
  const shortest = (...names: (keyof typeof SHORTEST)[]) =>
    Object.fromEntries(names.map((name) => [name, roundDown(scale * SHORTEST[name])]));
  const polling = isPolling(parameters) ? { ...shortest('retryPeriodMs'), retryJitterFactor: USUAL_JITTER_FACTOR } : {};
  if (isReleased) return polling;
  const session = { ...shortest('sessionTimeoutMs'), sessionGraceFactor: USUAL_GRACE_FACTOR };
  if (parameters.strategy === 'lease') return { ...shortest('leaseDurationMs', 'renewDeadlineMs'), ...polling };
  if (parameters.strategy === 'session') return session;
  if (parameters.strategy === 'lockDelay') return { ...session, ...shortest('lockDelayMs'), ...polling };
  const heartbeatIntervalMs = roundDown(scale * SHORTEST.heartbeatIntervalMs);
  const failureTimeoutMs = roundUp(HEARTBEATS_PER_TIMEOUT * heartbeatIntervalMs + parameters.linkMs);
  return {
    heartbeatIntervalMs,
    ...(parameters.detector === 'fixed' ? { failureTimeoutMs } : { phiThreshold: USUAL_PHI_THRESHOLD }),
    ...(parameters.strategy === 'bully' && shortest('answerTimeoutMs')),
  };
}

/** Shorter timers depose a live leader more often, so they come with fencing. */
function shortenTimers(parameters: Params, isReleased: boolean): LeaderElectionFix | false {
  const shorter = Object.entries(getShortestTimers(parameters, isReleased)).filter(
    ([name, value]) => value < Number(parameters[name as keyof Params]),
  );
  const changes = { ...Object.fromEntries(shorter), ...(!isReleased && FENCING) };
  return shorter.length > 0 && { id: 'shorter-timers', changes, measuredBy: 'leaderlessMs' };
}

const isShutdown = ({ began }: Gap): boolean => began?.kind === 'leadershipEnded' && began.data.because === 'released';

/**
 * A cut-off leader that doesn't step down leaves no gap, but can't work either. That lasts until its lease has expired,
 * and a standby has taken over.
 */
function detectCutOffLeader(run: Evidence): LeaderElectionDetection | undefined {
  if (!hasLockService(run.parameters.strategy)) return undefined;
  const fault = run.findFaults('partition').find((partition) => {
    const { fromMs } = partition;
    const leader = run.last('leadershipBegan', (entry) => getEntryMs(entry) <= fromMs)?.address;
    const isCutOff = leader !== undefined && [LOCK_SERVICE, STORAGE].every((to) => blocks(partition, leader, to));
    return isCutOff && findOutage(run, fromMs) === undefined;
  });
  if (fault === undefined) return undefined;
  const parameters = run.getParametersAt(fault.fromMs);
  return {
    cause: `After ${fault.text}, the leader could reach neither the lock service nor storage. ${describeWait(parameters)}`,
    explanation:
      'A cut-off leader can’t assign jobs, but the other coordinators can’t tell it from a slow one. So they have to wait until its turn has run out, and no job is assigned meanwhile.',
    fault,
    fixes: [shortenTimers(parameters, false)],
    advice: NORMAL_WAIT,
    expectedDelayMs: getFailoverMs(parameters),
  };
}

/** The gaps that began with the loss of the leader alone, while a standby was there to take over. */
function getFailovers(run: Evidence) {
  return getGaps(run).flatMap((gap) => {
    const { began, fromMs } = gap;
    if (began === undefined || findOutage(run, fromMs)) return [];
    if (getCandidates(run, fromMs).every((candidate) => candidate === began.address)) return [];
    const parameters = run.getParametersAt(fromMs);
    const hasLease = hasLockService(parameters.strategy);
    const silence = { fromMs: fromMs - getLeaseTiming(parameters).deadlineMs, toMs: fromMs };
    const fault =
      findStop(run, began.address, at(fromMs)) ??
      (hasLease ? findLockServiceFault(run, began.address, silence) : undefined);
    if (fault === undefined) return [];
    const release = run.first('leaseReleased', ({ id, data }) => id > began.id && data.holder === began.address);
    const isReleased = isShutdown(gap) && release !== undefined && release.id < (gap.ended?.id ?? Infinity);
    return { ...gap, began, parameters, fault, isReleased, hasLease };
  });
}

export const leaseNotReleased: LeaderElectionFailure = {
  id: 'lease-not-released',
  harms: ['leaderlessMs'],
  detect(run) {
    const shutdowns = getFailovers(run).filter(
      (gap) => gap.hasLease && isShutdown(gap) && !gap.parameters.releasesOnStop,
    );
    const shutdown = pickIncident(run, shutdowns);
    if (shutdown === undefined) return undefined;
    const { fault, parameters } = shutdown;
    return {
      cause: `Release on shutdown is off, so after ${fault.text}, its ${getLeaseNoun(parameters)} stayed in place. ${describeWait(parameters)}`,
      explanation:
        'The leader shut down without telling the lock service, so its turn kept running. No other coordinator may lead until that turn is over, so nobody assigned jobs.',
      fault,
      fixes: [{ id: 'release-on-stop', changes: { releasesOnStop: true } }],
      expectedDelayMs: Math.min(getTotalMs(shutdowns), shutdowns.length * getFailoverMs(parameters)),
    };
  },
};

export const herdEffect: LeaderElectionFailure = {
  id: 'herd-effect',
  harms: ['watchesFired'],
  detect(run) {
    const watches = run.all('watchFired');
    const first = watches.find(({ atMicros }, index) => watches[index + 1]?.atMicros === atMicros);
    if (first === undefined || run.setting('watchesPredecessorOnly', first.id)) return undefined;
    const woken = watches.filter(({ atMicros }) => atMicros === first.atMicros).length;
    return {
      cause: `All standbys watch the leader instead of their predecessor. When the leader went ${timeLink(first)}, ${woken} of them were notified, and only one could lead.`,
      explanation:
        'Every waiting coordinator asks to be told when the leader goes. So they were all woken together, although only one of them can take over.',
      fixes: [{ id: 'watch-predecessor', changes: { watchesPredecessorOnly: true } }],
    };
  },
};

function explainFailover({ fault, isReleased, hasLease, began }: ReturnType<typeof getFailovers>[number]): string {
  if (isReleased)
    return 'The leader gave up its turn as it shut down. Another coordinator first has to find that out and ask for the lead, and nobody assigns jobs until then.';
  const isLeaderStopped =
    ['crash', 'pause', 'stop'].includes(fault.command.do) && fault.addresses.includes(began.address);
  if (!isLeaderStopped)
    return `${TURNS} This one couldn’t get through, so it lost the lead. Nobody assigns jobs until a new turn begins.`;
  const wait = hasLease ? 'until its turn has run out' : 'a while before one of them takes over';
  return `The other coordinators can’t tell a ${formatState(fault)} leader from a slow one. So they have to wait ${wait}, and nobody assigns jobs meanwhile.`;
}

export const failoverTime: LeaderElectionFailure = {
  id: 'failover-time',
  isFailover: true,
  harms: GAP_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const failovers = getFailovers(run);
    const longestMs = Math.max(...failovers.map(({ durationMs }) => durationMs));
    const failover = pickIncident(
      run,
      failovers.filter(({ durationMs }) => 2 * durationMs >= longestMs),
    );
    if (failover === undefined) return harmId === 'leaderlessMs' ? detectCutOffLeader(run) : undefined;
    const { fault, parameters, isReleased, hasLease, began, ended, durationMs } = failover;
    const sentences = [
      `After ${fault.text}, ${ended ? 'nobody led' : 'nobody has led'} for ${formatMs(durationMs)}.`,
      isReleased
        ? `The leader had released its ${parameters.strategy === 'lease' ? 'lease' : 'lock'}.`
        : describeWait(parameters),
      isPolling(parameters) && describeRetries(parameters),
      ended?.address === began.address && `In the end, no standby took over, and ${run.name(began.address)} led again.`,
    ];
    const advice = hasLease
      ? NORMAL_WAIT
      : 'This wait is normal. A shorter one brings more false alarms, and without a lock service each of them means two leaders.';
    const pauseAdvice = adviseOnPauses(failovers);
    return {
      cause: sentences.filter(Boolean).join(' '),
      explanation: explainFailover(failover),
      fault,
      fixes: [shortenTimers(parameters, isReleased)],
      advice: isReleased
        ? 'This gap is normal: even after a release, a standby has to find out and ask for the lead.'
        : (pauseAdvice ?? advice),
      adviceWithFixes: pauseAdvice,
      expectedDelayMs: sumBy(failovers, (gap) =>
        Math.min(gap.durationMs, getFailoverMs(gap.parameters, gap.isReleased)),
      ),
    };
  },
};
