import { expect } from 'vitest';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { runScenario, startRun } from '#runs/analysis/run.ts';
import {
  createScenarioFromLog,
  type ImportedLog,
  inferSettings,
  type LogScenarioOptions,
  type QueueLog,
} from '#tools/log-parser/index.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

type Attempt = { job: number; worker: string; startMs: number; endMs: number | undefined; isDone: boolean };

const byStart = (a: Attempt, b: Attempt) => a.startMs - b.startMs || a.job - b.job;

/** Every attempt of a run, read from its trace. */
function collectAttempts(scenario: Parameters<typeof startRun>[0]): readonly Attempt[] {
  const attempts: Attempt[] = [];
  const open = new Map<string, Attempt>();
  const run = startRun(scenario, getWorld('work-queue')!, {
    onEntry({ kind, address, atMicros, data }) {
      const atMs = microsToMs(atMicros);
      if (kind === 'workStarted') {
        const attempt = { job: data.itemId as number, worker: address, startMs: atMs, endMs: undefined, isDone: false };
        attempts.push(attempt);
        open.set(address, attempt);
      } else if (kind === 'workFinished' || kind === 'workFailed') {
        Object.assign(open.get(address)!, { endMs: atMs, isDone: kind === 'workFinished' });
      }
    },
  });
  run.runUntil(scenario.untilMs * 1_000);
  return attempts.sort(byStart);
}

/** Asserts that the scenario made from a log reproduces each attempt's worker, start and end. */
export function expectReplayMatchesLog(log: QueueLog, options: LogScenarioOptions = {}): void {
  const checked = checkScenario(createScenarioFromLog(log, inferSettings(log), options) as never, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const recorded = log.jobs.flatMap(({ attempts }, index) =>
    attempts.map(({ worker, startMs, workMs, end }): Attempt => {
      const endMs = end === 'unknown' ? undefined : startMs + workMs;
      return { job: index + 1, worker: `worker-${worker}`, startMs, endMs, isDone: end === 'done' };
    }),
  );
  expect(collectAttempts(checked.value)).toEqual(recorded.sort(byStart));
}

export function toCheckedScenario({ played, settings }: ImportedLog) {
  const checked = checkScenario(createScenarioFromLog(played, settings) as never, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

/** Asserts that a log's replay ends with the report's fates, except for the jobs that it says it leaves out. */
export function expectReplayMatchesReport(log: ImportedLog): void {
  const { report, played } = log;
  const { measures } = runScenario(toCheckedScenario(log), getWorld('work-queue')!);
  const { done, doneAfterRetry, waitingForRetry, failed, kept, discarded, noEnd } = report.fates;
  const keptInReplay = played.jobs.filter(({ fate }) => fate === 'kept').length;
  const leftOut = report.jobCount - played.jobs.length;
  expect(measures).toMatchObject({
    completions: done + doneAfterRetry,
    deadLetters: keptInReplay,
    lost: failed + discarded + kept - keptInReplay - leftOut,
    open: waitingForRetry + noEnd,
  });
}
