import { greatest, group } from 'd3-array';
import { formatDuration } from '#common/format/duration.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { formatTimesDone, nameOrCount } from '#engine/scene/result/factText.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Entry } from '../../model/types.ts';
import { type Attempt, countEffects, isDeadLetter, isLost, type Job } from './jobs.ts';

const countFailures = ({ attempts }: Job) => attempts.filter(({ outcome }) => outcome === 'failed').length;
const wasDeadLetter = ({ events }: Job) => events.some(({ kind }) => kind === 'itemDeadLettered');
const wasGivenUp = ({ events }: Job) =>
  events.some((entry) => entry.kind === 'itemDeleted' && entry.data.why === 'givenUp');
const name = (jobs: readonly Job[]) => nameOrCount(jobs.map(({ id }) => id));

/** One lane for each job: its attempts, its waits, and how it ended. */
export function getJobLaneFacts(trace: readonly Entry[], jobs: readonly Job[], untilMicros: Micros): ResultFact[] {
  const describeOutcome = createOutcomeDescriber(jobs, trace);
  return [
    ...jobs.flatMap((job): ResultFact[] => [
      ...job.attempts.map((attempt) => describeAttempt(job, attempt, untilMicros)),
      ...getWaits(job, untilMicros),
      ...(job.attempts.length > 0 || isLost(job) || isDeadLetter(job)
        ? [{ job: job.id, label: 'done', shape: 'total', fromMicros: untilMicros, ...describeOutcome(job) } as const]
        : []),
    ]),
    ...trace.flatMap(getIntervention),
  ];
}

function describeAttempt({ id: job }: Job, attempt: Attempt, untilMicros: Micros): ResultFact {
  const { fromMicros, toMicros = untilMicros, outcome, result } = attempt;
  const bar = { kind: 'attempt', job, fromMicros, toMicros };
  if (result?.kind === 'effectApplied' && result.data.times > 1) {
    const sentence = `Job ${job} was done again.`;
    return {
      ...bar,
      kind: 'repeat',
      label: 'again',
      shortLabel: '✓',
      tone: 'duplicate',
      shape: 'solid',
      sentence,
      severity: FACT_SEVERITY.moderate,
    };
  }
  if (result !== undefined || outcome === 'done')
    return { ...bar, label: 'succeeds', shortLabel: '✓', tone: 'working' };
  if (outcome === undefined) return { ...bar, label: 'runs', tone: 'waiting' };
  const label = {
    failed: 'fails',
    crashed: 'its worker crashes',
    stopped: 'its worker stops',
    interrupted: 'interrupted',
  }[outcome];
  return { ...bar, label, shortLabel: '✕', tone: 'failed' };
}

/** The times that a job spends waiting for its retry, or as a dead letter. */
function getWaits({ id: job, events }: Job, untilMicros: Micros): ResultFact[] {
  return events.flatMap((entry, index): ResultFact[] => {
    const isBackoff = entry.kind === 'itemReleased' && entry.data.delayMs > 0;
    if (!isBackoff && entry.kind !== 'itemDeadLettered') return [];
    const period = { job, fromMicros: entry.atMicros, toMicros: events[index + 1]?.atMicros ?? untilMicros };
    if (isBackoff) return [{ ...period, kind: 'backoff', label: 'waits', tone: 'waiting', shape: 'line' }];
    return [{ ...period, kind: 'deadLetter', label: 'dead letter', tone: 'failed', shape: 'dashed' }];
  });
}

type Outcome = Pick<ResultFact, 'kind' | 'result' | 'tone' | 'sentence' | 'severity'> & { readonly label?: string };

const isRedrive = (entry: Entry) => entry.kind === 'commanded' && entry.data.command.do === 'redrive';
const isFix = (entry: Entry) =>
  entry.kind === 'parameterChanged' && entry.data.name === 'poisonMended' && entry.data.value === true;

/** For each of these former dead letters, a sentence about the redrive that it needed. */
function describeRedrives(redriven: readonly Job[], trace: readonly Entry[]): ReadonlyMap<Job, string> {
  const redrives = trace.filter(isRedrive);
  const fixId = trace.find(isFix)?.id ?? Number.POSITIVE_INFINITY;
  const findRedrive = ({ events }: Job) => {
    const back = events[events.findLastIndex(({ kind }) => kind === 'itemDeadLettered') + 1];
    return redrives.findLast(({ id }) => back !== undefined && id < back.id);
  };
  const nameRedrive = (redrive: Entry | undefined) => {
    if (redrive === undefined) return 'A redrive';
    const when = redrives.length > 1 ? ` at ${formatDuration(redrive.atMicros)}` : '';
    return `${redrive.id > fixId ? 'After the fix, the' : 'The'} redrive${when}`;
  };
  const sentences = [...group(redriven, findRedrive)].flatMap(([redrive, jobs]) => {
    const sentence = `${nameRedrive(redrive)} got ${name(jobs)} done.`;
    return jobs.map((job) => [job, sentence] as const);
  });
  return new Map(sentences);
}

/** The sentences are about all jobs that ended alike. */
function createOutcomeDescriber(jobs: readonly Job[], trace: readonly Entry[]): (job: Job) => Outcome {
  const lost = jobs.filter(isLost);
  const dead = jobs.filter(isDeadLetter);
  const done = jobs.filter((job) => countEffects(job) === 1);
  const luckiest = greatest(
    done.filter((job) => !wasDeadLetter(job) && countFailures(job) > 0),
    countFailures,
  );
  const lostSentence = lost.every(wasGivenUp)
    ? `${capitalize(name(lost))} ran out of attempts.`
    : `${capitalize(name(lost))} ${lost.length === 1 ? 'was' : 'were'} lost.`;
  const deadSentence = `${capitalize(name(dead))} ${dead.length === 1 ? 'is a dead letter' : 'are dead letters'}.`;
  const redrivenSentences = describeRedrives(done.filter(wasDeadLetter), trace);
  return (job) => {
    if (isLost(job))
      return {
        kind: 'lostJob',
        label: '',
        result: 'lost',
        tone: 'failed',
        sentence: lostSentence,
        severity: FACT_SEVERITY.serious,
      };
    if (isDeadLetter(job))
      return {
        kind: 'deadJob',
        label: '',
        result: 'dead letter',
        tone: 'failed',
        sentence: deadSentence,
        severity: FACT_SEVERITY.minor,
      };
    const count = countEffects(job);
    const outcome = {
      result: formatTimesDone(count),
      tone: count > 1 ? 'duplicate' : count === 1 ? 'working' : 'soft',
    } as const;
    if (count === 1 && wasDeadLetter(job))
      return { ...outcome, kind: 'redrivenJob', sentence: redrivenSentences.get(job) };
    if (job !== luckiest) return { ...outcome, kind: 'outcome' };
    return {
      ...outcome,
      kind: 'savedJob',
      sentence: `Job ${job.id} failed ${formatTimes(countFailures(job))}, and was then done.`,
    };
  };
}

function getIntervention(entry: Entry): ResultFact[] {
  const moment = { kind: 'intervention', tone: 'active', fromMicros: entry.atMicros } as const;
  if (isRedrive(entry)) return [{ ...moment, label: 'redrive' }];
  return isFix(entry) ? [{ ...moment, label: 'fix', tone: 'working' }] : [];
}
