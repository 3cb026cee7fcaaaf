import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { findNetworkObstacle } from '#engine/narration/obstacles.ts';
import { cite } from '#engine/narration/runHistory.ts';
import {
  type Backlog,
  findSlowWait,
  findStoppedState,
  findStoppedWait,
  IN_PROGRESS,
  inState,
  type Wait,
  waitsFor,
} from '#engine/narration/waits.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import * as sorted from '#engine/simulation/kernel/sortedMap.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { findDowntimes } from '../../../common/explanations/jobImpediments.ts';
import {
  explainTroubles,
  findCallWait,
  findSlowWorker,
  findStoppedWorker,
  findUploadWait,
  toUnfinishedJobs,
} from '../../../common/explanations/jobWaits.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { isConflict, type SharedStateTotals, sharedStateTotals } from '../../model/metrics/totals.ts';
import { isCounting } from '../../model/parameters.ts';
import { DATABASE, RELAY, WEB_APP, WORKER } from '../../model/protocol/constants.ts';
import { type App, getApp, getApps, getDatabase, getQueue, holdsLike } from '../../model/queries.ts';
import { getRow } from '../../model/sql/tables.ts';
import { describeRepeat } from './duplicates.ts';
import { type History, isAbout } from './history.ts';
import { describeKeptLock, getUploadTarget } from './waits.ts';

export function getBacklog(run: History): Backlog {
  const { end } = run.recorded;
  const { jobs, openLikes } = run.recorded.fold<SharedStateTotals>(sharedStateTotals.id);
  if (!isCounting(end.parameters))
    return toUnfinishedJobs([...jobs.open.keys()], run, (id) => withDowntime(getJobWait(id, run), id, run));
  const waits = [...openLikes]
    .sort(([, a], [, b]) => a - b)
    .flatMap(([address, startMicros]) => {
      const app = getApp(end, address);
      return app && holdsLike(end, address) ? getLikeWait(app, startMicros, run) : [];
    });
  return { noun: 'unfinished like', waits };
}

/** An ordinary wait also names the latest time at which the database was down or frozen, if the job was there by then. */
function withDowntime(wait: Wait, id: number, run: History): Wait {
  if (wait.reason !== 'inProgress' && wait.reason !== 'freeWorker') return wait;
  function explain() {
    const startId = run.first(['itemCreated', 'slotDue'], isAbout(id))?.id ?? NOW;
    return [findDowntimes(DATABASE, run, startId, NOW).at(-1), ...(wait.explain?.() ?? [])];
  }
  return { ...wait, explain };
}

function getLikeWait(app: App, startMicros: Micros, run: History): Wait {
  const { address } = app;
  const conflict = run.last(
    'statementExecuted',
    ({ atMicros, data }) => atMicros >= startMicros && data.by === address && isConflict(data),
  );
  const stall = findStall(app, run);
  // Each retry may meet a lock, but only a stopped holder keeps it for long.
  const isPassing =
    stall === undefined || (stall.reason === 'lock' && !findStoppedWait(findLockHolder(address, run)!, run));
  if (conflict === undefined || !isPassing) return stall ?? findSlowWait(address, run) ?? IN_PROGRESS;
  return inState('retry', 'being retried after a conflict', () => [
    decidedBy(cite(`Another app changed the counter first, so ${run.name(address)} had to start over.`, conflict), [
      'counting',
      run.setting('isolation', conflict.id) === 'repeatableRead' && 'isolation',
    ]),
  ]);
}

const findLockHolder = (address: Address, run: History): Address | undefined =>
  getDatabase(run.recorded.end).waiters.find(({ connection }) => connection === address)?.holder;

/** Undefined unless a fault keeps an app from releasing its lock. */
function explainKeptLock(holder: Address, run: History) {
  const state = findStoppedState(holder, run);
  const fault = state ? `${run.capitalisedName(holder)} is ${state}.` : findNetworkObstacle(holder, DATABASE, run);
  const lock = describeKeptLock(holder, run);
  return fault && lock.length > 0 ? [fault, ...lock] : undefined;
}

/** What keeps an app from running its next line. */
function findStall({ address, data }: App, run: History): Wait | undefined {
  const stopped = findStoppedWait(address, run, () => explainKeptLock(address, run) ?? []);
  if (stopped || data?.pending === undefined) return stopped;
  const holder = findLockHolder(address, run);
  const call = findCallWait(address, data.pending.to, run);
  if (call || holder === undefined) return call;
  const rule =
    data.pending.message.kind === 'select' && !isCounting(run.recorded.end.parameters)
      ? 'FOR UPDATE waits for the first matching row, even if other rows are free.'
      : 'A row stays locked until its holder’s transaction ends.';
  return waitsFor('lock', `a row lock of ${run.name(holder)}`, () => explainKeptLock(holder, run) ?? [rule]);
}

function getJobWait(id: number, run: History): Wait {
  const { end } = run.recorded;
  const { committed, locks } = getDatabase(end);
  const holders = getApps(end).filter(({ data }) => data?.lineIndex !== undefined && data.variables.itemId === id);
  const running = holders.findLast(({ status }) => status === 'up');
  if (running) return findStall(running, run) ?? findSlowWait(running.address, run) ?? IN_PROGRESS;
  const queued = sorted.find(getQueue(end).jobs, ({ itemId }) => itemId === id);
  if (queued) return findStoppedWait(BROKER, run) ?? getQueueWait(queued.visibleMicros, run);
  if (holders[0]) return findStall(holders[0], run)!;
  if (getRow(committed, 'outbox', id))
    return end.process(RELAY) ? getTurnWait(RELAY, run) : inState('blocked', 'in an outbox that no relay reads');
  const row = getRow(committed, 'photos', id);
  if (row === undefined) {
    if (getApp(end, WEB_APP)?.data?.uploads.has(id)) return getUploadWait(run);
    return findUploadWait(id, getUploadTarget(run), run) ?? inState('inProgress', 'not saved yet');
  }
  if (end.parameters.task === 'upload') return IN_PROGRESS;
  const holder = locks.find((lock) => lock.table === 'photos' && lock.id === id)?.holder;
  if (holder) return findStoppedWait(holder, run, () => explainKeptLock(holder, run) ?? []) ?? IN_PROGRESS;
  if (row.status === 'new')
    return findStoppedWait(DATABASE, run) ?? waitsFor('freeWorker', 'a free app', () => explainApps(run));
  return end.parameters.claimTimeoutMs > 0 ? waitsFor('visibilityTimeout', 'the claim timeout') : IN_PROGRESS;
}

function getQueueWait(visibleMicros: Micros, run: History): Wait {
  const { end } = run.recorded;
  const isOnItsWay = end.inFlight().some(({ message }) => 'job' in message && message.job !== undefined);
  if (visibleMicros <= end.nowMicros || isOnItsWay) return getTurnWait(WORKER, run);
  return findStoppedWait(WORKER, run) ?? waitsFor('visibilityTimeout', 'the visibility timeout');
}

/** An upload that has no row yet doesn't wait for the queue, even if the web app does. */
function getUploadWait(run: History): Wait {
  const app = getApp(run.recorded.end, WEB_APP)!;
  const stall = app.status === 'up' && app.data?.pending?.to === BROKER ? findStall(app, run) : undefined;
  if (stall === undefined) return getTurnWait(WEB_APP, run);
  return inState(stall.reason, 'not saved yet', () => [
    `The web app ${stall.singular}, so it can’t save more uploads.`,
  ]);
}

/** For a job that one process must take next. */
function getTurnWait(address: Address, run: History): Wait {
  const app = getApp(run.recorded.end, address);
  const explain = () => explainRepeat(address, run) ?? [`${run.capitalisedName(address)} handles one job at a time.`];
  return (
    (app && findStall(app, run)) ??
    findSlowWait(address, run, explain) ??
    waitsFor('freeWorker', run.name(address), explain)
  );
}

/** Undefined unless an app's latest job had been begun before. */
function explainRepeat(address: Address, run: History) {
  const work = run.last('workStarted', (entry) => entry.address === address);
  const earlier = work && run.last('workStarted', isAbout(work.data.itemId, work.id - 1));
  return earlier && describeRepeat(earlier, work, run);
}

function explainApps(run: History) {
  const apps = getProcesses(run.recorded.end, 'app');
  const findTrouble = (app: App) =>
    findStoppedWorker(app.address, run) ?? findStall(app, run) ?? findSlowWorker(app.address, run);
  const troubles = explainTroubles(apps, findTrouble, run);
  if (troubles.length > 0) return troubles;
  return apps.map(({ address }) => explainRepeat(address, run)).find(Boolean) ?? ['An app handles one job at a time.'];
}
