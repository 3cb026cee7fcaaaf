import { replicatedQueueScenario } from './define.ts';

const moveAtMs = 5_500;

export const threeContinents = replicatedQueueScenario('three-continents', {
  title: 'Servers on three continents',
  watch: 'Watch how long the client waits.',
  parameters: {
    geography: 'threeContinents',
    heartbeatIntervalMs: 200,
    electionTimeoutMinMs: 1_000,
    electionTimeoutMaxMs: 2_000,
    operationIntervalMs: 500,
    clientTimeoutMs: 2_000,
  },
  script: [{ atMs: moveAtMs, do: 'transfer', target: 'server-5' }],
  speed: 0.25,
  opensAtMs: 3_000,
  untilMs: 8_000,
  stops: [{ when: { atMs: moveAtMs - 100 }, why: 'The leader is about to move to Asia.' }],
  headline: 'latency',
  // The maximum skips the first request after the move, which also has to find the new leader.
  shownWhen: { after: 'transfer', figure: 'operationLatencyLastMs', min: 300, max: 450 },
  question: 'The leader moves from Europe to Asia. How long does a client in Europe now wait for a write?',
  answers: [
    { text: 'No longer than before the move.' },
    { text: 'About twice as long.' },
    {
      text: 'Three to four times as long.',
      right: true,
      because:
        'A leader in Asia needs about twice as long to reach a majority. On top of that, the request now has to travel to Asia, and the answer back to Europe.',
    },
  ],
  expects: [
    { figure: 'commitLatencyLastMs', atMs: moveAtMs - 100, min: 80, max: 105 },
    { figure: 'leader', atMs: 6_500, min: 5, max: 5 },
    { figure: 'commitLatencyLastMs', atMs: 8_000, min: 160, max: 190 },
    { promise: 'linearizable', is: 'kept' },
  ],
});
