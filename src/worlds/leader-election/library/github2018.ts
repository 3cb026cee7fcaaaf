import { formatMsInWords } from '#common/format/duration.ts';
import { cutOff, leaderElectionScenario } from './define.ts';

const cutAtMs = 10_000;
const restoreAtMs = 53_000;
const failureTimeoutMs = 8_000;
const others = ['other-coordinators'];

export const github2018 = leaderElectionScenario('github-2018', {
  title: `GitHub 2018: ${formatMsInWords(restoreAtMs - cutAtMs)} apart`,
  watch: 'Watch what storage accepts.',
  parameters: {
    strategy: 'heartbeat',
    coordinators: 3,
    failureTimeoutMs,
    heartbeatIntervalMs: 1_000,
    storageChecksTokens: false,
    arrivalRatePerSecond: 1,
  },
  script: [...cutOff(cutAtMs, others), ...cutOff(restoreAtMs, others, 'mend')],
  seed: 3,
  untilMs: 70_000,
  headline: 'splitBrain',
  shownWhen: { after: 'cut', figure: 'staleWritesAccepted', min: 1 },
  question: `The leader is cut off from the others for ${formatMsInWords(restoreAtMs - cutAtMs)}. Who writes meanwhile?`,
  answers: [
    { text: 'Nobody, until the links work again.' },
    { text: 'Only the old leader.' },
    {
      text: 'The old leader and a new one.',
      right: true,
      because: `The others hear nothing for ${formatMsInWords(failureTimeoutMs)} and choose a new leader. Nobody can tell the old one, so both write. GitHub needed a day to repair what such a moment had done to its data.`,
    },
  ],
  expects: [
    { figure: 'splitBrainMs', atMs: 60_000, min: 30_000, max: 40_000 },
    { figure: 'jobsDoneTwice', atMs: 60_000, min: 20 },
    { figure: 'leadersNow', atMs: 60_000, min: 1, max: 1 },
    { promise: 'atMostOneLeader', is: 'broken', byMs: 20_000 },
    { promise: 'noStaleWriteAccepted', is: 'broken', byMs: 25_000 },
  ],
});
