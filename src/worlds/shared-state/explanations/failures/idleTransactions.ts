import { greatest } from 'd3-array';
import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { type Fault, SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { LINK_MS, WEB_APP } from '../../model/protocol/constants.ts';
import type { SharedState } from '../../model/types.ts';
import { ATOMIC_UPDATE, CONDITIONAL_CLAIM, EXPIRING_CLAIM_ADVICE, idleTimeoutFor } from './fixes.ts';
import { blame, describeState, type FaultWindow, isInWindow } from './jobs.ts';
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

/*
 * The idle timeout ends a healthy transaction, or leaves that of a failed app open. A silence is the time from one
 * statement of an open transaction to the next, which is what that timeout limits.
 */

const WORK_OUTSIDE_ADVICE = formatProcedure(procedures['work-outside-transaction']);

/** One idle timeout applies to all connections, so it must outlast the longest transaction of any. */
const getLongestSilenceMs = (run: SharedStateEvidence): number => maxOf(run.periods.map(getLongestUsualSilenceMs));

/* The idle timeout is too short. */

/** A transaction that the idle timeout ended although its app was running. */
type EarlyTimeout = {
  readonly app: Address;
  readonly parameters: Params;
  readonly timeoutMs: number;
  /** How long the app needed for its next statement. */
  readonly neededMs: number;
  /** The fault that made the app late. Without one, its usual work outlasts the timeout. */
  readonly slowdown?: Fault<SharedState>;
};

const hasOutage = (window: FaultWindow, run: SharedStateEvidence): boolean =>
  run.findFaults(SILENCING_FAULTS).some((fault) => isInWindow(fault, window));

function findEarlyTimeout(silence: Silence, run: SharedStateEvidence): EarlyTimeout | undefined {
  if (!isTimedOut(silence)) return undefined;
  const window = getFaultWindow(silence);
  // Ending a transaction that a crash, a pause or a network fault has stalled is what the timeout is for.
  if (hasOutage(window, run)) return undefined;

  const { app, fromMs, toMs } = silence;
  const parameters = run.getParametersAt(fromMs);
  const timeoutMs = toMs - fromMs;
  const usualMs = getUsualSilenceMs(app, parameters);
  if (usualMs >= timeoutMs) return { app, parameters, timeoutMs, neededMs: usualMs };

  const slowdown = run.findFaults(['slow', 'slowLink']).find((fault) => isInWindow(fault, window));
  if (slowdown === undefined) return undefined;
  const neededMs = measureSlowedSilenceMs(silence, run);
  if (neededMs === undefined) return undefined;
  return { app, parameters, timeoutMs, neededMs, slowdown };
}

/** How long a silence would have lasted without the timeout. Undefined if the trace can't tell. */
function measureSlowedSilenceMs(silence: Silence, run: SharedStateEvidence): number | undefined {
  const { app, fromMs, toMs } = silence;
  // The database answers the late statement with an error, on which the app starts its program again.
  const restart = run.first('programRestarted', (entry) => entry.address === app && getEntryMs(entry) >= toMs);
  if (restart === undefined) return undefined;
  const restartMs = getEntryMs(restart);
  // An outage after the rollback would be measured as part of the slowdown.
  if (hasOutage({ ...getFaultWindow(silence), toMs: restartMs }, run)) return undefined;
  const lateStatementMs = restartMs - LINK_MS;
  return lateStatementMs - fromMs;
}

/** A timeout that needs no fault comes first, because it hits every such transaction. */
function pickWorstTimeout(timeouts: readonly EarlyTimeout[]): EarlyTimeout | undefined {
  const withoutFault = timeouts.filter(({ slowdown }) => slowdown === undefined);
  const candidates = withoutFault.length > 0 ? withoutFault : timeouts;
  return greatest(candidates, ({ neededMs }) => neededMs);
}

/** Whether a job inside the transaction outlasts the timeout. The web app and the like counter do no jobs. */
const isCausedByJob = ({ app, parameters, slowdown }: EarlyTimeout): boolean =>
  slowdown === undefined && app !== WEB_APP && parameters.task !== 'count';

/** Whether such transactions still time out at the end of the run. */
function isOngoing({ parameters, slowdown }: EarlyTimeout, run: SharedStateEvidence): boolean {
  if (slowdown?.hasEnded) return false;
  return run.periods.at(-1)!.idleTimeoutMs === parameters.idleTimeoutMs;
}

export const idleTimeoutTooShort: SharedStateFailure = {
  id: 'idle-timeout-too-short',
  harms: ['duplicates', 'duplicatesIgnored', 'overdue', 'stuckLikes'],
  detect(run, harmId) {
    const timeouts = findSilences(run).flatMap((silence) => findEarlyTimeout(silence, run) ?? []);
    const worst = pickWorstTimeout(timeouts);
    if (worst === undefined) return undefined;
    const longerTimeout = findLongerTimeoutFix(worst, run);
    const isStopgap = longerTimeout !== undefined && isCausedByJob(worst);
    return {
      cause: describeEarlyTimeouts(worst, timeouts.length, run),
      explanation: `The database cancels an unfinished change after ${formatMs(worst.timeoutMs)} of silence, in case its sender has died. ${run.capitalisedName(worst.app)} was only busy, but had to start over. So ${harmId === 'overdue' || harmId === 'stuckLikes' ? 'its work was held up' : 'its work was done twice'}.`,
      fault: worst.slowdown,
      fixes: [longerTimeout ?? findWorkOutsideFix(worst.parameters)],
      advice: isOngoing(worst, run) ? `No such transaction can commit. ${WORK_OUTSIDE_ADVICE}` : undefined,
      adviceWithFixes: isStopgap ? `Treat a longer timeout as a stopgap. ${WORK_OUTSIDE_ADVICE}` : undefined,
    };
  },
};

/** Undefined if the work is too long for any transaction. */
function findLongerTimeoutFix(
  { neededMs, parameters }: EarlyTimeout,
  run: SharedStateEvidence,
): SharedStateFix | undefined {
  const idleTimeoutMs = idleTimeoutFor(Math.max(neededMs, getLongestSilenceMs(run)));
  if (idleTimeoutMs === undefined) return undefined;
  const { task, counting, isolation, apps } = parameters;
  const sharesCounter = task === 'count' && apps > 1;
  const writesUnchecked = counting === 'readThenWrite' && isolation === 'readCommitted';
  // Once the likes commit again, such apps would overwrite each other's.
  const safeguard = sharesCounter && writesUnchecked ? ATOMIC_UPDATE.changes : {};
  return { id: 'longer-idle-timeout', changes: { idleTimeoutMs, ...safeguard } };
}

function findWorkOutsideFix({ task }: Params): SharedStateFix | undefined {
  if (task === 'claim') return CONDITIONAL_CLAIM;
  if (task === 'upload') return { id: 'idempotent', changes: { idempotent: true, inbox: false } };
  return undefined;
}

function describeEarlyTimeouts(worst: EarlyTimeout, count: number, run: SharedStateEvidence): string {
  const { app, neededMs, timeoutMs } = worst;
  return (
    `${run.capitalisedName(app)} needs ${formatMs(neededMs)} between two statements of its transaction${describeWhyLate(worst)}. ` +
    `The idle timeout is ${formatMs(timeoutMs)}, so the database rolled back ${formatCounted(count, 'transaction')} of running apps.`
  );
}

function describeWhyLate(timeout: EarlyTimeout): string {
  if (timeout.slowdown !== undefined) return `, because of ${timeout.slowdown.text}`;
  if (isCausedByJob(timeout)) return `, around a job of ${formatExactMs(timeout.parameters.processingMs)}`;
  return '';
}

/* A failed app keeps its lock: for too long if the idle timeout is off or high, and otherwise until the rollback. */

/** A row lock during one silence of its app. */
type HeldLock = FaultWindow & {
  readonly app: Address;
  /** The job whose row is locked. Undefined for the counter. */
  readonly itemId: number | undefined;
  readonly parameters: Params;
  readonly heldMs: number;
  readonly isLongerThanUsual: boolean;
  /** The run ended before the lock was released. */
  readonly isStillHeld: boolean;
  /** The lock is still held, by an app that has crashed. */
  readonly isAbandoned: boolean;
};

/** A lock that a fault kept its app from releasing. */
type StuckLock = HeldLock & { readonly fault: Fault<SharedState> };

function toHeldLock(silence: Silence, run: SharedStateEvidence): HeldLock {
  const { app, itemId, fromMs, toMs } = silence;
  const parameters = run.getParametersAt(fromMs);
  const heldMs = toMs - fromMs;
  const isLongerThanUsual = heldMs > getUsualSilenceMs(app, parameters);
  const isStillHeld = toMs === run.endMs;
  const isAbandoned = isStillHeld && run.recorded.end.process(app)?.status === 'crashed';
  // Only the app's own faults count, because one of the database or the album stops the other apps too.
  const window = { ...getFaultWindow(silence), addresses: [app] };
  return { ...window, app, itemId, parameters, heldMs, isLongerThanUsual, isStillHeld, isAbandoned };
}

/** Of the locks that the most likely fault left stuck, the one that was held longest. */
function findStuckLock(run: SharedStateEvidence): StuckLock | undefined {
  // The web app and the worker lock only rows that nobody else wants.
  if (run.parameters.task === 'upload') return undefined;
  // A user who steps through the statements by hand has no usual pace to compare with.
  if (run.parameters.byHand) return undefined;

  const longestFirst = findSilences(run)
    .filter(({ holdsLock }) => holdsLock)
    .map((silence) => toHeldLock(silence, run))
    .filter(({ isLongerThanUsual, isAbandoned }) => isLongerThanUsual || isAbandoned)
    .toSorted((a, b) => b.heldMs - a.heldMs);
  const lock = blame(longestFirst, SILENCING_FAULTS, run);
  if (lock?.fault === undefined) return undefined;
  return { ...lock, fault: lock.fault };
}

/** Within its usual time, a job would be unfinished without the fault too, so no replay could confirm the blame. */
const findVerifiableFault = ({ fault, isLongerThanUsual }: StuckLock): Fault<SharedState> | undefined =>
  isLongerThanUsual ? fault : undefined;

/** `sufficientMs` is an idle timeout that all healthy transactions would survive. */
function isTimeoutTooLax({ parameters, heldMs, isStillHeld }: StuckLock, sufficientMs: number): boolean {
  const wouldEndSooner = heldMs > sufficientMs;
  // Without a timeout, nothing limits a lock that is still held, however young it is.
  if (parameters.idleTimeoutMs === 0) return wouldEndSooner || isStillHeld;
  return wouldEndSooner && parameters.idleTimeoutMs > HEADROOM * sufficientMs;
}

export const idleInTransaction: SharedStateFailure = {
  id: 'idle-in-transaction',
  harms: ['overdue', 'stuckLikes', 'lockWaitMs'],
  detect(run, harmId) {
    const lock = findStuckLock(run);
    if (lock === undefined) return undefined;
    const longestSilenceMs = getLongestSilenceMs(run);
    const recommendedMs = idleTimeoutFor(longestSilenceMs);
    if (!isTimeoutTooLax(lock, recommendedMs ?? longestSilenceMs)) return undefined;

    const { idleTimeoutMs, task } = lock.parameters;
    const timeout = idleTimeoutMs === 0 ? 'off' : formatExactMs(idleTimeoutMs);
    const cause = `${describeStuckLock(lock, run)} The idle timeout is ${timeout}.`;
    const explanation = explainStuckLock(lock, harmId);
    const fault = findVerifiableFault(lock);
    if (recommendedMs === undefined) {
      return {
        cause,
        explanation,
        fault,
        advice: `These jobs are too long for a transaction. ${EXPIRING_CLAIM_ADVICE}`,
      };
    }
    // An app that was only paused finishes its job after the rollback.
    const safeguard = task === 'claim' ? { idempotent: true } : {};
    return {
      cause,
      explanation,
      fault,
      fixes: [{ id: 'idle-timeout', changes: { idleTimeoutMs: recommendedMs, ...safeguard } }],
    };
  },
};

export const waitingForRollback: SharedStateFailure = {
  id: 'waiting-for-rollback',
  harms: ['lockWaitMs', 'overdue'],
  isGeneral: true,
  detect(run, harmId) {
    const lock = findStuckLock(run);
    if (lock === undefined) return undefined;
    const { parameters, heldMs, isStillHeld } = lock;
    // The lock wait is a sum over all apps that wait.
    const otherAppCount = maxOf(run.periods.map(({ apps }) => apps)) - 1;
    const expectedDelayMs = harmId === 'overdue' ? heldMs + getCycleMs(parameters) : heldMs * otherAppCount;

    // Without a timeout, there is no rollback to wait for.
    if (parameters.idleTimeoutMs === 0) return undefined;
    // Overdue jobs are counted at the end of the run, so a released lock no longer explains them.
    if (harmId === 'overdue' && !isStillHeld) return undefined;

    const remedy =
      parameters.task === 'claim'
        ? 'For a faster takeover, mark jobs as taken instead, and let a mark expire unless it’s renewed.'
        : 'Hold each lock as briefly as you can.';
    return {
      cause: `${describeStuckLock(lock, run)} The idle timeout limits that to ${formatExactMs(parameters.idleTimeoutMs)}.`,
      explanation: explainStuckLock(lock, harmId),
      fault: findVerifiableFault(lock),
      advice: `The database can’t tell a failed app from a slow one, so a much shorter timeout would cancel healthy work too. ${remedy}`,
      expectedDelayMs,
    };
  },
};

function describeStuckLock({ fault, app, itemId, heldMs, isStillHeld }: StuckLock, run: SharedStateEvidence): string {
  const held = isStillHeld ? 'has held' : 'held';
  const row = itemId === undefined ? 'the counter' : `job ${itemId}`;
  return `After ${fault.text}, the transaction of ${run.name(app)} stayed open. It ${held} its lock on ${row} for ${formatMs(heldMs)}.`;
}

function explainStuckLock({ fault, itemId, parameters: { idleTimeoutMs } }: StuckLock, harmId: string): string {
  const isCounter = itemId === undefined;
  const isCrash = fault.command.do === 'crash';
  const event = isCrash ? 'crashed with its machine' : `was ${describeState(fault)}`;
  const caveat = isCrash ? ' If only the process crashes, its connection closes, which frees the lock.' : '';
  const patience = idleTimeoutMs === 0 ? 'without a time limit' : `for up to ${formatExactMs(idleTimeoutMs)}`;
  const waiting = harmId === 'lockWaitMs' ? 'the other apps' : isCounter ? 'every like' : 'that job';
  return `An app locks ${isCounter ? 'the count while it changes it' : 'a job while it works on it'}. One ${event} while it held that lock, and the database keeps a silent app’s lock ${patience}. So ${waiting} had to wait.${caveat}`;
}
