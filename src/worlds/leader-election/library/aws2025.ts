import { formatMsInWords } from '#common/format/duration.ts';
import { leaderElectionScenario } from './define.ts';

const pauseAtMs = 4_600;
const forMs = 9_000;
const resumeAtMs = pauseAtMs + forMs;

export const aws2025 = leaderElectionScenario('aws-2025', {
  title: 'AWS 2025: a stale plan',
  watch: 'Watch coordinator 1’s write.',
  parameters: {
    strategy: 'lease',
    coordinators: 3,
    leaderChecksBeforeWrite: true,
    storageChecksTokens: false,
    prepareMs: 700,
  },
  script: [{ atMs: pauseAtMs, do: 'pause', target: 'leader', forMs }],
  seed: 3,
  untilMs: 30_000,
  speed: 0.5,
  headline: 'stale',
  shownWhen: { after: 'pause', figure: 'staleWritesAccepted', min: 1 },
  question:
    'A leader checks its lease, but freezes just before writing and is replaced. What happens to its write when it wakes up?',
  answers: [
    {
      text: 'Storage accepts it.',
      right: true,
      because: `The check was right when the leader made it. ${formatMsInWords(forMs)} later there’s a new leader, but storage checks nothing. At AWS, an old plan replaced a newer one in this way.`,
    },
    { text: 'Storage refuses it.' },
    { text: 'The leader checks again and drops it.' },
  ],
  expects: [
    { figure: 'staleWritesAccepted', atMs: resumeAtMs - 100, max: 0 },
    { promise: 'noStaleWriteAccepted', is: 'broken', byMs: resumeAtMs + 1_200 },
  ],
});
