import { formatMsInWords } from '#common/format/duration.ts';
import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { workQueueScenario } from './define.ts';

const workers = 2;
const itemCount = 16;
const processingMs = 8_000;
const gracePeriodMs = 30_000;
const deployAtMs = 7_000;
const untilMs = 96_000;

export const signalIgnored = workQueueScenario('signal-ignored', {
  title: 'A signal that never arrives',
  watch: 'Watch worker 1 during its grace period.',
  untilMs,
  speed: 3,
  parameters: {
    workers,
    itemCount,
    arrivalRatePerSecond: 0.25,
    processingMs,
    gracePeriodMs,
    onTerminate: 'ignore',
    visibilityTimeoutMs: 12_000,
  },
  script: [{ atMs: deployAtMs, do: 'deploy' }, unlimitedJobsFrom(93_000)],
  actions: ['deploy', 'forward-signal', 'longer-grace'],
  shownWhen: { after: 'deploy', figure: 'interrupted', min: 1 },
  question: `A deploy gives a worker ${formatMsInWords(gracePeriodMs)} to stop, but SIGTERM never reaches it. Jobs take ${formatMsInWords(processingMs)} each. Does it stop cleanly?`,
  answers: [
    {
      text: 'No: it’s killed during a job.',
      right: true,
      because:
        'The worker doesn’t know that it should stop, so it keeps fetching jobs until it is killed. A longer grace period only delays that. The fix is to forward the signal, which is often swallowed by the shell script that starts the worker.',
    },
    { text: 'Yes: it has time for more than three jobs.' },
    { text: 'Only because the queue stops delivering jobs to it.' },
  ],
  expects: [
    { figure: 'interrupted', atMs: deployAtMs + gracePeriodMs - 1, max: 0 },
    { figure: 'interrupted', atMs: deployAtMs + gracePeriodMs + 1, min: 1, max: 1 },
    { figure: 'retries', atMs: untilMs, min: workers, max: workers },
    { figure: 'completions', atMs: untilMs, min: itemCount },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
