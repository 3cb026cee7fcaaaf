import { formatMs } from '#common/format/duration.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getDisplayName } from '../../../common/picture/sceneHelpers.ts';
import { describeFailedShare, describeWholeWait } from '../../../common/programs/extent.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Check, Harm } from '../../../common/programs/program.ts';
import type { Entry, Kind, WorkQueue } from '../../model/types.ts';

/* The checks read what happened at the queue and the stores. They never look at how a program is written. */

type Run = RecordedRun<WorkQueue>;

const listOfJob = <K extends Kind>(run: Run, kind: K, job: number) =>
  listEntries(run, kind).filter(({ data }) => (data as { readonly itemId?: number }).itemId === job);

const hasEntry = (run: Run, kind: Kind, job: number): boolean => listOfJob(run, kind, job).length > 0;

const isPoison = (run: Run, job: number): boolean => listOfJob(run, 'itemCreated', job).some(({ data }) => data.poison);

const isInQueue = (run: Run, job: number): boolean =>
  !hasEntry(run, 'itemDeleted', job) && !hasEntry(run, 'itemDeadLettered', job);

const formatRunLength = ({ end }: Run): string => formatMs(microsToMs(end.nowMicros));

function createJobHarm(run: Run, job: number, atMicros: Micros, predicate: string): Harm {
  const events = listOfJob(run, 'visibilityExpired', job)
    .filter((expiry) => expiry.atMicros <= atMicros)
    .map((expiry) => ({ atMicros: expiry.atMicros, process: expiry.data.holder, text: 'visibility timeout expired' }));
  // No call is about a job that was never delivered, so its evidence is what the workers did instead.
  const subject = hasEntry(run, 'itemDelivered', job) ? `job ${job}` : undefined;
  return { atMicros, sentence: `Job ${job} ${predicate}.`, subject, events };
}

/** A check that reports the earliest harm to any job. */
const checkEachJob = (title: string, findHarm: (run: Run, job: number) => Harm | undefined): Check<WorkQueue> => ({
  title,
  findHarm(run) {
    const jobs = [...new Set(listEntries(run, 'itemEnqueued').map(({ data }) => data.itemId))];
    const harms = jobs.flatMap((job) => findHarm(run, job) ?? []);
    const [first] = harms.toSorted((a, b) => a.atMicros - b.atMicros);
    return first && { ...first, extent: first.extent ?? describeFailedShare(harms.length, jobs.length, 'jobs') };
  },
});

function describeQueued(run: Run, job: number): Harm {
  const deliveries = listOfJob(run, 'itemDelivered', job).length;
  const history =
    deliveries === 0 ? 'never delivered' : `delivered ${deliveries === 1 ? 'once' : `${deliveries} times`}`;
  const predicate = `is still in the queue after ${formatRunLength(run)}. It was ${history}`;
  return createJobHarm(run, job, run.end.nowMicros, predicate);
}

/** For a job that is neither in the album nor a dead letter. It is called lost only once the picture shows it so. */
function describeUnfinished(run: Run, job: number): Harm {
  if (isInQueue(run, job)) return describeQueued(run, job);
  const [lost] = listOfJob(run, 'jobLost', job);
  const missing = isPoison(run, job) ? 'in the dead-letter queue' : 'in the album';
  if (lost === undefined) return createJobHarm(run, job, run.end.nowMicros, `has left the queue but isn’t ${missing}`);
  const reason = hasEntry(run, 'resultIgnored', job)
    ? 'the album ignored its thumbnail because another job had already used the same key'
    : `it was deleted from the queue but isn’t ${missing}`;
  return createJobHarm(run, job, lost.atMicros, `is lost: ${reason}`);
}

/** A redrive would repeat a dead letter, so a valid job must not be one, even if it was saved too. */
export const goodJobsSaved = checkEachJob('Every valid job reaches the album', (run, job) => {
  if (isPoison(run, job)) return undefined;
  const [deadLetter] = listOfJob(run, 'letterArrived', job);
  if (deadLetter !== undefined)
    return createJobHarm(run, job, deadLetter.atMicros, 'is a valid job, but it ended up in the dead-letter queue');
  return hasEntry(run, 'effectApplied', job) ? undefined : describeUnfinished(run, job);
});

export const poisonSetAside = checkEachJob('Poison messages become dead letters', (run, job) =>
  isPoison(run, job) && !hasEntry(run, 'letterArrived', job) ? describeUnfinished(run, job) : undefined,
);

export const noDuplicates = checkEachJob('No duplicates in the album', (run, job) => {
  const [, duplicate] = listOfJob(run, 'effectApplied', job);
  return duplicate && createJobHarm(run, job, duplicate.atMicros, 'was saved twice, so the album has a duplicate');
});

/** `untilMs` is the level's length. */
export const queueEmptyWithin = (untilMs: number) =>
  checkEachJob(`The queue is empty within ${formatMs(untilMs)}`, (run, job) =>
    isInQueue(run, job) ? describeQueued(run, job) : undefined,
  );

/** A job that can be delivered again counts as retried, because a program can't help it if all workers are busy. */
export function findRetry({ entries }: Run, failure: Entry<'workFailed'>): TraceEntry<WorkQueue> | undefined {
  return entries.find((entry) => {
    if (entry.id <= failure.id) return false;
    switch (entry.kind) {
      case 'workStarted':
      case 'itemVisible':
      case 'visibilityExpired':
        return entry.data.itemId === failure.data.itemId;
      case 'itemReleased':
        return entry.data.itemId === failure.data.itemId && entry.data.delayMs === 0;
      default:
        return false;
    }
  });
}

export const firstRetryWithin = (limitMs: number) =>
  checkEachJob(`A job’s first retry comes within ${formatMs(limitMs)}`, (run, job) => {
    const [failure] = listOfJob(run, 'workFailed', job);
    if (failure === undefined) return undefined;
    const dueMicros = failure.atMicros + msToMicros(limitMs);
    const [givenUp] = [...listOfJob(run, 'itemDeadLettered', job), ...listOfJob(run, 'jobLost', job)];
    const waitEndMicros = (findRetry(run, failure) ?? givenUp)?.atMicros;
    if ((waitEndMicros ?? run.end.nowMicros) <= dueMicros) return undefined;
    const predicate = `failed ${formatMs(limitMs)} ago and is still waiting for its first retry`;
    return {
      ...createJobHarm(run, job, dueMicros, predicate),
      extent: describeWholeWait(failure.atMicros, waitEndMicros),
    };
  });

export const refusedAtMost = (limit: number): Check<WorkQueue> => ({
  title: `At most ${limit} refused calls`,
  findHarm(run) {
    const refusals = listEntries(run, 'callRefused');
    const excess = refusals[limit];
    const sentence = `In the whole run, the photo store refused ${refusals.length} calls. This level allows only ${limit}.`;
    return excess && { atMicros: excess.atMicros, subject: `job ${excess.data.itemId}`, sentence };
  },
});

export const listPolls = (run: Run, worker: Address) =>
  listEntries(run, 'messageSent').filter(({ address, data }) => address === worker && data.message.kind === 'receive');

/** An idle worker renews its long poll, so the period must be longer than one poll. */
function findAbsentWorker(run: Run, fromMicros: Micros, toMicros: Micros): Address | undefined {
  const isInPeriod = ({ atMicros }: TraceEntry<WorkQueue>) => fromMicros <= atMicros && atMicros <= toMicros;
  return getProcesses(run.end, 'worker').find(({ address }) => !listPolls(run, address).some(isInPeriod))?.address;
}

export const workersResumeWithin = (limitMs: number): Check<WorkQueue> => ({
  title: `All workers ask for jobs within ${formatMs(limitMs)} of recovery`,
  findHarm(run) {
    const recovery = listEntries(run, 'outageEnded').at(-1);
    if (recovery === undefined) return undefined;
    const dueMicros = recovery.atMicros + msToMicros(limitMs);
    const worker = findAbsentWorker(run, recovery.atMicros, dueMicros);
    if (worker === undefined || dueMicros > run.end.nowMicros) return undefined;
    const sentence = `${getDisplayName(worker)} hasn’t asked for a job since the outage ended ${formatMs(limitMs)} ago.`;
    const nextPoll = listPolls(run, worker).find(({ atMicros }) => atMicros > dueMicros);
    const extent = describeWholeWait(recovery.atMicros, nextPoll?.atMicros);
    return { atMicros: dueMicros, processes: [worker], sentence, extent };
  },
});

const MINUTE_MICROS = 60_000_000;

/** The other workers hide a stuck one from every check of the jobs. */
export const workersSurvive: Check<WorkQueue> = {
  title: 'All workers still ask for jobs in the last minute',
  findHarm(run) {
    const { nowMicros } = run.end;
    const worker = findAbsentWorker(run, nowMicros - MINUTE_MICROS, nowMicros);
    if (worker === undefined) return undefined;
    const sentence = `${getDisplayName(worker)} hasn’t asked for a job in the last minute.`;
    return { atMicros: nowMicros, processes: [worker], sentence };
  },
};
