import { inWords } from '#common/format/inWords.ts';
import { capitalize } from '#common/utils/text.ts';
import { distributionScenario } from './define.ts';

const slowdownAtMs = 8_000;
const workers = 5;

export const gmail2009 = distributionScenario('gmail-2009', {
  title: 'Gmail 2009: slightly more load',
  watch: 'Watch which workers get no jobs.',
  parameters: {
    dispatchPolicy: 'leastBusy',
    workers,
    arrivalRatePerSecond: 3.6,
    processingMs: 1_000,
    healthCheckMs: 2_000,
    healthTimeoutMs: 1_400,
    unhealthyAfter: 1,
    clientTimeoutMs: 5_000,
  },
  // Total capacity is still sufficient: 3.8 jobs a second.
  script: [{ atMs: slowdownAtMs, do: 'set', parameter: 'processingMs', value: 1_300 }],
  headline: 'inTime',
  actions: ['add-worker', 'limit', 'jobs'],
  shownWhen: { figure: 'takenOut', min: workers },
  question: 'A busy worker is taken out of rotation until it catches up. What happens to the other workers?',
  answers: [
    { text: 'They do a little more, and all is well.' },
    {
      text: 'They’re taken out of rotation too.',
      right: true,
      because: `A busy worker answers its health check too late and is taken out of rotation. The others get its share, so they answer late too. ${capitalize(inWords(workers))} workers would have been enough for the work.`,
    },
    { text: 'Nothing: each worker has its own jobs.' },
  ],
  expects: [
    { figure: 'takenOut', atMs: slowdownAtMs, max: 0 },
    { figure: 'takenOut', atMs: 60_000, min: 2 * workers },
    { promise: 'answeredInTime', is: 'broken', byMs: 30_000 },
  ],
});
