import { bareScenario } from './define.ts';

const untilMs = 1_800;

/** The solution of a workshop's goal. */
export const tuneElections = bareScenario('tune-elections', {
  title: 'Timeouts that differ',
  watch: 'Watch the rings and the term numbers.',
  parameters: {
    electionTimeoutMinMs: 100,
    electionTimeoutMaxMs: 200,
    linkJitterMs: 20,
    preVote: false,
    leaderStickiness: false,
    checkQuorum: false,
  },
  // Server 1 stands before the shortest timeout that the goal offers.
  script: [
    { atMs: 1, do: 'elect', target: 'server-1' },
    { atMs: 900, do: 'crash', target: 'leader' },
  ],
  untilMs,
  opensAtMs: 0,
  speed: 0.18,
  headline: 'terms',
  question: 'Each server picks a random election timeout. The leader crashes. What happens next?',
  answers: [
    {
      text: 'One server asks for votes first and wins.',
      right: true,
      because: 'The timeouts differ, so one server usually has its votes before another one times out.',
    },
    { text: 'They all ask at the same time, and nobody wins.' },
    { text: 'The servers wait for the old leader.' },
  ],
  expects: [
    { figure: 'leadersNow', atMs: untilMs, min: 1, max: 1 },
    { promise: 'electionSafety', is: 'kept' },
  ],
});
