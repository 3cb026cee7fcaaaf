import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { findObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import { findSubmissionImpediments } from '../../../common/explanations/jobExplanations.ts';
import { afterFaults, withFaults } from '../../../common/explanations/jobImpediments.ts';
import { findOverload, type Pool } from '../../../common/explanations/overload.ts';
import { describeCauses, describeFlow, describePoolCapacity } from '../../../common/explanations/overloadSentences.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { hasReplica, hasRestartPolicy, isCounting } from '../../model/parameters.ts';
import { DATABASE, RELAY, WEB_APP, WORKER } from '../../model/protocol/constants.ts';
import { type App, getApp, getApps, getCommittedLikes, getDatabase, getQueue } from '../../model/queries.ts';
import { getDialect } from '../../model/services.ts';
import { getRow } from '../../model/sql/tables.ts';
import type { Entry, SharedState } from '../../model/types.ts';
import { getCycleMs } from '../failures/transactions.ts';
import { getCommittedWord, hasTransactions } from '../vocabulary.ts';
import { describeOngoingFailover } from './failovers.ts';
import { type Explanation, findAppFaults, getParameters, type History, isAbout } from './history.ts';
import { describeExit } from './restarts.ts';

/* What processes and unfinished jobs are waiting for. */

const PRODUCER = 'producer';

export function explainBlocked(blocked: Entry<'statementExecuted'>, holder: Address, run: History): Explanation {
  const { by, itemId, statement } = blocked.data;
  const end = run.first('statementExecuted', ({ id, data }) => id > blocked.id && data.by === by);
  const row = itemId === undefined ? 'the counter' : `the row of job ${itemId}`;
  const isStalled = end === undefined && findProcessObstacle(holder, run) !== undefined;
  const steps = [
    cite(`${run.capitalisedName(holder)} held the lock on ${row}.`, blocked),
    joinSentences(
      cite(
        statement.kind === 'select'
          ? 'FOR UPDATE waits for the first matching row, even if other rows are free.'
          : 'A row stays locked until its holder’s transaction ends.',
      ),
      ...(isStalled ? describeKeptLock(holder, run) : []),
    ),
  ];
  return {
    kind: 'wait',
    question: `Why did ${run.name(by)} have to wait for a lock?`,
    sentences: afterFaults(steps, findAppFaults(holder, run, blocked.id, end?.id ?? NOW), run),
  };
}

/** The lock that a silent app still holds. */
export function describeKeptLock(app: Address, run: History): Sentences {
  if (!getDatabase(run.recorded.end).locks.some(({ holder }) => holder === app)) return [];
  const hasTimer = run.recorded.end.process(DATABASE)?.timers.some(({ name }) => name === `idle:${app}`);
  const limit = hasTimer ? 'the idle timeout will release it' : 'no idle timeout will release it';
  return [cite(`${run.capitalisedName(app)} still holds a row lock, and ${limit}.`)];
}

function describeApp({ address, state, data }: App, run: History): Sentences {
  const name = run.capitalisedName(address);
  const down = findProcessObstacle(address, run);
  if (down || data === undefined) return [down, ...describeKeptLock(address, run)];
  if (data.pending) {
    const { to } = data.pending;
    const holder = getDatabase(run.recorded.end).waiters.find(({ connection }) => connection === address)?.holder;
    const awaited = holder ? `a row lock that ${run.name(holder)} holds` : `an answer from ${run.name(to)}`;
    return [
      cite(`${name} waits for ${awaited}.`),
      findObstacle(address, to, run),
      to === DATABASE ? describeOngoingFailover(run) : undefined,
    ];
  }
  const work = state === 'working' && run.last('workStarted', (entry) => entry.address === address);
  if (work) return [cite(`${name} has worked on job ${work.data.itemId} since {${work.atMicros}}.`, work)];
  const latest = run.last(['exited', 'slotDue', 'restarted'], (entry) => entry.address === address);
  if (latest?.kind === 'exited') return describeExit(latest, run);
  if (state === 'idle' && hasRestartPolicy(getParameters(run))) return [cite(`${name} is starting up.`)];
  if (state !== 'ready') return [cite(`${name} has nothing to do at the moment.`)];
  return [cite(`${name} runs its next line ${run.setting('byHand') ? 'when you step it' : 'in a moment'}.`)];
}

export const getUploadTarget = (run: History): Address => (run.setting('task') === 'upload' ? WEB_APP : DATABASE);

function describeDatabase(run: History): Sentences {
  const { end } = run.recorded;
  const { parameters } = end;
  const lockedRows = formatCounted(getDatabase(end).locks.length, 'locked row');
  return [
    describeOngoingFailover(run),
    isCounting(parameters) ? cite(`The committed count is ${getCommittedLikes(end)}.`) : undefined,
    hasReplica(parameters)
      ? cite(`A write reaches the replica after ${formatExactMs(parameters.replicaLagMs)}.`)
      : undefined,
    getDialect(parameters).speaksSql ? cite(`It has ${lockedRows}.`) : undefined,
    cite(
      hasTransactions(parameters)
        ? 'Other apps see a transaction’s writes only after its commit.'
        : 'Every write goes to the primary first.',
    ),
  ];
}

export function describeProcess(address: Address, run: History): Sentences {
  const { end } = run.recorded;
  switch (address) {
    case DATABASE:
      return describeDatabase(run);
    case BROKER:
      return [
        cite(`It holds ${formatCounted(getQueue(end).copies.size, 'job')}.`),
        cite(
          `It is ${hasTransactions(end.parameters) ? 'outside every transaction' : 'separate from the database'}, and delivers a job until that job is deleted.`,
        ),
      ];
    case RESULT_STORE:
      if (isCounting(end.parameters)) return [cite('It keeps the emails. No abort can take one back.')];
      if (!hasTransactions(end.parameters)) return [cite('It keeps the results.')];
      return [cite('It keeps the results. It is outside every transaction, so no rollback removes one.')];
    case PRODUCER:
      return [
        cite('It submits each upload, and repeats it if no answer comes.'),
        findObstacle(PRODUCER, getUploadTarget(run), run),
      ];
    default: {
      const app = getApp(end, address);
      return app ? describeApp(app, run) : [];
    }
  }
}

/** Where an unfinished job is, and the processes that must move it on. */
function locateJob(itemId: number, run: History): readonly [place: string, ...next: Address[]] | undefined {
  const { end } = run.recorded;
  const { committed, locks } = getDatabase(end);
  const apps = getApps(end);
  const holder =
    apps.findLast(({ data }) => data?.variables.itemId === itemId)?.address ??
    locks.find(({ table, id }) => table === 'photos' && id === itemId && getRow(committed, table, id))?.holder;
  if (holder) return [`with ${run.name(holder)}`, holder];
  if (hasRestartPolicy(end.parameters)) return ['due at the next start', ...apps.map(({ address }) => address)];
  if (getQueue(end).copies.has(itemId)) return ['in the queue', WORKER];
  if (getRow(committed, 'outbox', itemId))
    return [end.process(RELAY) ? 'in the outbox' : 'in the outbox, which no relay reads any more', RELAY];
  if (getRow(committed, 'photos', itemId)?.status === 'new')
    return ['free to claim', ...apps.map(({ address }) => address)];
  if (getRow(committed, 'photos', itemId)?.status === 'taken' && end.parameters.claimTimeoutMs > 0)
    return ['taken until its claim expires', run.last('rowCommitted', isAbout(itemId))!.data.by];
  if (run.last('rowCommitted', isAbout(itemId))) return ['in a message that is on its way'];
  if (getApp(end, WEB_APP)?.data?.uploads.has(itemId)) return ['not saved yet', WEB_APP];
  return getProcess(end, PRODUCER)?.data?.pending.some(({ item }) => item.id === itemId)
    ? ['not saved yet']
    : undefined;
}

const pool: Pool<SharedState> = {
  kind: 'app',
  getSize: ({ apps }) => apps,
  getJobMs: (parameters, slowFactor) =>
    getCycleMs({ ...parameters, processingMs: parameters.processingMs * slowFactor }),
};

/** Undefined unless a steady stream of jobs overloads the apps now. Apps that queue for one lock don't add up. */
export function describeCapacity(run: History) {
  const { task, byHand, itemCount, claiming, apps } = run.recorded.end.parameters;
  const isSteady = task === 'claim' && !byHand && itemCount === 0;
  return isSteady && (claiming !== 'forUpdate' || apps === 1) ? describePoolCapacity(pool, run) : undefined;
}

/** Undefined unless a job is unclaimed because a steady stream of jobs has overloaded the apps. */
function explainBacklog(itemId: number, run: History): Sentences | undefined {
  const { end } = run.recorded;
  const { task, byHand, itemCount, claiming } = end.parameters;
  const { committed, locks } = getDatabase(end);
  const running = getApps(end).filter(({ status }) => status === 'up');
  const isSteady = task === 'claim' && !byHand && itemCount === 0;
  const isHeld = getApps(end).some(({ data }) => data?.variables.itemId === itemId);
  const isBlocked =
    running.length === 0 ||
    (claiming === 'forUpdate' && running.length > 1) ||
    running.some(({ address }) => findObstacle(address, DATABASE, run)) ||
    locks.some(({ holder }) => findProcessObstacle(holder, run));
  if (!isSteady || isHeld || isBlocked || getRow(committed, 'photos', itemId)?.status !== 'new') return undefined;
  const overload = findOverload(pool, run);
  return overload && [describeCauses(overload, run), describeFlow(overload, run)];
}

export function explainUnfinished(itemId: number, run: History): Explanation | undefined {
  const start = run.last(['itemCreated', 'uploadStarted', 'slotDue'], isAbout(itemId));
  if (start === undefined) return undefined;
  const [place, ...next] = locateJob(itemId, run) ?? [];
  const findFaults = () =>
    start.kind === 'itemCreated'
      ? findSubmissionImpediments(itemId, run)
      : findAppFaults(
          start.address,
          run,
          start.id,
          run.first('crashed', ({ id, address }) => id > start.id && address === start.address)?.id,
        );
  if (place === undefined) {
    const unsaved = cite(
      `Job ${itemId} has no ${getCommittedWord(getParameters(run))} row, so it doesn’t count as lost.`,
      start,
    );
    return {
      kind: 'neutral',
      question: `What became of job ${itemId}?`,
      sentences: withFaults([unsaved], findFaults(), run),
    };
  }
  const steps = [
    cite(`Job ${itemId} is ${place}.`),
    ...(explainBacklog(itemId, run) ?? [joinSentences(...next.flatMap((app) => describeProcess(app, run)))]),
  ];
  const outages = [DATABASE, BROKER].map((address) => findProcessObstacle(address, run));
  return {
    kind: 'wait',
    question: `Why does job ${itemId} wait?`,
    sentences: withFaults(steps, [...(next.length === 0 ? findFaults() : []), ...outages], run),
  };
}
