import { formatCount } from '#common/format/format.ts';
import { type ConfigProblem, type JobTimes, type Outcome, type Settings, time } from './rule.ts';

/** A pass that uses more than this part of its limit is tight. A fix leaves that much room if it can. */
export const HEADROOM = 2;

/** A full batch with the longest job in it. */
export const getWorstCaseMs = (count: number, { usualMs, longestMs }: JobTimes): number =>
  (count - 1) * usualMs + longestMs;

/** "99 × 2 s + 4 min = 7 min 18 s", for a batch of two or more. */
export function formatWorstCase(count: number, jobs: JobTimes): string {
  const sum =
    jobs.longestMs === jobs.usualMs
      ? `${formatCount(count)} × ${time(jobs.usualMs)}`
      : `${formatCount(count - 1)} × ${time(jobs.usualMs)} + ${time(jobs.longestMs)}`;
  return `${sum} = ${time(getWorstCaseMs(count, jobs))}`;
}

/** A batch size that fits into `limitMs`, with headroom if the longest job leaves any. It has one significant digit. */
export function getSafeBatchSize(limitMs: number, { usualMs, longestMs }: JobTimes): number {
  const roomMs = HEADROOM * longestMs <= limitMs ? limitMs / HEADROOM - longestMs : (limitMs - longestMs) / HEADROOM;
  const digits = String(Math.max(1, 1 + Math.floor(roomMs / usualMs)));
  return Number(digits[0]!.padEnd(digits.length, '0'));
}

export type TimeLimit<S extends Settings> = {
  readonly limitMs: number;
  /** How many jobs share the limit. */
  readonly count: number;
  readonly noun: 'job' | 'record';
  /** "the max poll interval is 5 min" */
  readonly limit: string;
  /** "A full batch takes 500 × 1 s = 8 min 20 s" */
  describeWork(jobs: JobTimes): string;
  /** "A poll returns up to 500 records". It replaces `describeWork` if the user gave no job time. */
  readonly rule: string;
  readonly problem: ConfigProblem<S>;
  /** For a batch that fits until the longest job is in it. */
  readonly slowProblem?: ConfigProblem<S>;
  readonly consequence: string;
};

/** Compares the worst case with a limit. Without a job time, it only states the limit. */
export function judgeTimeLimit<S extends Settings>(jobs: JobTimes | undefined, timeLimit: TimeLimit<S>): Outcome<S> {
  const { limitMs, count, noun, limit, problem, slowProblem = problem } = timeLimit;
  const ms = Math.floor(limitMs / count);
  const each = `${time(ms === 0 ? limitMs / count : ms)} a ${noun}`;
  const budget = { id: problem.id, ms, isTight: false };
  if (jobs === undefined) return { budget, margin: `${timeLimit.rule}, and ${limit}. It breaks above ${each}.` };

  const worstMs = getWorstCaseMs(count, jobs);
  const work = timeLimit.describeWork(jobs);
  if (worstMs > limitMs) {
    const isSlowJob = count * jobs.usualMs <= limitMs;
    const oneJob = `${time(limitMs - (count - 1) * jobs.usualMs)} for one ${noun}`;
    return {
      budget,
      problem: isSlowJob ? slowProblem : problem,
      threshold: `Breaks above ${isSlowJob ? oneJob : each}.`,
      explanation: `${work}, but ${limit}. ${timeLimit.consequence}`,
    };
  }
  const isTight = HEADROOM * worstMs > limitMs;
  const isUneven = count > 1 && jobs.longestMs > jobs.usualMs;
  const verdict = isTight
    ? `That is tight: it uses ${Math.floor((100 * worstMs) / limitMs)}% of the limit, so a slow day can break it.`
    : `It breaks at about ${each}${isUneven ? ', on average' : ''}.`;
  return { budget: { ...budget, isTight }, margin: `${work}, and ${limit}. ${verdict}` };
}
