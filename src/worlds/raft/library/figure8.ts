import type { Params } from '../model/parameters.ts';
import type { RaftScriptEntry } from '../model/types.ts';
import { bareScenario, type RaftPreset } from './define.ts';

/** The election timeouts are very long, so the script starts every election. There is one entry per message, as in the figure. */
const parameters = {
  noOpAtTermStart: false,
  maxEntriesPerAppend: 1,
  preVote: false,
  leaderStickiness: false,
  checkQuorum: false,
  electionTimeoutMinMs: 5_000,
  electionTimeoutMaxMs: 6_000,
  clients: 2,
  workload: 'nothing',
  delivery: 'atMostOnce',
  clientTimeoutMs: 5_000,
} satisfies Partial<Params>;

const links = (verb: 'cut' | 'mend', atMs: number, from: string, ...tos: readonly string[]): RaftScriptEntry[] =>
  tos.map((to) => ({ atMs, do: verb, from, to }));

/** Figure 8 of the Raft paper (dissertation, Figure 3.7), steps a to d1. A is x = 1, B is x = 2. */
const script: readonly RaftScriptEntry[] = [
  { atMs: 0, do: 'elect', target: 'server-1' },
  // a: server 1 leads term 2; A reaches only server 2.
  ...links('cut', 60, 'server-1', 'server-3', 'server-4', 'server-5'),
  { atMs: 70, do: 'write', client: 'client-1', key: 'x', value: 1 },
  { atMs: 130, do: 'crash', target: 'server-1' },
  ...links('mend', 130, 'server-1', 'server-3', 'server-4', 'server-5'),
  // b: server 5 leads term 3; B reaches no other server.
  { atMs: 140, do: 'elect', target: 'server-5' },
  ...links('cut', 188, 'server-5', 'server-1', 'server-2', 'server-3', 'server-4'),
  { atMs: 192, do: 'write', client: 'client-2', key: 'x', value: 2 },
  { atMs: 255, do: 'crash', target: 'server-5' },
  ...links('mend', 255, 'server-5', 'server-1', 'server-2', 'server-3', 'server-4'),
  // c: server 1 is back. Its first attempt fails, because two servers have voted in term 3; it leads term 4, and A reaches server 3.
  { atMs: 270, do: 'restart', target: 'server-1' },
  { atMs: 275, do: 'elect', target: 'server-1' },
  ...links('cut', 325, 'server-1', 'server-4'),
  { atMs: 330, do: 'elect', target: 'server-1' },
  { atMs: 455, do: 'crash', target: 'server-1' },
  ...links('mend', 455, 'server-1', 'server-4'),
  // d: server 5 is back and leads term 5: its last entry is of a newer term than A.
  { atMs: 470, do: 'restart', target: 'server-5' },
  { atMs: 475, do: 'elect', target: 'server-5' },
  { atMs: 530, do: 'elect', target: 'server-5' },
];

const shared: Omit<RaftPreset, 'title' | 'watch' | 'answers' | 'question' | 'parameters' | 'shownWhen'> = {
  start: { logs: Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`server-${n}`, '1'])) },
  script,
  speed: 0.03,
  opensAtMs: 40,
  untilMs: 650,
  stops: [{ when: { atMs: 440 }, why: 'x = 1 is on three of five servers. Is it safe?' }],
  headline: 'leaderless',
};

/** At this time x = 1 is on servers 1, 2 and 3. */
const onThreeAtMs = 440;

export const figure8 = bareScenario('figure-8', {
  ...shared,
  title: 'Three copies out of five',
  watch: 'Watch x = 1.',
  parameters: { ...parameters, commitsOwnTermOnly: false },
  pair: ['figure-8-with-the-rule'],
  shownWhen: { promise: 'committedNeverRewritten', is: 'broken' },
  question: 'An entry from an earlier term is stored on three of five servers. Is it safe?',
  answers: [
    { text: 'Yes: three are a majority.' },
    {
      text: 'No: it can be overwritten.',
      right: true,
      because:
        'Server 5 has an entry of a newer term, so it can still win an election and overwrite this one. The leader’s mistake was to call an old entry committed just because a majority had it.',
    },
    { text: 'Only once it is on their disks.' },
  ],
  expects: [
    { figure: 'commits', atMs: onThreeAtMs, min: 2 },
    { figure: 'term', atMs: 600, min: 5, max: 5 },
    { promise: 'committedNeverRewritten', is: 'broken', byMs: 650 },
    { promise: 'leaderCommitsOwnTermOnly', is: 'broken', byMs: 650 },
  ],
});

export const figure8WithTheRule = bareScenario('figure-8-with-the-rule', {
  ...shared,
  title: 'Count only the current term',
  watch: 'Watch x = 1.',
  parameters: { ...parameters, commitsOwnTermOnly: true },
  pair: ['figure-8'],
  shownWhen: { figure: 'discardedEntries', min: 2 },
  question:
    'A leader commits nothing new until a majority has an entry from its own term. Can an entry from an earlier term be lost?',
  answers: [
    {
      text: 'Yes, but no client got an OK.',
      right: true,
      because:
        'The rule doesn’t save the entry, but it stops the leader from calling it committed too early. Once an entry of term 4 is on a majority, server 5 can’t win any more, and x = 1 is committed with it.',
    },
    { text: 'No: the rule protects every entry.' },
    { text: 'No: server 5 can’t win any more.' },
  ],
  expects: [
    { figure: 'commits', atMs: onThreeAtMs, max: 1 },
    { figure: 'term', atMs: 600, min: 5, max: 5 },
    { figure: 'discardedEntries', atMs: 650, min: 2 },
    { promise: 'committedNeverRewritten', is: 'kept' },
    { promise: 'leaderCommitsOwnTermOnly', is: 'kept' },
  ],
});
