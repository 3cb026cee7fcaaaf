import { type LogWriter, toIso, type WrittenAttempt } from './types.ts';

const JOB = 'App\\Jobs\\Crop';

/** `step` indexes the words for a start, a success and a failure. */
type Format = (step: 0 | 1 | 2, time: string, attempt: WrittenAttempt) => string;

const createWriter = (name: string, format: Format, flags: Partial<LogWriter> = {}): LogWriter => ({
  name,
  system: 'Laravel',
  precisionMs: 1_000,
  lacksErrors: true,
  ...flags,
  write: (attempt) =>
    ([0, attempt.error ? 2 : 1] as const).map((step) => {
      const atMs = step === 0 ? attempt.startMs : attempt.endMs;
      return { atMs, text: format(step, toIso(atMs).slice(0, 19).replace('T', ' '), attempt) };
    }),
});

const OLD = ['Processing:', 'Processed: ', 'Failed:    '];
const formatStatus = (step: 0 | 1 | 2, { startMs, endMs }: WrittenAttempt) => {
  const ms = endMs - startMs;
  return ['RUNNING', `${Math.floor(ms / 1_000)}s ${ms % 1_000}ms DONE`, `${ms.toLocaleString('en-US')}.00ms FAIL`][
    step
  ];
};

export const laravelWriters = [
  createWriter('Laravel 5.5', (step, time) => `[${time}] ${OLD[step]} ${JOB}`, { lacksJobIds: true }),
  createWriter('Laravel 8', (step, time, { job }) => `[${time}][${job}] ${OLD[step]} ${JOB}`, {
    mayFailSilently: true,
  }),
  createWriter('Laravel 10', (step, time, attempt) => `  ${time} ${JOB} ....... ${formatStatus(step, attempt)}`, {
    lacksJobIds: true,
  }),
  createWriter(
    'Laravel 12 with -v',
    (step, time, attempt) => `  ${time} ${JOB} ${attempt.jobId} redis default .. ${formatStatus(step, attempt)}`,
  ),
  createWriter(
    'Laravel 12 with --json',
    (step, _, { jobId, attemptNumber, startMs, endMs, error }) =>
      JSON.stringify({
        uuid: jobId,
        connection: 'redis',
        job: JOB,
        status: ['starting', 'success', 'released_after_exception'][step],
        attempts: attemptNumber,
        message: step === 2 ? error : undefined,
        timestamp: toIso(step === 0 ? startMs : endMs),
      }),
    { precisionMs: 1, lacksErrors: false },
  ),
];
