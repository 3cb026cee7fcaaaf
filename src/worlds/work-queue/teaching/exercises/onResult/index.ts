import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { Address, ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { withDisplayNames, withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { getCallsUntil, type RuleCall, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { findFirstUnfinishedJob, getEntryJobId } from '../../../../common/exercises/unfinishedJobs.ts';
import { type Album, ON_RESULT, type OnResultAnswer, type Result } from '../../../../common/model/onResult.ts';
import { getCustomerPhotoName } from '../../../../common/model/workItem.ts';
import type { WorkQueue } from '../../../model/types.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const manyJobs: ParamOverrides<WorkQueue> = { itemCount: 16 };
const stressParameters: ParamOverrides<WorkQueue> = { arrivals: 'poisson', linkJitterMs: 100 };

type ResultCall = RuleCall<{ readonly result: Result; readonly album: Album }, OnResultAnswer>;

/** Tells a key that the rule overlooked from a key that changed between deliveries. */
function describeSecondSave(calls: readonly ResultCall[], job: number): string | undefined {
  const call = calls.findLast(({ question }) => question.result.job === String(job));
  if (call?.answer.do !== 'save') return undefined;
  const { saved } = call.question.album;
  const index = saved.indexOf(call.answer.key);
  if (index < 0) return 'Your rule gave it another key the second time.';
  return `The album already had its key, as number ${index + 1} of ${saved.length}.`;
}

/** Fails at the first job that is saved twice. */
function findFirstDuplicateSave(run: RecordedRun<WorkQueue>, calls: readonly ResultCall[]): CheckFailure | undefined {
  const saved = getEntriesOfKind(run, 'effectApplied');
  const again = saved.find(({ data }) => data.times > 1);
  if (again === undefined) return undefined;
  const name = (address: Address) => withDisplayNames(run.world, address);
  const job = getEntryJobId(again);
  const { by } = again.data;
  const resumed = getEntriesOfKind(run, 'resumed').findLast(({ address, id }) => address === by && id < again.id);
  const { by: first } = saved.find((entry) => getEntryJobId(entry) === job)!.data;
  const because =
    resumed !== undefined
      ? `${withDisplayNamesCapitalised(run.world, by)} woke up ${formatEntryTime(resumed)} and saved job ${job} again.`
      : first === by
        ? `Job ${job} was saved twice, both times by ${name(by)}.`
        : `Job ${job} was saved twice: by ${name(first)} and by ${name(by)}.`;
  return withMistake(
    { atMicros: again.atMicros, because },
    describeSecondSave(getCallsUntil(calls, again.atMicros), job),
  );
}

/** Fails at the first job that was done, but has no saved result. */
function findFirstIgnored(run: RecordedRun<WorkQueue>, calls: readonly ResultCall[]): CheckFailure | undefined {
  const saved = new Set(getEntriesOfKind(run, 'effectApplied').map(getEntryJobId));
  const ignored = getEntriesOfKind(run, 'resultIgnored').find((entry) => !saved.has(getEntryJobId(entry)));
  if (ignored === undefined) return findFirstUnfinishedJob(run);
  const job = getEntryJobId(ignored);
  const photo = getCustomerPhotoName(job);
  const isNameTaken = getCallsUntil(calls, ignored.atMicros).some(
    ({ answer }) => answer.do === 'save' && answer.key.includes(photo),
  );
  const why = isNameTaken
    ? `another customer’s file is called ${photo}, too`
    : 'it had never been saved, so its customer gets nothing';
  return { atMicros: ignored.atMicros, because: `Job ${job} was ignored: ${why}.` };
}

export const onResult: Exercise<WorkQueue> = {
  id: 'on-result',
  workshop: 1,
  rule: ON_RESULT.name,
  validateDecision: ON_RESULT.validate,
  api: [
    { signature: 'result.job', type: 'string', description: "'7', the same for every delivery" },
    { signature: 'result.delivery', type: 'string', description: 'new each time the job is delivered' },
    { signature: 'result.worker', type: 'string', description: "'worker-2'" },
    { signature: 'result.photo', type: 'string', description: "'beach.jpg', as the customer called it" },
    {
      signature: 'album.saved',
      type: 'string[]',
      description: 'all keys that results were saved with, the oldest first',
    },
    {
      signature: 'save(key)',
      description: 'the result goes into the album, which remembers the key',
      code: "(key) => ({ do: 'save', key })",
    },
    { signature: 'ignore()', description: 'the album already has this result', code: "() => ({ do: 'ignore' })" },
  ],
  question: 'Has this result been saved already?',
  task: 'The queue may deliver a job twice, and the second result may come much later. You can’t prevent that, so the album checks for duplicates, but it checks the wrong thing. Fix the check so that each job is saved once.',
  ...parseRuleVersions(versions, text, ON_RESULT.name, '\n'),
  multipleChoiceIds: ['by-photo', 'starter', 'by-worker', 'solution'],
  testCases: [
    {
      id: 'slow-work',
      label: 'The work takes longer than the visibility timeout',
      preset: 'visibility-too-short',
      untilMs: 90_000,
      parameters: manyJobs,
      stressParameters,
    },
    {
      id: 'paused-worker',
      label: 'A worker is frozen',
      preset: 'visibility-too-short',
      untilMs: 90_000,
      parameters: { ...manyJobs, visibilityTimeoutMs: 8_000 },
      script: [{ atMs: 5_000, do: 'pause', target: 'worker-1', forMs: 25_000 }],
      stressParameters,
    },
    {
      id: 'late-duplicate',
      label: 'A late duplicate',
      preset: 'visibility-too-short',
      untilMs: 40_000,
      parameters: {
        itemCount: 114,
        workers: 6,
        arrivalRatePerSecond: 4,
        processingMs: 300,
        dependencyMs: 100,
        linkMs: 50,
        storeLinkMs: 50,
        visibilityTimeoutMs: 3_000,
      },
      // One of the first jobs and one of the last return after all others.
      script: [
        { atMs: 500, do: 'pause', target: 'worker-1', forMs: 34_000 },
        { atMs: 26_000, do: 'pause', target: 'worker-2', forMs: 10_000 },
      ],
    },
  ],
  checks: [
    {
      id: 'saves-nothing-twice',
      title: 'Nothing is saved twice',
      testCases: ['slow-work'],
      findFailure: findFirstDuplicateSave,
    },
    {
      id: 'saves-nothing-twice-after-a-pause',
      title: 'Nothing is saved twice after a freeze',
      testCases: ['paused-worker', 'late-duplicate'],
      findFailure: findFirstDuplicateSave,
    },
    {
      id: 'saves-every-job',
      title: 'Every customer gets a thumbnail',
      testCases: ['slow-work', 'paused-worker', 'late-duplicate'],
      findFailure: findFirstIgnored,
    },
  ],
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random faults',
      preset: 'visibility-too-short',
      untilMs: 120_000,
      parameters: { ...manyJobs, visibilityTimeoutMs: 8_000 },
      script: [],
      stressParameters,
      faults: { kinds: ['pause', 'crash', 'drop'], everyMs: 10_000, longestMs: 25_000 },
    },
    check: {
      id: 'random-faults',
      title: 'Random faults: each thumbnail is saved once',
      testCases: ['random-faults'],
      findFailure: (run, calls: readonly ResultCall[]) =>
        findFirstDuplicateSave(run, calls) ?? findFirstIgnored(run, calls),
    },
  },
  hints: [
    { checkId: 'saves-nothing-twice', text: 'Job 1 is delivered twice. What do its two results have in common?' },
    { checkId: 'saves-every-job', text: 'What is different for two customers who both upload beach.jpg?' },
    { checkId: 'saves-every-job', text: '`const key = result.…`' },
  ],
};
