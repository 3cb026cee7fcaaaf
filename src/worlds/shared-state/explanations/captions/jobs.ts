import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { getAddresses } from '#engine/narration/captionContext.ts';
import { type CaptionSentence, Priority, unchanged } from '#engine/narration/captionRule.ts';
import { formatJobs, formatOrdinal, formatProcesses } from '#engine/narration/wording.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { hasReplica, isCounting, usesAutoCommit } from '../../model/parameters.ts';
import { RELAY, WEB_APP } from '../../model/protocol/constants.ts';
import { getApp, getApps, getDatabase } from '../../model/queries.ts';
import { findRow } from '../../model/sql/tables.ts';
import type { Entry, Kind } from '../../model/types.ts';
import { type Context, getPriority, rule, withTenses } from './context.ts';

const aboutJob = (id: number) => ({ kind: 'job', id }) as const;

/** True until a job has another entry of these kinds. */
const untilJobHas = (run: Context, itemId: number, ...kinds: Kind[]) =>
  unchanged(() => run.ofJob(itemId).last(kinds)?.id);

const isSaved = (run: Context, itemId: number): boolean => run.ofJob(itemId).first('rowCommitted') !== undefined;

function isSendingToken(app: Address, { view }: Context): boolean {
  const message = getApp(view, app)?.data?.pending?.message;
  return message?.kind === 'sendJob' && message.token !== undefined;
}

/** A job's way through the queue, and how it ends. */
export const jobRules = [
  rule({
    id: 'uploadCommitted',
    on: ['rowCommitted'],
    isRoutine: () => true,
    priority({ data }, { view: { parameters } }) {
      const isToldAsStatement = parameters.byHand || usesAutoCommit(parameters);
      return data.by === WEB_APP && data.itemId === 1 && !isToldAsStatement ? Priority.High : undefined;
    },
    format: ({ data: { itemId } }, run, batch) =>
      withTenses(
        `The web app [commits|committed] the row of job ${itemId}${batch.length > 1 ? ', together with an outbox row' : ''}.`,
        run.untilNext('jobQueued', 'crashed'),
      ),
  }),
  rule({
    id: 'jobQueued',
    on: ['jobQueued'],
    isRoutine: ({ data }, run) => run.ofJob(data.itemId).all('jobQueued').length === 1,
    priority({ data: { by, itemId } }, run) {
      if (run.view.parameters.byHand || run.ofJob(itemId).all('jobQueued').length > 1) return Priority.Key;
      return itemId === 1 || isSendingToken(by, run) ? Priority.High : undefined;
    },
    format({ data: { by, itemId } }, run) {
      const isRepeat = run.ofJob(itemId).all('jobQueued').length > 1;
      const how = isRepeat ? 'again' : isSaved(run, itemId) ? 'to the queue' : 'before its commit';
      const cause = isRepeat && by === RELAY ? ': it was still in the outbox' : '';
      const token = isSendingToken(by, run) ? ', with its session token' : '';
      const isQueued = untilJobHas(run, itemId, 'jobDelivered');
      return withTenses(
        `${run.subject(by)} [sends|sent] job ${itemId} ${how}${cause || token}.`,
        () => run.isUp(by) && isQueued(),
      );
    },
  }),
  rule({
    id: 'jobDelivered',
    on: ['jobDelivered'],
    priority({ data }, run) {
      if (run.view.parameters.byHand) return Priority.Key;
      return data.deliveries > 1 ? Priority.High : undefined;
    },
    format: ({ data: { itemId, deliveries } }) => ({
      text: `The queue delivered job ${itemId}${deliveries > 1 ? ' again, after the visibility timeout' : ''}.`,
    }),
  }),
  rule({
    id: 'jobDeleted',
    on: ['jobDeleted'],
    priority: (_, run) => (run.view.parameters.byHand ? Priority.Key : undefined),
    format: ({ data }) => ({ text: `Job ${data.itemId} was deleted from the queue.` }),
  }),
  rule({
    id: 'jobSkipped',
    on: ['jobSkipped'],
    maxCount: 4,
    priority: ({ data }, run) =>
      data.reason === 'claimed' || isCounting(run.view.parameters) ? undefined : Priority.Key,
    format: ({ data: { itemId, reason } }, run) => ({
      text:
        reason === 'inInbox'
          ? `Job ${itemId} came again. The worker found it in the inbox, and skipped it.`
          : `The worker saw no ${hasReplica(run.view.parameters) ? 'row' : 'committed row'} for job ${itemId}, and dropped the job.`,
      about: aboutJob(itemId),
    }),
  }),
  rule({
    id: 'claimExpired',
    on: ['claimExpired'],
    maxCount: 3,
    priority: () => Priority.Key,
    format({ data: { itemId } }, run) {
      const claim = run.last('rowCommitted', ({ data }) => data.itemId === itemId && data.row?.status === 'taken');
      const worker = getApps(run.view).find(
        ({ address, status, data }) =>
          address === claim?.data.by && status === 'up' && data?.variables.itemId === itemId,
      );
      const sequel = worker ? `, although ${run.name(worker.address)} still had it` : ', so another app could take it';
      return { text: `The claim on job ${itemId} expired${sequel}.`, about: aboutJob(itemId) };
    },
  }),
  rule({
    id: 'jobForgotten',
    on: ['jobLost'],
    maxCount: 4,
    priority: () => Priority.Key,
    format({ data: { itemId, because } }, run, batch) {
      const jobs = capitalize(formatJobs(batch.map(({ data }) => data.itemId)));
      const checks = batch.map(({ data }) =>
        untilJobHas(run, data.itemId, 'jobQueued', 'claimExpired', 'workStarted', 'effectApplied'),
      );
      checks.push(unchanged(() => run.parameters.claimTimeoutMs));
      const template =
        batch.length > 1
          ? `${jobs} [will never be done|were left undone].`
          : `${jobs} [will never be done: ${because}|was left undone].`;
      return { ...withTenses(template, () => checks.every((holds) => holds())), about: aboutJob(itemId) };
    },
  }),
  rule({
    id: 'duplicate',
    on: ['effectApplied'],
    maxCount: 4,
    priority: ({ data }, run) => (data.times > 1 && !isCounting(run.view.parameters) ? Priority.Key : undefined),
    format({ data: { itemId, times } }, run) {
      const job = run.ofJob(itemId);
      const apps = [...new Set(job.all('effectApplied').map(({ data }) => data.by))];
      const cause =
        apps.length > 1
          ? `: ${formatProcesses(apps, run.name)} each did it`
          : job.all('jobDelivered', ({ data }) => data.deliveries === 1).length >= times
            ? ', because it was sent again'
            : '';
      return { text: `Job ${itemId} is done a ${formatOrdinal(times)} time${cause}.`, about: aboutJob(itemId) };
    },
  }),
  rule({
    id: 'duplicateIgnored',
    on: ['duplicateRecognised'],
    maxCount: 2,
    priority: () => Priority.Key,
    format: ({ data }) => ({
      text: `The work on job ${data.itemId} was repeated, but the album ignored the duplicate.`,
    }),
  }),
  rule({
    id: 'jobDone',
    on: ['effectApplied'],
    isRoutine: () => true,
    priority({ data }, run) {
      if (data.times > 1 || isCounting(run.view.parameters)) return undefined;
      return areAllDone(run) || isWebAppDown(run) ? Priority.Key : getPriority(run, data.itemId);
    },
    format: (entry, run) => (areAllDone(run) ? describeTotal(run) : describeDone(entry, run)),
  }),
];

const isWebAppDown = ({ view }: Context): boolean => view.process(WEB_APP)?.status === 'crashed';

function areAllDone(run: Context): boolean {
  const { view } = run;
  const { itemCount, task } = view.parameters;
  return (
    task === 'claim' &&
    itemCount > 1 &&
    !run.first('diskWiped') &&
    getProcess(view, RESULT_STORE)?.data?.ledger.size === itemCount
  );
}

function describeTotal(run: Context): CaptionSentence {
  const hasWaited = () => run.first('statementExecuted', ({ data }) => data.result.status === 'blocked') !== undefined;
  const waits = hasWaited() ? 'The apps had to wait for locks.' : 'No app waited for a lock.';
  return {
    text: `${run.view.parameters.itemCount} jobs took ${formatMs(run.nowMs)}. ${waits}`,
    holds: unchanged(hasWaited),
  };
}

function describeDone({ data: { itemId, by } }: Entry<'effectApplied'>, run: Context): CaptionSentence {
  const job = run.ofJob(itemId);
  const done = `Job ${itemId} is done`;
  const past = `${done}.`;
  if (isWebAppDown(run))
    return { text: `${done}, although the web app isn’t running.`, holds: () => isWebAppDown(run), past };
  if (
    job.first('jobSkipped', ({ data }) => data.reason === 'claimed') &&
    getAddresses(job.all('workStarted')).length === 1
  )
    return {
      text: `${done}. Only ${run.name(by)} worked on it.`,
      holds: untilJobHas(run, itemId, 'workStarted'),
      past,
    };
  const isSentLast =
    job.first('jobQueued')?.data.by === WEB_APP && job.first(['rowCommitted', 'jobQueued'])?.kind === 'rowCommitted';
  // With a replica, the order alone doesn't ensure that the worker finds the row.
  const tellsOrder = isSentLast && itemId === 1 && !hasReplica(run.view.parameters);
  return { text: tellsOrder ? `${done}. Its row was committed before the job was sent.` : past };
}

/** What a crashed app leaves behind. A forgotten job has its own sentence. */
export function describeCrash(address: Address, run: Context): CaptionSentence | undefined {
  const hasLock = () => getDatabase(run.view).locks.some(({ holder }) => holder === address);
  if (hasLock()) return { text: 'The database hasn’t noticed, so its row stays locked.', holds: hasLock };
  const getPendingId = () => findRow(getDatabase(run.view).committed, 'outbox', {})?.id;
  const itemId = getPendingId();
  if (itemId === undefined || (address !== RELAY && address !== WEB_APP)) return undefined;
  const state = address === RELAY && run.ofJob(itemId).first('jobQueued') ? 'sent, but still' : 'safe';
  return { text: `Job ${itemId} is ${state} in the outbox.`, holds: unchanged(getPendingId) };
}
