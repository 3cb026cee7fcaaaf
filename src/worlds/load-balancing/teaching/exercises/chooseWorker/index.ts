import { formatExactMs } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import { type RecordedRun, RunHistory } from '#engine/narration/runHistory.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { getCallsUntil, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { getEntryJobId } from '../../../../common/exercises/unfinishedJobs.ts';
import { CHOOSE_WORKER, toWorkerName } from '../../../model/protocol/rules.ts';
import type { Distribution } from '../../../model/types.ts';
import { getWorkerLoads } from '../../../model/workerLoads.ts';
import { type DispatchCall, describeIgnoredFailures, describeOverload, isShortestQueueChosen } from './mistakes.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const LONG_WAIT_MICROS = msToMicros(10_000);
const MAX_LONG_WAIT_SHARE = 0.05;
const MAX_FAILURE_SHARE = 0.1;

/** Fails when the share of long waits exceeds the limit, and reports the queue lengths at that time. */
function checkLongWaits(run: RecordedRun<Distribution>, calls: readonly DispatchCall[]): CheckFailure | undefined {
  const uploads = getEntriesOfKind(run, 'itemCreated');
  const started = new Map(getEntriesOfKind(run, 'workStarted').map((entry) => [getEntryJobId(entry), entry.atMicros]));
  const endMicros = msToMicros(run.scenario.untilMs);
  const tooLate = uploads.filter(
    (entry) => (started.get(getEntryJobId(entry)) ?? endMicros) - entry.atMicros >= LONG_WAIT_MICROS,
  )[Math.floor(uploads.length * MAX_LONG_WAIT_SHARE)];
  if (tooLate === undefined) return undefined;
  const atMicros = tooLate.atMicros + LONG_WAIT_MICROS;
  const [longest, ...others] = getWorkerLoads(new RunHistory(run, atMicros), () => true).toSorted(
    (a, b) => b.waiting.length - a.waiting.length,
  );
  const rest = sumBy(others, ({ waiting }) => waiting.length);
  const because = `${capitalize(formatEntryTime({ atMicros }))} ${withDisplayNames(run.world, longest!.worker)} had ${longest!.waiting.length} jobs in its queue, and the others ${rest === 0 ? 'had none' : `had ${rest} together`}.`;
  return withMistake({ atMicros, because }, describeOverload(getCallsUntil(calls, atMicros), longest!.worker));
}

/** Fails when the share of failed jobs exceeds the limit, and reports how many jobs the broken worker received. */
function checkFailureShare(run: RecordedRun<Distribution>, calls: readonly DispatchCall[]): CheckFailure | undefined {
  const uploads = getEntriesOfKind(run, 'itemCreated').length;
  const failure = getEntriesOfKind(run, 'workFailed')[Math.floor(uploads * MAX_FAILURE_SHARE)];
  if (failure === undefined) return undefined;
  const { address, atMicros } = failure;
  const dispatchCounts = new Map<string, number>();
  for (const { data } of getEntriesOfKind(run, 'jobDispatched'))
    dispatchCounts.set(data.to, (dispatchCounts.get(data.to) ?? 0) + 1);
  const received = dispatchCounts.get(address)!;
  const isFavourite = [...dispatchCounts].every(([worker, count]) => worker === address || count * 1.25 < received);
  const choices = calls.filter(({ answer }) => answer === address);
  const what =
    isFavourite && calls.every(isShortestQueueChosen)
      ? `fails each job in ${formatExactMs(run.scenario.parameters.failAfterMs)}, so its queue is soon the shortest again`
      : 'fails every job';
  const because = `${withDisplayNamesCapitalised(run.world, address)} ${what}. By the end it had received ${received} of ${uploads} jobs.`;
  return withMistake({ atMicros, because }, describeIgnoredFailures(choices));
}

export const chooseWorker: Exercise<Distribution> = {
  id: 'choose-worker',
  workshop: 2,
  rule: CHOOSE_WORKER.name,
  validateDecision: CHOOSE_WORKER.validate,
  serializeAnswer: toWorkerName,
  api: [
    { signature: 'worker.waiting', description: 'jobs in its own queue, including the one in progress' },
    { signature: 'worker.failed', description: 'how many of its last ten jobs failed' },
    { signature: 'worker.name', type: 'string', description: "'worker-2'" },
    { signature: 'job.number', description: '1 for the first job' },
    { signature: 'job.random', description: 'between 0 and 1, new for each job' },
  ],
  question: 'Who gets the next job?',
  task: 'Choose a worker for each job, so that customers don’t wait long and few jobs fail. Round robin is fair to the workers, but a worker may be slow or fail every job. Even if they all fail, you must choose one.',
  lesson: 'A worker with a short queue may be fast, or it may fail every job.',
  ...parseRuleVersions(versions, text, CHOOSE_WORKER.name, '\n'),
  multipleChoiceIds: ['starter', 'shortest-queue', 'solution', 'healthy-at-random'],
  testCases: [
    {
      id: 'slow-worker',
      label: 'One worker is slow',
      preset: 'one-slow-worker',
      untilMs: 60_000,
      parameters: { arrivalRatePerSecond: 2.4 },
      stressParameters: { arrivals: 'poisson' },
    },
    {
      id: 'broken-worker',
      label: 'One worker fails every job',
      preset: 'broken-worker',
      untilMs: 60_000,
      parameters: { arrivalRatePerSecond: 1.8, arrivals: 'poisson' },
    },
    {
      id: 'eight-workers',
      label: 'Two of eight workers are slow',
      preset: 'one-slow-worker',
      untilMs: 45_000,
      parameters: { workers: 8, arrivalRatePerSecond: 5 },
      script: [
        { atMs: 3_000, do: 'slow', target: 'worker-1', factor: 4 },
        { atMs: 3_000, do: 'slow', target: 'worker-8', factor: 4 },
      ],
    },
    {
      id: 'long-jobs',
      label: 'Long jobs come in pairs',
      preset: 'one-slow-worker',
      untilMs: 300_000,
      // Most workers are idle, but a job that queues behind even one other waits too long.
      parameters: { workers: 8, processingMs: 12_000, arrivals: 'bursts', burstSize: 2, arrivalRatePerSecond: 0.15 },
      script: [],
    },
    {
      id: 'burst',
      label: 'A burst keeps all workers busy',
      preset: 'one-slow-worker',
      untilMs: 20_000,
      parameters: { arrivals: 'bursts', burstSize: 24, itemCount: 24, arrivalRatePerSecond: 12 },
      script: [],
    },
    {
      id: 'three-workers',
      label: 'One of three workers fails every job',
      preset: 'broken-worker',
      untilMs: 60_000,
      parameters: { workers: 3, arrivalRatePerSecond: 1.8, arrivals: 'even', processingMs: 800 },
      script: [{ atMs: 4_000, do: 'set', parameter: 'brokenWorkers', value: [1] }],
    },
    {
      id: 'all-broken',
      label: 'Every worker fails',
      preset: 'broken-worker',
      untilMs: 20_000,
      parameters: { workers: 3, arrivalRatePerSecond: 2, arrivals: 'even' },
      script: [{ atMs: 0, do: 'set', parameter: 'brokenWorkers', value: [1, 2, 3] }],
    },
  ],
  checks: [
    {
      id: 'short-waits',
      title: '95 of 100 customers wait less than 10 s',
      testCases: ['slow-worker', 'eight-workers', 'long-jobs', 'burst', 'all-broken'],
      findFailure: checkLongWaits,
    },
    {
      id: 'few-failures',
      title: 'At most one job in ten fails',
      testCases: ['broken-worker', 'three-workers'],
      findFailure: checkFailureShare,
    },
  ],
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random faults',
      preset: 'one-slow-worker',
      untilMs: 60_000,
      parameters: { arrivalRatePerSecond: 2 },
      script: [],
      stressParameters: { arrivals: 'poisson' },
      faults: { kinds: ['slow', 'pause'], everyMs: 8_000, longestMs: 15_000 },
    },
    check: {
      id: 'random-faults',
      title: 'Random faults: 95 of 100 customers wait less than 10 s',
      testCases: ['random-faults'],
      findFailure: checkLongWaits,
    },
  },
  hints: [
    { checkId: 'short-waits', text: 'Watch which worker’s queue grows.' },
    {
      checkId: 'short-waits',
      text: '`workers.toSorted((a, b) => a.waiting - b.waiting)[0]` is the worker with the shortest queue.',
    },
    {
      checkId: 'few-failures',
      text: 'A worker that fails every job soon has an empty queue again. Use `worker.failed` to spot it.',
    },
  ],
};
