import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env, Micros } from '#engine/simulation/kernel/types.ts';
import { parseEvidence, type RetryEvidence } from '#engine/simulation/log-evidence/errorGroup.ts';
import { isRetryPending, type NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import { fitPoisonModel } from '#engine/simulation/log-evidence/poisonModel.ts';

/*
 * Jobs imported from the log of a real queue. Each job carries its own recorded outcomes, so no process needs the whole
 * log, and a job behaves the same on any worker.
 */

/**
 * How a recorded attempt ended. `failedInOutage`: many other jobs failed at that time, so it says nothing about the
 * job. `failedAtShutdown`: its worker stopped, and put the job back in the queue. `unknown`: its worker disappeared.
 * `repeated`: it didn't fail, but its job ran again.
 */
type RecordedEnd = 'done' | 'failed' | 'failedInOutage' | 'failedAtShutdown' | 'repeated' | 'unknown';

export type RecordedAttempt = {
  /** The number of the worker, from 1. It is 0 if the record names no workers. */
  readonly worker: number;
  readonly startMicros: Micros;
  readonly workMicros: Micros;
  readonly end: RecordedEnd;
  /** The log doesn't say that it failed. */
  readonly isAssumed?: true;
};

/** Jobs are numbered in order of arrival. */
export type RecordedJob = {
  readonly arrivedMicros: Micros;
  readonly attempts: readonly RecordedAttempt[];
  /** Whether a retry follows its last attempt, if that failed. Without it, the job is assumed to be given up. */
  readonly nextRetry?: NextRetry;
  /** The class of its last error. Only explanations read it. */
  readonly evidence?: RetryEvidence;
  /** Its last failure repeats. Only links from releases up to 1.9 have this. */
  readonly hasPermanentError?: true;
  /** No job of its class succeeds in the log. */
  readonly hasFailingClass?: true;
  /** The log has kept other jobs but not this one, or has discarded it. */
  readonly isUnkept?: true;
  readonly isDiscarded?: true;
  readonly name?: string;
};

/**
 * The log as stored in a scenario: one string per column, with times in whole milliseconds, separated by spaces.
 * `arrivals` holds inter-arrival times, and `waits` the wait before each attempt. Without `waits` and `workers` it
 * holds only the workload, not the queue's scheduling.
 */
export type RecordText = {
  readonly arrivals: string;
  readonly attempts: string;
  /** The duration of each attempt. */
  readonly works: string;
  /** One symbol per attempt (see `END_BY_SYMBOL`). */
  readonly ends: string;
  readonly waits?: string;
  readonly workers?: string;
  /** One symbol per job (see `NEXT_RETRY_BY_SYMBOL`), or a dot. */
  readonly retries?: string;
  /** One symbol per job (see `EVIDENCE_SYMBOLS`), or a dot. */
  readonly evidence?: string;
  /** One symbol per job: `!` for `hasPermanentError`, or else a dot. */
  readonly permanent?: string;
  /** One symbol per job: `!` if its class never succeeds, or else a dot. */
  readonly failingClass?: string;
  /** One symbol per job: `!` for `isUnkept`, `x` if also `isDiscarded`, or else a dot. */
  readonly unkept?: string;
  readonly names?: string;
};

const END_BY_SYMBOL: { readonly [symbol: string]: RecordedEnd } = {
  '.': 'done',
  '!': 'failed',
  '~': 'failedInOutage',
  '^': 'failedAtShutdown',
  // No outcome was logged, so the failure is assumed.
  '*': 'failed',
  '=': 'repeated',
  '?': 'unknown',
};

const NEXT_RETRY_BY_SYMBOL: { readonly [symbol: string]: NextRetry } = {
  '+': 'announced',
  '?': 'assumed',
  '!': 'ruledOut',
};

const parseNumbers = (text: string): readonly number[] => (text === '' ? [] : text.split(' ').map(Number));

export function parseRecordedJobs(record: RecordText): readonly RecordedJob[] {
  const works = parseNumbers(record.works);
  const waits = record.waits === undefined ? undefined : parseNumbers(record.waits);
  const workers = record.workers === undefined ? undefined : parseNumbers(record.workers);
  const attemptCounts = parseNumbers(record.attempts);
  const names = record.names?.split('\n');
  let arrivedMs = 0;
  let attemptIndex = 0;
  return parseNumbers(record.arrivals).map((gapMs, index) => {
    arrivedMs += gapMs;
    let readyMs = arrivedMs;
    const attempts = Array.from({ length: attemptCounts[index]! }, (): RecordedAttempt => {
      const startMs = readyMs + (waits?.[attemptIndex] ?? 0);
      const workMs = works[attemptIndex]!;
      const symbol = record.ends[attemptIndex]!;
      const worker = workers?.[attemptIndex] ?? 0;
      readyMs = startMs + workMs;
      attemptIndex += 1;
      return {
        worker,
        startMicros: msToMicros(startMs),
        workMicros: msToMicros(workMs),
        end: END_BY_SYMBOL[symbol]!,
        ...(symbol === '*' && { isAssumed: true }),
      };
    });
    const name = names?.[index];
    const nextRetry = NEXT_RETRY_BY_SYMBOL[record.retries?.[index] ?? '.'];
    const evidence = parseEvidence(record.evidence?.[index]);
    return {
      arrivedMicros: msToMicros(arrivedMs),
      attempts,
      ...(nextRetry && { nextRetry }),
      ...(evidence && { evidence }),
      ...(record.permanent?.[index] === '!' && { hasPermanentError: true }),
      ...(record.failingClass?.[index] === '!' && { hasFailingClass: true }),
      ...(record.unkept?.[index] === '!' && { isUnkept: true }),
      ...(record.unkept?.[index] === 'x' && { isUnkept: true, isDiscarded: true }),
      ...(name !== undefined && { name }),
    };
  });
}

/** An attempt whose outcome can be attributed to the job itself. */
type AttemptSample = { readonly workMicros: Micros; readonly fails: boolean };

/** The outcomes that an imported job carries. Released traces have these field names, so they can't change. */
export type RecordedOutcomes = {
  /** For an exact replay of the log (`asRecorded`): all attempts, with their times and workers. */
  readonly asItWas: readonly RecordedAttempt[];
  /**
   * For a simulation: the outcome of each attempt, whenever it runs. First come the recorded outcomes that the job
   * itself caused, and then samples from the whole log. The last one repeats.
   */
  readonly own: readonly AttemptSample[];
  /** The job was waiting for a retry when the log ended. */
  readonly awaitsRetry?: true;
  /** In a replay, it doesn't go to the dead-letter queue. */
  readonly isUnkept?: true;
};

const getAttemptOutcomes = ({ attempts }: RecordedJob): readonly AttemptSample[] =>
  attempts.flatMap(({ workMicros, end }) =>
    end === 'done' || end === 'failed' ? [{ workMicros, fails: end === 'failed' }] : [],
  );

/** Statistics for sampling attempts that the log doesn't contain. These field names are released too. */
export type AttemptStatistics = {
  /** The attempts of all jobs that eventually succeeded, or of the failed jobs if none did. */
  readonly pool: readonly AttemptSample[];
  /** The probability that a job never succeeds, indexed by its number of failed attempts. */
  readonly broken: readonly number[];
};

/** The maximum number of attempts sampled for a job. After that, the last one repeats. */
const MAX_SAMPLED_ATTEMPTS = 8;

const endsInSuccess = (outcomes: readonly AttemptSample[]): boolean => outcomes.at(-1)?.fails === false;

export function computeAttemptStatistics(jobs: readonly RecordedJob[]): AttemptStatistics {
  const settled = jobs.filter(({ nextRetry }) => !isRetryPending(nextRetry));
  const outcomesByJob = settled.map(getAttemptOutcomes).filter(({ length }) => length > 0);
  const tallies = outcomesByJob.map((outcomes) => ({
    failures: outcomes.filter(({ fails }) => fails).length,
    isDone: endsInSuccess(outcomes),
  }));
  const succeeded = outcomesByJob.filter(endsInSuccess);
  const getPoisonProbability = fitPoisonModel(tallies);
  const maxFailures = tallies.reduce((a, { failures }) => Math.max(a, failures), 0);
  return {
    pool: (succeeded.length === 0 ? outcomesByJob : succeeded).flat(),
    broken: Array.from({ length: maxFailures + 1 }, (_, failures) => getPoisonProbability(failures)),
  };
}

/**
 * A job that succeeded in the log succeeds again with the same duration. Any other job either never succeeds, with a
 * probability estimated from the log, or gets further attempts sampled from the successful jobs. A pending retry is
 * taken to succeed, so that no diagnosis rests on a loss that the log doesn't have. A permanent error repeats.
 */
export function sampleJobOutcomes(
  id: number,
  job: RecordedJob,
  { pool, broken: poisonProbabilities }: AttemptStatistics,
  env: Pick<Env, 'fate'>,
): RecordedOutcomes {
  const outcomes = getAttemptOutcomes(job);
  const withSamples = (samples: readonly AttemptSample[]) => ({
    asItWas: job.attempts,
    own: [...outcomes, ...samples],
    ...(job.isUnkept && { isUnkept: job.isUnkept }),
  });
  if (isRetryPending(job.nextRetry)) {
    const { workMicros } = pool.find(({ fails }) => !fails) ?? job.attempts.at(-1) ?? { workMicros: 0 };
    return { ...withSamples([{ workMicros, fails: false }]), awaitsRetry: true };
  }
  const last = outcomes.at(-1);
  const failsPermanently = (job.hasPermanentError || job.hasFailingClass) && last?.fails;
  if (failsPermanently || endsInSuccess(outcomes) || pool.length === 0) return withSamples([]);

  const isPoison = env.fate(`job:${id}:broken`) < poisonProbabilities[outcomes.length]!;
  if (isPoison) return withSamples([{ workMicros: (last ?? pool[0]!).workMicros, fails: true }]);

  const samples: AttemptSample[] = [];
  while (samples.length < MAX_SAMPLED_ATTEMPTS && !endsInSuccess(samples)) {
    const random = env.fate(`job:${id}:recorded:${samples.length}`);
    samples.push(pool[Math.floor(random * pool.length)]!);
  }
  return withSamples(samples);
}
