import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/readLog.ts';
import { listUndoneJobs } from '#tools/log-parser/replay/history/failedJobs.ts';
import { createOverview } from '#tools/log-parser/replay/overview.ts';
import { findExcerpt } from '#tools/log-parser/replay/worstHour.ts';
import { expectReplayMatchesLog } from '../../support/logReplay.ts';

/* The files in `logs/` were written for this project, in the shapes of logs that people have posted. */

type Counts = 'jobs' | 'attempts' | 'done' | 'failedAttempts' | 'crashes' | 'workers' | 'outages' | 'lost';
type Case = Partial<Record<Counts | 'minAttemptMs' | 'maxWaitMs', number>> & {
  /** Text in the refusal. */
  refused?: string;
  /** Text in the overview. */
  says?: string;
  note?: string;
};

const readCase = (name: string) => readFileSync(new URL(`logs/${name}`, import.meta.url));
const CASES = Object.entries<Case>(JSON.parse(readCase('expected.json').toString()));

test.each(CASES.filter(([, { refused }]) => refused === undefined))(
  '%s gives its counts',
  (name, { minAttemptMs = 0, says = '', note: _, ...counts }) => {
    const result = readLog(readCase(name));
    if (!result.ok) throw new Error(result.problem.sentence);
    const { log } = result;
    const attempts = log.jobs.flatMap((job) => job.attempts);
    expect({
      jobs: log.jobs.length,
      attempts: attempts.length,
      done: attempts.filter(({ end }) => end === 'done').length,
      failedAttempts: attempts.filter(({ end }) => end.startsWith('failed')).length,
      crashes: log.lostWorkers.length,
      workers: log.workers.length,
      outages: log.outages.length,
      lost: listUndoneJobs(log).length,
      maxWaitMs: Math.max(...log.jobs.map((job) => (job.attempts[0]?.startMs ?? 0) - job.arrivedMs)),
    }).toMatchObject({ crashes: 0, ...counts });
    expect(Math.min(...attempts.map(({ workMs }) => workMs))).toBeGreaterThanOrEqual(minAttemptMs);
    expect(JSON.stringify(createOverview(result, undefined))).toContain(says);
    expect(result.report).toMatchObject({ unusedFailures: undefined });
    expectReplayMatchesLog(findExcerpt(log)?.log ?? log);
  },
);

test.each(CASES.filter(([, { refused }]) => refused !== undefined))('%s is refused', (name, { refused }) => {
  expect(readLog(readCase(name))).toMatchObject({
    problem: { sentence: expect.stringContaining(refused!) },
    system: expect.any(String),
  });
});
