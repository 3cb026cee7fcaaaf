import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { type Fault, SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { capacityFor, HEADROOM, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { OVERDUE_SECONDS } from '../../model/metrics/index.ts';
import { hasRestartPolicy, MAX_APPS, type Params } from '../../model/parameters.ts';
import type { SharedState } from '../../model/types.ts';
import { fitsIntoTransaction } from './fixes.ts';
import {
  blame,
  describeInterruption,
  describeState,
  findOpenJobs,
  findOpenLikes,
  formatInterruption,
  getFaultWindowAt,
  STOP_FAULTS,
  STOP_KINDS,
} from './jobs.ts';
import { getCycleMs } from './transactions.ts';
import type { SharedStateEvidence, SharedStateFailure, SharedStateFix } from './types.ts';

/* Work that waits although no lock is in its way. */

/** More apps need a way of claiming that lets them work side by side, without a race. */
function addApps(apps: number, run: SharedStateEvidence): SharedStateFix | false {
  const { task, claiming } = run.parameters;
  const isFit = claiming === 'conditional' || claiming === 'skipLocked';
  const safeClaiming = fitsIntoTransaction(run) ? 'skipLocked' : 'conditional';
  return (
    task === 'claim' &&
    run.periods.some((period) => period.apps < Math.min(apps, MAX_APPS)) && {
      id: 'more-apps',
      changes: { apps, claiming: isFit ? claiming : safeClaiming },
    }
  );
}

export const interruptedRequest: SharedStateFailure = {
  id: 'interrupted-request',
  harms: ['stuckLikes', 'overdue'],
  isGeneral: true,
  detect(run) {
    // The next start of the app does the job, so a stop only delays it.
    if (hasRestartPolicy(run.parameters)) return undefined;
    const savedIds = new Set(run.all('rowCommitted').map(({ data }) => data.itemId));
    const slots = findOpenJobs(run).filter(({ kind, data }) => kind === 'slotDue' && !savedIds.has(data.itemId));
    const interrupted = [...findOpenLikes(run), ...slots].flatMap((start) => {
      const stop = run.first(STOP_KINDS, ({ id, address }) => id > start.id && address === start.address);
      return stop ? { ...getFaultWindowAt(stop), start, stop } : [];
    });
    const found = blame(interrupted, STOP_FAULTS, run);
    if (found === undefined) return undefined;
    const { start, stop, fault } = found;
    const work = start.kind === 'likeStarted' ? 'a like' : `time slot ${start.data.itemId}`;
    return {
      cause: `${run.capitalisedName(start.address)} began ${work} ${timeLink(start)}, and ${formatInterruption(stop)}, before its commit. Only its memory knew of that work.`,
      explanation: `An app ${describeInterruption(stop)} before it had saved ${start.kind === 'likeStarted' ? 'a like' : 'the start of a scheduled job'}. Only its memory knew of that work, so nothing will ever finish it.`,
      fault,
      advice:
        start.kind === 'likeStarted'
          ? 'The client got no confirmation, so it should try again. An id on the like (“idempotency key”) keeps it from counting twice.'
          : 'Cron doesn’t make up for a missed slot. At each start, look for slots without a row, and run them.',
    };
  },
};

const OUTAGE_FAULTS = [...SILENCING_FAULTS, 'terminate'] as const;

/** A failover ends by itself, so its length comes from the settings and not from the script. */
function detectFailoverOutage(run: SharedStateEvidence, sinceMs: number) {
  const failover = run.last('failedOver');
  if (failover === undefined) return undefined;
  const failoverMs = run.setting('failoverMs', failover.id);
  if (getEntryMs(failover) + failoverMs < sinceMs) return undefined;
  return {
    cause: `Work has been held up since the failover ${timeLink(failover)}. During a failover, the database answers nothing for ${formatExactMs(failoverMs)}.`,
    explanation: `The database had to switch to its spare copy, and answers nothing for ${formatExactMs(failoverMs)} while it does. So all work had to wait.`,
    advice: 'Give each request a deadline, and retry it after the failover, with an idempotency key.',
    expectedDelayMs: failoverMs + getCycleMs(run.parameters),
  };
}

/** Why work needs each kind of process. */
const NEEDS: { readonly [kind: string]: string } = {
  database: 'Nothing can be read or saved without the database.',
  'web-app': 'Only the web app can turn an upload into a job.',
  relay: 'Only the relay passes saved jobs on to the queue.',
  broker: 'Every job has to go through the queue.',
  worker: 'There is only one worker to do the jobs.',
  'result-store': 'A job isn’t done until its result is in the album.',
};

function explainOutage(fault: Fault<SharedState>, run: SharedStateEvidence): string {
  const { addresses, command, hasEnded } = fault;
  const isCount = run.parameters.task === 'count';
  const need =
    Object.entries(NEEDS).find(([kind]) => addresses.some((address) => parseAddress(address).kind === kind))?.[1] ??
    (isCount ? 'Only the app that began a like can finish it.' : 'A job waits until an app has time for it.');
  const state =
    command.do === 'cut'
      ? `${run.name(addresses[0])} and ${run.name(addresses[1])} ${hasEnded ? 'couldn’t' : 'can’t'} talk to each other`
      : `${run.name(addresses[0])} ${hasEnded ? 'was' : 'is'} ${describeState(fault)}`;
  const effect = isCount
    ? `a like ${hasEnded ? 'had' : 'has'} to wait`
    : `unfinished work ${hasEnded ? 'piled' : 'piles'} up`;
  return `${need} ${hasEnded ? `While ${state},` : `${capitalize(state)}, so`} ${effect}.`;
}

export const outage: SharedStateFailure = {
  id: 'outage',
  harms: ['overdue', 'stuckLikes'],
  isGeneral: true,
  detect(run) {
    const [oldest] = [...findOpenJobs(run), ...findOpenLikes(run)].toSorted((a, b) => a.id - b.id);
    if (oldest === undefined) return undefined;
    const cycleMs = getCycleMs(run.parameters);
    const extraWaitMs = run.endMs - getEntryMs(oldest) - cycleMs;
    const fault = run.findFaults(OUTAGE_FAULTS).find(({ durationMs }) => extraWaitMs <= HEADROOM * durationMs);
    if (fault === undefined) return detectFailoverOutage(run, getEntryMs(oldest));
    // A job that is within its usual time has not been held up, unless its app is still gone.
    if (extraWaitMs <= 0 && fault.hasEnded) return undefined;
    // A spare app covers the loss of one app, but not a fault that takes them all.
    const hit = new Set(run.findFaults(OUTAGE_FAULTS, { fromMs: fault.fromMs }).flatMap(({ addresses }) => addresses));
    const isOneApp = hit.size === 1 && parseAddress(fault.addresses[0]!).kind === 'app';
    const length = fault.hasEnded
      ? `That lasted ${formatMs(fault.durationMs)}, and the work hasn’t caught up yet.`
      : `That has lasted ${formatMs(fault.durationMs)}, and isn’t over.`;
    const afterwards =
      run.parameters.task === 'count'
        ? 'Give each like a time limit, and then let the client try again, with an id so that it can’t count twice.'
        : 'Only spare capacity clears a backlog. Keep some, and alert on the age of the oldest unfinished work.';
    return {
      cause: `Work has been held up since ${fault.text}. ${length}`,
      explanation: explainOutage(fault, run),
      fault,
      fixes: [isOneApp && addApps(capacityFor(run.getLoad(getCycleMs)) + 1, run)],
      advice: fault.hasEnded
        ? afterwards
        : 'Bring back the part or the connection that failed. To shorten the next outage, restart or replace failed parts automatically.',
      expectedDelayMs: fault.durationMs + cycleMs,
    };
  },
};

export const backlog: SharedStateFailure = {
  id: 'backlog',
  harms: ['overdue'],
  isGeneral: true,
  detect(run) {
    const { task, byHand } = run.parameters;
    if (byHand || (task !== 'claim' && task !== 'upload')) return undefined;
    const getUtilisation = (period: Params) =>
      (period.arrivalRatePerSecond * getCycleMs(period)) / SECOND_MS / (task === 'upload' ? 1 : period.apps);
    const peak = run.periods.reduce((a, b) => (getUtilisation(b) > getUtilisation(a) ? b : a));
    const apps = task === 'upload' ? 1 : peak.apps;
    if (getUtilisation(peak) < 1 || findOpenJobs(run).length <= apps) return undefined;
    const load = run.getLoad(getCycleMs);
    const noun = task === 'upload' ? 'worker' : 'app';
    const rate = `A job arrives every ${formatMs(SECOND_MS / peak.arrivalRatePerSecond)}`;
    return {
      cause:
        `${rate}, and takes ${formatMs(getCycleMs(peak))} with its statements. ` +
        `That is work for ${formatCounted(Math.ceil(load), noun)}, but there ${apps === 1 ? 'is only 1' : `are only ${apps}`}.`,
      explanation: `Each ${noun} does one job at a time. Jobs arrived faster than ${formatCounted(apps, noun)} could finish them, so they piled up.`,
      fixes: [addApps(capacityFor(load), run)],
      advice: `Run about ${formatCounted(capacityFor(load), noun)}, or make each job quicker.`,
    };
  },
};

export const longJob: SharedStateFailure = {
  id: 'long-job',
  harms: ['overdue'],
  isGeneral: true,
  detect(run) {
    const [oldest] = findOpenJobs(run);
    const processingMs = maxOf(run.periods.map((period) => period.processingMs));
    const expectedDelayMs = getCycleMs({ ...run.parameters, processingMs });
    if (oldest === undefined || run.parameters.byHand || expectedDelayMs < OVERDUE_SECONDS * SECOND_MS)
      return undefined;
    if (run.endMs - getEntryMs(oldest) > HEADROOM * expectedDelayMs) return undefined;
    const start = run.last('workStarted', ({ data }) => data.itemId === oldest.data.itemId);
    const isStopped = start && run.first(STOP_KINDS, ({ id, address }) => id > start.id && address === start.address);
    if (start === undefined || isStopped) return undefined;
    return {
      cause: `The work on one job takes ${formatExactMs(run.setting('processingMs', start.id))}, and a job counts as overdue after ${OVERDUE_SECONDS} s.`,
      explanation: `One job takes about ${formatMs(expectedDelayMs)} from start to finish. So it’s late even if the work on it begins immediately.`,
      advice: 'More apps don’t make one job faster. If users wait for it, split it into parts, or show its progress.',
      expectedDelayMs,
    };
  },
};
