import { formatExactMs, formatMs } from '#common/format/duration.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import { type Exercise, type ExerciseTestCase, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { getCallsUntil, type RuleCall, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { getEntryJobId } from '../../../../common/exercises/unfinishedJobs.ts';
import { ADMIT, type AdmitQuestion } from '../../../model/protocol/rules.ts';
import type { AnyEntry, Distribution, Entry } from '../../../model/types.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const RUSH_FROM_MS = 20_000;
const RUSH_UNTIL_MS = 50_000;
const MIN_IN_TIME = 180;

type AdmitCall = RuleCall<AdmitQuestion, boolean>;

const isBeforeRush = ({ atMicros }: AnyEntry): boolean => atMicros < msToMicros(RUSH_FROM_MS);

/** What the rule knew when it decided: "behind 8 waiting jobs, with 2 workers that take 1 s a job". */
const describeQueue = ({ question: { queue } }: AdmitCall): string =>
  `behind ${queue.waiting} waiting ${queue.waiting === 1 ? 'job' : 'jobs'}, with ${queue.workers} workers that take ${formatExactMs(queue.jobTakes)} a job`;

function checkServedInTime(run: RecordedRun<Distribution>): CheckFailure | undefined {
  const inTime = getEntriesOfKind(run, 'clientAnswered').length;
  if (inTime >= MIN_IN_TIME) return undefined;
  const [gaveUp, refused] = [getEntriesOfKind(run, 'clientGaveUp'), getEntriesOfKind(run, 'jobRefused')];
  const others = [
    ...(gaveUp.length > 0 ? [`${gaveUp.length} waited for nothing`] : []),
    ...(refused.length > 0 ? [`${refused.length} were rejected`] : []),
  ];
  const because = `Only ${inTime} of ${getEntriesOfKind(run, 'itemCreated').length} customers were served in time. ${others.join(', and ')}.`;
  const { atMicros } = gaveUp[0] ?? refused.find((entry) => !isBeforeRush(entry)) ?? refused[0]!;
  return { atMicros, because };
}

function checkNoWastedAdmission(run: RecordedRun<Distribution>, calls: readonly AdmitCall[]): CheckFailure | undefined {
  const [gaveUp] = getEntriesOfKind(run, 'clientGaveUp');
  if (gaveUp === undefined) return undefined;
  const isAnswer = ({ address, data: { message } }: Entry<'messageDelivered'>) =>
    address === gaveUp.address && 'itemId' in message && message.itemId === gaveUp.data.itemId;
  const answer = getEntriesOfKind(run, 'messageDelivered').find(isAnswer);
  const timeout = formatExactMs(run.scenario.parameters.clientTimeoutMs);
  const then = answer
    ? `Its result came ${formatMs(microsToMs(answer.atMicros - gaveUp.atMicros))} later`
    : 'Its result never came';
  const because = `The customer of job ${getEntryJobId(gaveUp)} left after ${timeout}. ${then}.`;
  const dispatch = getEntriesOfKind(run, 'jobDispatched').find(
    (entry) => getEntryJobId(entry) === getEntryJobId(gaveUp),
  );
  const call = dispatch && getCallsUntil(calls, dispatch.atMicros).at(-1);
  return withMistake({ atMicros: gaveUp.atMicros, because }, call && `Your rule accepted it ${describeQueue(call)}.`);
}

function checkNoRefusalBeforeRush(
  run: RecordedRun<Distribution>,
  calls: readonly AdmitCall[],
): CheckFailure | undefined {
  const first = getEntriesOfKind(run, 'jobRefused').find(isBeforeRush);
  const call = calls.find(({ answer }) => !answer);
  if (first === undefined || call === undefined) return undefined;
  const because = `Job ${getEntryJobId(first)} was rejected ${formatEntryTime(first)}, ${describeQueue(call)}. Its customer was willing to wait ${formatExactMs(call.question.job.customerWaits)}.`;
  return { atMicros: first.atMicros, because };
}

/** A pause can't be predicted, so a few admitted customers may time out. */
const MAX_WASTED_SHARE = 0.15;

function checkWastedShare(run: RecordedRun<Distribution>): CheckFailure | undefined {
  const gaveUp = getEntriesOfKind(run, 'clientGaveUp');
  const admitted = gaveUp.length + getEntriesOfKind(run, 'clientAnswered').length;
  const tooMany = gaveUp[Math.floor(admitted * MAX_WASTED_SHARE)];
  if (tooMany === undefined) return undefined;
  const because = `${gaveUp.length} of the ${admitted} customers that you accepted left before their result came.`;
  return { atMicros: tooMany.atMicros, because };
}

/** For half a minute, customers arrive at twice the capacity. */
const rush: Omit<ExerciseTestCase<Distribution>, 'id' | 'label'> = {
  preset: 'more-than-they-can-do',
  untilMs: 70_000,
  parameters: { arrivals: 'poisson', arrivalRatePerSecond: 2, processingMs: 1_000 },
  script: [
    { atMs: RUSH_FROM_MS, do: 'set', parameter: 'arrivalRatePerSecond', value: 8 },
    { atMs: RUSH_UNTIL_MS, do: 'set', parameter: 'arrivalRatePerSecond', value: 2 },
  ],
};

export const admit: Exercise<Distribution> = {
  id: 'admit',
  workshop: 2,
  rule: ADMIT.name,
  validateDecision: ADMIT.validate,
  api: [
    { signature: 'queue.waiting', description: 'jobs that no worker has started on' },
    { signature: 'queue.workers', description: 'how many workers there are' },
    { signature: 'queue.jobTakes', description: 'how long one job takes, in milliseconds' },
    { signature: 'job.customerWaits', description: 'how long this customer waits, in milliseconds' },
  ],
  question: 'Accept the job, or reject it?',
  task: 'For thirty seconds, twice as many customers arrive as you can serve. Accept only the jobs that will finish in time. The number of workers, job times and timeouts differ between runs, and the network can add up to 0.8 s.',
  lesson: 'By shedding load, you serve three times as many customers in time.',
  ...parseRuleVersions(versions, text, ADMIT.name, '\n'),
  multipleChoiceIds: ['solution', 'up-to-hundred', 'only-without-queue', 'starts-in-time'],
  testCases: [
    { ...rush, id: 'rush', label: 'Twice as many customers as you can serve' },
    {
      id: 'long-jobs',
      label: 'Two workers have longer jobs',
      preset: rush.preset,
      untilMs: 60_000,
      parameters: {
        workers: 2,
        processingMs: 1_250,
        clientTimeoutMs: 6_000,
        arrivals: 'even',
        arrivalRatePerSecond: 0.5,
      },
      script: [{ atMs: RUSH_FROM_MS, do: 'set', parameter: 'arrivalRatePerSecond', value: 2 }],
    },
    {
      id: 'burst',
      label: 'Six workers get a burst of short jobs',
      preset: rush.preset,
      // The last job is done after half of its customer's timeout, so even a cautious rule accepts all.
      untilMs: 12_000,
      parameters: {
        workers: 6,
        processingMs: 500,
        clientTimeoutMs: 10_000,
        arrivals: 'bursts',
        burstSize: 54,
        itemCount: 54,
        arrivalRatePerSecond: 20,
      },
      script: [],
    },
  ],
  checks: [
    {
      id: 'many-in-time',
      title: `At least ${MIN_IN_TIME} customers are served in time`,
      testCases: ['rush'],
      findFailure: checkServedInTime,
    },
    {
      id: 'none-for-nothing',
      title: 'No accepted job times out',
      testCases: ['rush', 'long-jobs'],
      findFailure: checkNoWastedAdmission,
    },
    {
      id: 'calm',
      title: 'No job is rejected needlessly',
      testCases: ['rush', 'long-jobs', 'burst'],
      findFailure: checkNoRefusalBeforeRush,
    },
  ],
  randomFaults: {
    testCase: {
      ...rush,
      id: 'random-faults',
      label: 'Random faults',
      faults: { kinds: ['slow', 'pause'], everyMs: 10_000, longestMs: 5_000 },
    },
    check: {
      id: 'random-faults',
      title: 'Random faults: hardly any accepted job times out',
      testCases: ['random-faults'],
      findFailure: checkWastedShare,
    },
  },
  hints: [
    {
      checkId: 'many-in-time',
      text: 'Look at a job from the traffic spike. When was it done, and when did its customer leave?',
    },
    { checkId: 'many-in-time', text: 'Estimate how long a new job will wait, given the number of jobs ahead of it.' },
    { checkId: 'many-in-time', text: 'The workers run in parallel, so divide by `queue.workers`.' },
    {
      checkId: 'none-for-nothing',
      text: 'Add the job’s own time, and leave room for the network and the jobs in progress.',
    },
  ],
};
