import { distributionScenario, SETTLED_MS } from './define.ts';

const openJobsLimit = 8;

export const moreThanTheyCanDo = distributionScenario('more-than-they-can-do', {
  title: 'More jobs than capacity',
  watch: 'Watch the number of jobs done in time.',
  parameters: { dispatchPolicy: 'leastBusy', arrivalRatePerSecond: 3, processingMs: 2_000, clientTimeoutMs: 5_000 },
  compare: {
    first: { label: 'No limit', parameters: {} },
    second: { label: `Limit ${openJobsLimit}`, parameters: { openJobsLimit } },
  },
  headline: 'inTime',
  actions: ['limit', 'jobs', 'add-worker'],
  shownWhen: { figure: 'gaveUp', min: 23 },
  question: 'Three jobs arrive each second, but the workers can finish only two. Does it help to reject some?',
  answers: [
    {
      text: 'Yes: more jobs are done in time.',
      right: true,
      because: 'Without a limit, the workers stay busy with jobs that nobody is waiting for any more.',
    },
    { text: 'No: every job that is rejected is a lost customer.' },
    { text: 'It makes no difference: the workers are busy anyway.' },
  ],
  expects: [
    { side: 'first', figure: 'inTime', atMs: SETTLED_MS, max: 20 },
    { side: 'second', figure: 'inTime', atMs: SETTLED_MS, min: 32 },
    { side: 'first', promise: 'answeredInTime', is: 'broken', byMs: 12_000 },
    { side: 'second', promise: 'answeredInTime', is: 'kept' },
  ],
});
