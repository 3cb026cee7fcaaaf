import { formatMsInWords } from '#common/format/duration.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { getVendorDefault } from '#engine/vendors/lookup.ts';
import { workQueueScenario } from './define.ts';

const processingMs = 60_000;
/** Amazon ECS has the same default (`stopTimeout`). */
const gracePeriodMs = getVendorDefault('kubernetes', 'gracePeriodMs');
const deployAtMs = 15_000;
const killedAtMs = deployAtMs + gracePeriodMs;
const untilMs = 130_000;

export const deployMidJob = workQueueScenario('deploy-mid-job', {
  title: 'Deploying during a long job',
  watch: 'Watch worker 1 and its grace period.',
  untilMs,
  speed: 5,
  parameters: {
    workers: 2,
    itemCount: 1,
    arrivalRatePerSecond: 0.2,
    processingMs,
    gracePeriodMs,
    visibilityTimeoutMs: 20_000,
    heartbeatMs: 10_000,
  },
  script: [
    { atMs: deployAtMs, do: 'deploy', downMs: 3_000, gapMs: 3_000 },
    { atMs: 124_000, do: 'set', parameter: 'arrivalRatePerSecond', value: 0.02 },
    unlimitedJobsFrom(124_000),
  ],
  actions: ['deploy', 'longer-grace', 'kill-worker'],
  shownWhen: { after: 'deploy', figure: 'retries', min: 1 },
  question: `You deploy soon after a ${processingMs / 1_000}-second job starts. Workers get ${formatMsInWords(gracePeriodMs)} to stop. What happens?`,
  answers: [
    { text: 'The deploy waits until the job is done.' },
    { text: 'Another worker continues where the first one stopped.' },
    {
      text: 'The job starts again from the beginning.',
      right: true,
      because: `After ${formatMsInWords(gracePeriodMs)} the worker is killed, and its work is lost. The queue delivers the job again when the visibility timeout ends. A grace period longer than the longest job prevents this.`,
    },
  ],
  expects: [
    { figure: 'interrupted', atMs: killedAtMs - 1, max: 0 },
    { figure: 'wastedWorkMs', atMs: killedAtMs + 1, min: gracePeriodMs },
    { figure: 'completions', atMs: killedAtMs + processingMs, max: 0 },
    { figure: 'completions', atMs: untilMs, min: 1, max: 1 },
    { figure: 'retries', atMs: untilMs, min: 1, max: 1 },
    { promise: 'noJobLost', is: 'kept' },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
  ],
});
