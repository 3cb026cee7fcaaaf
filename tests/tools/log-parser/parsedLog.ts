import { expect } from 'vitest';
import { type ParsedLog, readLog } from '#tools/log-parser/readLog.ts';

export const START_MS = Date.UTC(2026, 2, 9, 10, 15);
export const at = (ms: number): string => new Date(START_MS + ms).toISOString();
export const toJsonLines = (values: readonly object[]): string =>
  values.map((value) => JSON.stringify(value)).join('\n');

/** Reads a log that must be accepted, and whose report must add up. */
export function parse(text: string): ParsedLog {
  const result = readLog(text);
  if (!result.ok) throw new Error(result.problem.sentence);
  const { used, skipped, total } = result.report;
  expect(used).toBeGreaterThan(0);
  expect(skipped.reduce((sum, { count }) => sum + count, used)).toBe(total);
  return result;
}

/** Each job as "name: failed (its error), done". */
export const listJobs = ({ log }: ParsedLog): readonly string[] =>
  log.jobs.map(
    ({ name, attempts }) =>
      `${name}: ${attempts.map(({ end, error }) => (error ? `${end} (${error})` : end)).join(', ')}`,
  );

/**
 * A job a minute, for each word of `jobs`. Each letter is an attempt of a second, 10 s after the last: `d` is done, and
 * any other fails with its entry in `errors`, or else with an error named after the letter. Capitals are a second class.
 */
export function createAttemptsCsv(jobs: string, errors: Readonly<Record<string, string>> = {}): string {
  const rows = jobs.split(' ').flatMap((word, job) =>
    [...word.toLowerCase()].map((letter, index) => {
      const startMs = job * 60_000 + index * 10_000;
      const outcome = letter === 'd' ? ['done', ''] : ['failed', errors[letter] ?? `error ${letter}`];
      return [`j${job}`, /[A-Z]/.test(word) ? 'Label' : 'Mail', at(startMs), at(startMs + 1_000), ...outcome].join();
    }),
  );
  return ['job_id,job_type,started_at,finished_at,status,error_message', ...rows].join('\n');
}
