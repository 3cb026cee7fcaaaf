import { bareScenario } from './define.ts';

const leaderLog = '1 1 1 4 4 5 5 6 6 6';

/**
 * The logs a to f of figure 7 of the Raft paper (dissertation, Figure 3.6), on servers 2 to 7, when server 1 is elected
 * in term 8.
 */
const logs = {
  'server-1': leaderLog,
  'server-2': '1 1 1 4 4 5 5 6 6',
  'server-3': '1 1 1 4',
  'server-4': `${leaderLog} 6`,
  'server-5': `${leaderLog} 7 7`,
  'server-6': '1 1 1 4 4 4 4',
  'server-7': '1 1 1 2 2 2 3 3 3 3 3',
} as const;

export const figure7 = bareScenario('figure-7', {
  title: 'Seven logs that differ',
  watch: 'Watch the ends of the logs.',
  parameters: { servers: Object.keys(logs).length, clients: 0 },
  start: { logs, terms: 7 },
  script: [{ atMs: 20, do: 'elect', target: 'server-1' }],
  speed: 0.02,
  opensAtMs: 0,
  untilMs: 400,
  stops: [{ when: { atMs: 70 }, why: 'Server 1 has won the election. Now the logs have to agree.' }],
  shownWhen: { figure: 'discardedEntries', min: 13 },
  question: 'A follower has entries that the new leader doesn’t have. What happens to those entries?',
  answers: [
    { text: 'The leader copies them.' },
    {
      text: 'They are deleted.',
      right: true,
      because:
        'The winner of an election has every committed entry, because a majority wouldn’t vote for a server that’s missing one. So the extra entries were never committed, and the leader replaces them with its own.',
    },
    { text: 'The follower keeps them to itself.' },
  ],
  expects: [
    { figure: 'logsDiffering', atMs: 95, min: 4 },
    { figure: 'leader', atMs: 150, min: 1, max: 1 },
    { figure: 'logsDiffering', atMs: 390, max: 0 },
    { figure: 'discardedEntries', atMs: 390, min: 13, max: 13 },
    { promise: 'logMatching', is: 'kept' },
    { promise: 'leaderCompleteness', is: 'kept' },
  ],
});
