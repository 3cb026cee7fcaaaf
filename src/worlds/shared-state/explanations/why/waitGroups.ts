import { formatTimes } from '../../../../format/inWords.ts';
import {
  type Backlog,
  describeWaits,
  findSlowWait,
  findStoppedWait,
  IN_PROGRESS,
  inState,
  type Wait,
  waitsFor,
} from '../../../../narration/waits.ts';
import { getProcesses } from '../../../../simulation/kernel/processLookup.ts';
import * as sorted from '../../../../simulation/kernel/sortedMap.ts';
import type { Address, Micros } from '../../../../simulation/kernel/types.ts';
import {
  findCallWait,
  findStoppedWorker,
  findUploadWait,
  toBusyWorker,
  toUnfinishedJobs,
} from '../../../shared/explanations/jobWaits.ts';
import { BROKER } from '../../../shared/model/addresses.ts';
import { isConflict, type SharedStateTotals, sharedStateTotals } from '../../model/metrics/totals.ts';
import { isCounting } from '../../model/parameters.ts';
import { DATABASE, RELAY, WEB_APP, WORKER } from '../../model/protocol/constants.ts';
import { type App, getApp, getApps, getDatabase, getQueue, holdsLike } from '../../model/queries.ts';
import { getRow } from '../../model/sql/tables.ts';
import type { History } from './history.ts';
import { describeKeptLock, getUploadTarget } from './waits.ts';

export function getBacklog(run: History): Backlog {
  const { end } = run.recorded;
  const { jobs, openLikes } = run.recorded.fold<SharedStateTotals>(sharedStateTotals.id);
  if (!isCounting(end.parameters)) return toUnfinishedJobs([...jobs.open.keys()], run, (id) => getJobWait(id, run));
  const waits = [...openLikes]
    .sort(([, a], [, b]) => a - b)
    .flatMap(([address, startMicros]) => {
      const app = getApp(end, address);
      return app && holdsLike(end, address) ? getLikeWait(app, startMicros, run) : [];
    });
  return { noun: 'open like', waits };
}

function getLikeWait(app: App, startMicros: Micros, run: History): Wait {
  const { address } = app;
  const conflicts = run.all(
    'statementExecuted',
    ({ atMicros, data }) => atMicros >= startMicros && data.by === address && isConflict(data),
  );
  const stall = findStall(app, run);
  // Each retry may meet a lock, but only a stopped holder keeps it for long.
  const isPassing =
    stall === undefined || (stall.reason === 'lock' && !findStoppedWait(findLockHolder(address, run)!, run));
  if (conflicts.length === 0 || !isPassing) return stall ?? findSlowWait(address, run) ?? IN_PROGRESS;
  return inState('retry', 'being retried after a conflict', () => [
    `${run.capitalisedName(address)} has had to start over ${formatTimes(conflicts.length)}, because another app changed the counter first.`,
  ]);
}

const findLockHolder = (address: Address, run: History): Address | undefined =>
  getDatabase(run.recorded.end).waiters.find(({ connection }) => connection === address)?.holder;

/** What keeps an app from running its next line. */
function findStall({ address, data }: App, run: History): Wait | undefined {
  const stopped = findStoppedWait(address, run, () => describeKeptLock(address, run));
  if (stopped || data?.pending === undefined) return stopped;
  const holder = findLockHolder(address, run);
  const call = findCallWait(address, data.pending.to, run);
  if (call || holder === undefined) return call;
  const rule =
    data.pending.message.kind === 'select' && !isCounting(run.recorded.end.parameters)
      ? 'FOR UPDATE waits for the first matching row, even if other rows are free.'
      : 'A row stays locked until its holder’s transaction ends.';
  return waitsFor('lock', `a row lock of ${run.name(holder)}`, () =>
    findStoppedWait(holder, run) ? describeKeptLock(holder, run) : [rule],
  );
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
    if (getApp(end, WEB_APP)?.data?.uploads.has(id)) return getTurnWait(WEB_APP, run);
    return findUploadWait(id, getUploadTarget(run), run) ?? inState('inProgress', 'not saved yet');
  }
  if (end.parameters.task === 'upload') return IN_PROGRESS;
  const holder = locks.find((lock) => lock.table === 'photos' && lock.id === id)?.holder;
  if (holder) return findStoppedWait(holder, run, () => describeKeptLock(holder, run)) ?? IN_PROGRESS;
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

/** For a job that one process must take next. */
function getTurnWait(address: Address, run: History): Wait {
  const app = getApp(run.recorded.end, address);
  const explain = () => [`${run.capitalisedName(address)} handles one job at a time.`];
  return (
    (app && findStall(app, run)) ??
    findSlowWait(address, run, explain) ??
    waitsFor('freeWorker', run.name(address), explain)
  );
}

function explainApps(run: History) {
  const apps = getProcesses(run.recorded.end, 'app');
  const jobIds = apps.map(({ status, data }) =>
    status === 'up' && data?.lineIndex !== undefined ? data.variables.itemId : undefined,
  );
  function getActivity({ address }: App, index: number): Wait {
    if (jobIds[index] === undefined) return inState('inProgress', 'between two jobs');
    const isRacing = jobIds.indexOf(jobIds[index]) < index;
    return isRacing ? inState('blocked', 'after the same job as another app') : toBusyWorker(address, run);
  }
  const states = apps.map(
    (app, index) => findStoppedWorker(app.address, run) ?? findStall(app, run) ?? getActivity(app, index),
  );
  return [describeWaits('app', states), ...(states.find(({ reason }) => reason === 'lock')?.explain?.() ?? [])];
}
