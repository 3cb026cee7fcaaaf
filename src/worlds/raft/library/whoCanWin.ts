import { bareScenario } from './define.ts';

/** Server 1 led term 3, whose first entry is on a majority. Server 2 led term 2, and copied nothing. */
const logs = {
  'server-1': '1 1 3 3 3',
  'server-2': '1 1 2 2 2 2',
  'server-3': '1 1 3 3',
  'server-4': '1 1 3',
  'server-5': '1 1',
} as const;

/** The solution of a workshop's goal. */
export const whoCanWin = bareScenario('who-can-win', {
  title: 'Five different logs',
  watch: 'Watch the ends of the logs.',
  parameters: {
    // No timeout runs out, so only a command starts an election.
    electionTimeoutMinMs: 60_000,
    electionTimeoutMaxMs: 100_000,
    preVote: false,
    leaderStickiness: false,
    checkQuorum: false,
    clients: 0,
  },
  start: { logs, terms: 3 },
  script: [
    { atMs: 0, do: 'crash', target: 'server-1' },
    { atMs: 20, do: 'elect', target: 'server-5' },
    { atMs: 100, do: 'elect', target: 'server-2' },
    { atMs: 180, do: 'elect', target: 'server-4' },
  ],
  speed: 0.04,
  opensAtMs: 10,
  untilMs: 1_000,
  headline: 'terms',
  shownWhen: { figure: 'leader', min: 4, max: 4 },
  question: 'Servers 5, 2 and 4 stand for election in turn, each with a different log. Which one wins?',
  answers: [
    { text: 'Server 5: it asks for votes first.' },
    { text: 'Server 2: its log has the most entries.' },
    {
      text: 'Server 4: its last entry is newer.',
      right: true,
      because: 'Voters compare the term of the last entry first. The length of the log only breaks a tie.',
    },
  ],
  expects: [
    { figure: 'leader', atMs: 175, max: 0 },
    { figure: 'leader', atMs: 260, min: 4, max: 4 },
    { promise: 'leaderCompleteness', is: 'kept' },
  ],
});
