import { distributionScenario } from './define.ts';

const untilMs = 28_000;

/** The solution of a goal, which chooses the checks' interval and threshold before the run begins. */
export const tuneChecks = distributionScenario('tune-checks', {
  title: 'Busy, or crashed?',
  watch: 'Watch which workers are taken out of rotation.',
  parameters: {
    arrivalRatePerSecond: 2.4,
    processingMs: 1_300,
    healthCheckMs: 500,
    healthTimeoutMs: 1_000,
    unhealthyAfter: 3,
  },
  script: [{ atMs: 10_000, do: 'crash', target: 'worker-2' }],
  opensAtMs: 0,
  untilMs,
  speed: 3,
  headline: 'lostAndWait',
  question: 'Health checks run twice a second, and three must fail in a row. Which workers are taken out of rotation?',
  answers: [
    { text: 'Every worker that is busy.' },
    { text: 'None: the checks come too quickly.' },
    {
      text: 'Only one that crashes.',
      right: true,
      because: 'A busy worker fails only a check or two in a row, but a crashed worker fails them all.',
    },
  ],
  expects: [
    { figure: 'lost', atMs: untilMs, min: 2, max: 2 },
    { figure: 'longestWaitMs', atMs: untilMs, max: 1_000 },
    { figure: 'takenOut', atMs: untilMs, min: 1, max: 1 },
  ],
});
