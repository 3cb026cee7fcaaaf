import { formatProcedure } from '../../../../failures/advice.ts';
import { SILENCING_FAULTS } from '../../../../failures/faults.ts';
import { HEADROOM } from '../../../../failures/formulas.ts';
import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { formatCounted } from '../../../../format/format.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { maxOf } from '../../../../utils/math.ts';
import type { Params } from '../../model/parameters.ts';
import { LINK_MS, WEB_APP } from '../../model/protocol/constants.ts';
import { ATOMIC_UPDATE, CONDITIONAL_CLAIM, EXPIRING_CLAIM_ADVICE, idleTimeoutFor } from './fixes.ts';
import { blame, isInWindow } from './jobs.ts';
import { procedures } from './procedures.ts';
import {
  findSilences,
  getCycleMs,
  getFaultWindow,
  getLongestUsualSilenceMs,
  getUsualSilenceMs,
  isTimedOut,
  type Silence,
} from './transactions.ts';
import type { SharedStateEvidence, SharedStateFailure, SharedStateFix } from './types.ts';

/* The idle timeout ends a healthy transaction, or leaves that of a failed app open. */

/** One idle timeout applies to all connections, so it must outlast the longest transaction of any. */
const getLongestSilenceMs = (run: SharedStateEvidence): number => maxOf(run.periods.map(getLongestUsualSilenceMs));

/** A transaction that the idle timeout ended although its app was running, with how long it needed. */
function toEarlyTimeout(silence: Silence, run: SharedStateEvidence) {
  const { app, fromMs, toMs } = silence;
  const parameters = run.getParametersAt(fromMs);
  const timeoutMs = toMs - fromMs;
  const usualMs = getUsualSilenceMs(app, parameters);
  const isSilencedUntil = (untilMs: number) =>
    run.findFaults(SILENCING_FAULTS).some((fault) => isInWindow(fault, { ...getFaultWindow(silence), toMs: untilMs }));
  if (isSilencedUntil(toMs)) return undefined;
  if (usualMs >= timeoutMs) return { app, parameters, timeoutMs, neededMs: usualMs, fault: undefined };
  const fault = run.findFaults(['slow', 'slowLink']).find((slowdown) => isInWindow(slowdown, getFaultWindow(silence)));
  // The error answers the statement that came too late.
  const error = fault && run.first('programRestarted', (entry) => entry.address === app && getEntryMs(entry) >= toMs);
  if (error === undefined || isSilencedUntil(getEntryMs(error))) return undefined;
  return { app, parameters, timeoutMs, neededMs: getEntryMs(error) - LINK_MS - fromMs, fault };
}

/** Once the likes commit again, apps that read and then write would overwrite each other's. */
function raiseIdleTimeout(idleTimeoutMs: number, { task, counting, isolation, apps }: Params): SharedStateFix {
  const wouldRace = task === 'count' && counting === 'readThenWrite' && isolation === 'readCommitted' && apps > 1;
  return { id: 'longer-idle-timeout', changes: { idleTimeoutMs, ...(wouldRace && ATOMIC_UPDATE.changes) } };
}

function workOutsideTransaction({ task }: Params): SharedStateFix | false {
  if (task === 'claim') return CONDITIONAL_CLAIM;
  return task === 'upload' && { id: 'idempotent', changes: { idempotent: true, inbox: false } };
}

const WORK_OUTSIDE_ADVICE = formatProcedure(procedures['work-outside-transaction']);

export const idleTimeoutTooShort: SharedStateFailure = {
  id: 'idle-timeout-too-short',
  harms: ['duplicates', 'duplicatesIgnored', 'overdue', 'stuckLikes'],
  detect(run) {
    const timeouts = findSilences(run).flatMap(
      (silence) => (isTimedOut(silence) && toEarlyTimeout(silence, run)) || [],
    );
    const withoutFault = timeouts.filter(({ fault }) => fault === undefined);
    const [worst] = (withoutFault.length > 0 ? withoutFault : timeouts).toSorted((a, b) => b.neededMs - a.neededMs);
    if (worst === undefined) return undefined;
    const { app, parameters, timeoutMs, neededMs, fault } = worst;
    const job =
      app === WEB_APP || parameters.task === 'count'
        ? ''
        : `, around a job of ${formatExactMs(parameters.processingMs)}`;
    const longestMs = Math.max(neededMs, getLongestSilenceMs(run));
    const idleTimeoutMs = idleTimeoutFor(longestMs);
    const isRaisedForJob = job !== '' && fault === undefined && idleTimeoutMs !== undefined;
    const isStillShort = run.periods.at(-1)!.idleTimeoutMs === parameters.idleTimeoutMs && !fault?.hasEnded;
    return {
      cause:
        `${run.capitalisedName(app)} needs ${formatMs(neededMs)} between two statements of its transaction${fault ? `, because of ${fault.text}` : job}. ` +
        `The idle timeout is ${formatMs(timeoutMs)}, so the database rolled back ${formatCounted(timeouts.length, 'transaction')} of running apps.`,
      fault,
      fixes: [
        idleTimeoutMs === undefined ? workOutsideTransaction(parameters) : raiseIdleTimeout(idleTimeoutMs, parameters),
      ],
      advice: isStillShort ? `No such transaction can commit. ${WORK_OUTSIDE_ADVICE}` : undefined,
      adviceWithFixes: isRaisedForJob ? `Treat a longer timeout as a stopgap. ${WORK_OUTSIDE_ADVICE}` : undefined,
    };
  },
};

/** The longest time for which a fault kept an app from ending a transaction that held a contested lock. */
function findSilentHolder(run: SharedStateEvidence) {
  // The web app and the worker lock only rows that nobody else wants.
  if (run.parameters.task === 'upload' || run.parameters.byHand) return undefined;
  const holds = findSilences(run).flatMap((silence) => {
    const { app, fromMs, toMs, holdsLock, itemId } = silence;
    const parameters = run.getParametersAt(fromMs);
    const heldMs = toMs - fromMs;
    const isProlonged = heldMs > getUsualSilenceMs(app, parameters);
    const isAbandoned = toMs === run.endMs && run.recorded.end.process(app)?.status === 'crashed';
    if (!holdsLock || !(isProlonged || isAbandoned)) return [];
    return { ...getFaultWindow(silence), addresses: [app], app, itemId, parameters, heldMs, isProlonged };
  });
  const longestFirst = holds.toSorted((a, b) => b.heldMs - a.heldMs);
  const hold = blame(longestFirst, SILENCING_FAULTS, run);
  if (hold?.fault === undefined) return undefined;
  const { app, itemId, parameters, heldMs, isProlonged } = hold;
  // A long job would be unfinished without the crash too, so no replay can confirm what the trace shows.
  const fault = isProlonged ? hold.fault : undefined;
  const isHeld = hold.toMs === run.endMs;
  const row = itemId === undefined ? 'the counter' : `job ${itemId}`;
  const account = `After ${hold.fault.text}, the transaction of ${run.name(app)} stayed open. It ${isHeld ? 'has held' : 'held'} its lock on ${row} for ${formatMs(heldMs)}.`;
  return { account, fault, parameters, heldMs, isHeld };
}

export const idleInTransaction: SharedStateFailure = {
  id: 'idle-in-transaction',
  harms: ['overdue', 'stuckLikes', 'lockWaitMs'],
  detect(run) {
    const holder = findSilentHolder(run);
    if (holder === undefined) return undefined;
    const { account, fault, parameters, heldMs, isHeld } = holder;
    const idleTimeoutMs = idleTimeoutFor(getLongestSilenceMs(run));
    const enoughMs = idleTimeoutMs ?? getLongestSilenceMs(run);
    const isOff = parameters.idleTimeoutMs === 0;
    const isTooLong = heldMs > enoughMs && (isOff || parameters.idleTimeoutMs > HEADROOM * enoughMs);
    if (!isTooLong && !(isOff && isHeld)) return undefined;
    return {
      cause: `${account} The idle timeout is ${isOff ? 'off' : formatExactMs(parameters.idleTimeoutMs)}.`,
      fault,
      fixes: [
        idleTimeoutMs !== undefined && {
          id: 'idle-timeout',
          // An app that was only paused finishes its job after the rollback.
          changes: { idleTimeoutMs, ...(parameters.task === 'claim' && { idempotent: true }) },
        },
      ],
      advice:
        idleTimeoutMs === undefined ? `These jobs are too long for a transaction. ${EXPIRING_CLAIM_ADVICE}` : undefined,
    };
  },
};

export const waitingForRollback: SharedStateFailure = {
  id: 'waiting-for-rollback',
  harms: ['lockWaitMs', 'overdue'],
  isGeneral: true,
  detect(run, harmId) {
    const holder = findSilentHolder(run);
    if (holder === undefined || holder.parameters.idleTimeoutMs === 0) return undefined;
    const { account, fault, parameters, heldMs, isHeld } = holder;
    if (harmId === 'overdue' && !isHeld) return undefined;
    const others = maxOf(run.periods.map(({ apps }) => apps)) - 1;
    const remedy =
      parameters.task === 'claim'
        ? 'For a faster takeover, commit claims that expire unless they are renewed.'
        : 'Keep transactions short.';
    return {
      cause: `${account} The idle timeout limits that to ${formatExactMs(parameters.idleTimeoutMs)}.`,
      fault,
      advice: `The database can’t tell a failed app from a slow one, so a much shorter timeout would roll back healthy transactions too. ${remedy}`,
      expectedDelayMs: harmId === 'overdue' ? heldMs + getCycleMs(parameters) : heldMs * others,
    };
  },
};
