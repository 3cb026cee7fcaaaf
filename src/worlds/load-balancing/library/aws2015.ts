import { formatMsInWords } from '#common/format/duration.ts';
import { distributionScenario } from './define.ts';

const cutAtMs = 8_000;
const healAtMs = 13_000;
const link = { from: 'clients', to: 'dispatcher' } as const;

export const aws2015 = distributionScenario('aws-2015', {
  title: 'AWS 2015: a short interruption',
  watch: `Watch the requests per second after ${formatMsInWords(healAtMs)}.`,
  parameters: {
    dispatchPolicy: 'leastBusy',
    workers: 4,
    arrivalRatePerSecond: 3,
    processingMs: 1_000,
    clientTimeoutMs: 3_000,
    maxAttempts: 5,
  },
  script: [
    { atMs: cutAtMs, do: 'cut', ...link },
    { atMs: healAtMs, do: 'mend', ...link },
  ],
  seed: 3,
  headline: 'calls',
  actions: ['limit', 'budget', 'add-worker'],
  shownWhen: { after: 'mend', figure: 'gaveUp', min: 10 },
  question: `Clients can’t reach the service for ${formatMsInWords(healAtMs - cutAtMs)}. When do they start getting answers in time again?`,
  answers: [
    { text: 'As soon as the link works again.' },
    { text: 'After about 10 more seconds.' },
    {
      text: 'Almost never.',
      right: true,
      because:
        'All the clients send requests at the same moment. The answers come too late, so they all retry, which is more than the workers can handle. AWS had to stop the requests before it could add capacity.',
    },
  ],
  expects: [
    { figure: 'inTime', atMs: cutAtMs, min: 15 },
    { figure: 'inTime', atMs: 60_000, max: 60 },
    { figure: 'gaveUp', atMs: 60_000, min: 60 },
    { promise: 'answeredInTime', is: 'broken', byMs: 30_000 },
  ],
});
