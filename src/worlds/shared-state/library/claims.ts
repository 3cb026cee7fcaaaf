import { unlimitedJobsFrom } from '#engine/simulation/scenarios/preset.ts';
import { exactly, type SharedStatePreset, sharedStateScenario, violatesOnly } from './define.ts';

export const twoClaimOne = sharedStateScenario('two-claim-one', {
  title: 'A table as a queue',
  watch: 'Watch who reads and writes the first row.',
  opensAtMs: 4_000,
  shownWhen: { figure: 'duplicates', min: 1 },
  question: 'Two apps each look for a new job, mark it as taken and start work. Which app gets job 1?',
  answers: [
    { text: 'The app that marks it first.' },
    { text: 'The app that marks it last.' },
    {
      text: 'Both, without an error.',
      right: true,
      because:
        'Both read “new” before either writes “taken”. The second update doesn’t check the status, so it succeeds too.',
    },
  ],
  expects: [exactly('duplicates', 1, 10_000), ...violatesOnly('eachJobTakesEffectOnce')],
});

export const conditionalClaim = sharedStateScenario('conditional-claim', {
  title: 'An update with a condition',
  watch: 'Watch the answer to each update.',
  parameters: { claiming: 'conditional' },
  opensAtMs: 4_000,
  shownWhen: { figure: 'completions', min: 1 },
  question: 'Two apps each try to mark a job as taken, but only if it’s still new. What does the slower app get back?',
  answers: [
    {
      text: 'A row count of 0.',
      right: true,
      because:
        'The check and the write are one statement. It doesn’t match any row, but that isn’t an error, so the app must check the row count.',
    },
    { text: 'An exception from the database.' },
    { text: 'The next new job instead.' },
  ],
  expects: [exactly('conflicts', 1, 10_000), ...violatesOnly()],
});

const BACKLOG = { apps: 3, itemCount: 6, arrivalRatePerSecond: 10 } as const;
const MORE_JOBS_MS = 25_000;

const backlog = {
  speed: 1,
  headline: 'blocked',
  script: [
    { atMs: MORE_JOBS_MS, do: 'set', parameter: 'arrivalRatePerSecond', value: 0.2 },
    unlimitedJobsFrom(MORE_JOBS_MS),
  ],
  shownWhen: { figure: 'completions', min: BACKLOG.itemCount },
} satisfies Partial<SharedStatePreset>;

export const lockConvoy = sharedStateScenario('lock-convoy', {
  ...backlog,
  title: 'Three apps lock rows',
  watch: 'Watch how many apps work at the same time.',
  parameters: { ...BACKLOG, claiming: 'forUpdate' },
  question: 'Three apps lock their jobs with FOR UPDATE. Are they three times as fast as one?',
  answers: [
    { text: 'Yes: each app locks a different row.' },
    {
      text: 'No, they are hardly faster.',
      right: true,
      because: 'All three ask for the first new row. Two wait for its lock, although the other rows are free.',
    },
    { text: 'No, they end in a deadlock.' },
  ],
  expects: [{ figure: 'lastDoneMs', atMs: MORE_JOBS_MS, min: 20_000, max: 22_000 }, ...violatesOnly()],
});

export const skipLocked = sharedStateScenario('skip-locked', {
  ...backlog,
  title: 'Skipping locked rows',
  watch: 'Watch which row each app locks.',
  parameters: { ...BACKLOG, claiming: 'skipLocked' },
  question: 'Three apps select with SKIP LOCKED. App 1 has locked job 1. What does app 2 get?',
  answers: [
    { text: 'No row, until app 1 commits.' },
    { text: 'Job 1, without the lock.' },
    {
      text: 'Job 2, immediately.',
      right: true,
      because: 'The database skips the locked rows and locks the next match, so all three apps work at the same time.',
    },
  ],
  expects: [exactly('completions', BACKLOG.itemCount, 9_000), exactly('lockWaitMs', 0), ...violatesOnly()],
});

const END_MS = 30_000;

export const orphanedClaim = sharedStateScenario('orphaned-claim', {
  title: 'A crash with a claim',
  watch: 'Watch the row of job 1.',
  untilMs: END_MS,
  speed: 1,
  parameters: { claiming: 'conditional' },
  script: [{ atMs: 7_000, do: 'crash', target: 'holder-of:1' }],
  compare: {
    first: { label: 'No timeout', parameters: { claimTimeoutMs: 0 } },
    second: { label: 'Timeout 5 s', parameters: { claimTimeoutMs: 5_000 } },
  },
  opensAtMs: 4_000,
  headline: 'forgotten',
  shownWhen: { figure: 'completions', min: 2 },
  question: 'An app marks a job as taken, then crashes. If that mark never expires, who does the job?',
  answers: [
    { text: 'The other app, once the connection has closed.' },
    { text: 'The same app, after its restart.' },
    {
      text: 'Nobody, even after a restart.',
      right: true,
      because:
        'The claim is a committed row, so it’s still there after the app crashes. Only a timeout makes the job new again.',
    },
  ],
  expects: [
    { side: 'first', ...exactly('forgotten', 1, END_MS) },
    { side: 'second', ...exactly('forgotten', 0, END_MS) },
    { side: 'second', ...exactly('claimsExpired', 1, END_MS) },
    { side: 'second', ...exactly('completions', 5, END_MS) },
  ],
});

export const claimTooShort = sharedStateScenario('claim-too-short', {
  title: 'A job outlasts its claim',
  watch: 'Watch the claim on job 1 count down.',
  untilMs: END_MS,
  speed: 1,
  parameters: { claiming: 'conditional', processingMs: 6_000, itemCount: 1 },
  compare: {
    first: { label: 'Timeout 4 s', parameters: { claimTimeoutMs: 4_000 } },
    second: { label: 'Timeout 10 s', parameters: { claimTimeoutMs: 10_000 } },
  },
  opensAtMs: 4_000,
  shownWhen: { figure: 'duplicates', min: 1 },
  question:
    'An app claims a 6-second job by marking it as taken, but the claim expires after 4 seconds. What does the app do then?',
  answers: [
    { text: 'It stops and leaves the job to the other app.' },
    {
      text: 'It keeps working and saves its result.',
      right: true,
      because: 'The app isn’t told that its claim has expired. The other app takes the job too, and both finish it.',
    },
    { text: 'It gets an error when it saves the result.' },
  ],
  expects: [
    { side: 'first', ...exactly('duplicates', 1, END_MS) },
    { side: 'first', ...exactly('claimsExpired', 1, END_MS) },
    { side: 'second', ...exactly('duplicates', 0, END_MS) },
  ],
});
