import { replicatedQueueScenario } from './define.ts';

const tightMs = [25, 50] as const;
const relaxedMs = [150, 300] as const;
const changeAtMs = 1_100;

export const tooTight = replicatedQueueScenario('too-tight', {
  title: 'Very short timeouts',
  watch: 'Watch the terms and the commits.',
  parameters: {
    linkMs: 10,
    linkJitterMs: 30,
    heartbeatIntervalMs: 20,
    electionTimeoutMinMs: tightMs[0],
    electionTimeoutMaxMs: tightMs[1],
    preVote: false,
    leaderStickiness: false,
    checkQuorum: false,
  },
  script: [
    { atMs: changeAtMs, do: 'set', parameter: 'electionTimeoutMaxMs', value: relaxedMs[1] },
    { atMs: changeAtMs, do: 'set', parameter: 'electionTimeoutMinMs', value: relaxedMs[0] },
  ],
  stops: [{ when: { atMs: changeAtMs - 10 }, why: 'The election timeouts are about to get longer.' }],
  headline: 'terms',
  shownWhen: { after: 'set', figure: 'sinceElectionMs', min: 150 },
  question: 'A message takes up to 40 ms. Is an election timeout of 50 ms a good idea?',
  answers: [
    { text: 'Yes: the cluster recovers faster.' },
    {
      text: 'No: it causes many elections.',
      right: true,
      because:
        'A follower has to wait longer than a heartbeat can take, and a candidate longer than an election. Otherwise each election interrupts the one before it.',
    },
    { text: 'Yes, but it costs more messages.' },
  ],
  expects: [
    { figure: 'termsStarted', atMs: changeAtMs, min: 4 },
    { figure: 'sinceElectionMs', atMs: 1_600, min: 100 },
    { figure: 'leadersNow', atMs: 1_600, min: 1, max: 1 },
    { promise: 'electionSafety', is: 'kept' },
  ],
});
