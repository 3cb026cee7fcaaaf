import type { Params } from '../model/parameters.ts';
import type { RaftScriptEntry } from '../model/types.ts';
import { bareScenario, type RaftPreset } from './define.ts';

/** The script starts every election. Members change one at a time, in one step, and new servers vote at once. */
const parameters = {
  servers: 4,
  spareServers: 1,
  membershipMode: 'single',
  learnersFirst: false,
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

/** The steps are those of the message that reported the bug (D. Ongaro, raft-dev mailing list, 10 July 2015). */
const script: readonly RaftScriptEntry[] = [
  { atMs: 0, do: 'elect', target: 'server-1' },
  // Server 1 adds server 5; the entry reaches only server 5.
  ...['server-2', 'server-3', 'server-4'].map((to): RaftScriptEntry => ({ atMs: 80, do: 'cut', from: 'server-1', to })),
  { atMs: 90, do: 'addServer', target: 'server-5' },
  // Server 2 leads term 2, elected by 2, 3 and 4; from then on it reaches only server 3.
  { atMs: 150, do: 'elect', target: 'server-2' },
  { atMs: 183, do: 'cut', from: 'server-2', to: 'server-4' },
  { atMs: 190, do: 'removeServer', target: 'server-1' },
  { atMs: 210, do: 'write', client: 'client-2', key: 'x', value: 2 },
  { atMs: 300, do: 'crash', target: 'server-2' },
  ...['server-2', 'server-3', 'server-4'].map(
    (to): RaftScriptEntry => ({ atMs: 300, do: 'mend', from: 'server-1', to }),
  ),
  { atMs: 300, do: 'mend', from: 'server-2', to: 'server-4' },
  // By now server 1 knows of term 2. It asks for votes in term 3.
  { atMs: 400, do: 'elect', target: 'server-1' },
];

const shared: Pick<RaftPreset, 'script' | 'speed' | 'opensAtMs' | 'untilMs' | 'stops'> = {
  script,
  speed: 0.03,
  opensAtMs: 60,
  untilMs: 650,
  stops: [{ when: { atMs: 390 }, why: 'Server 1 is about to stand for election.' }],
};

export const membership = bareScenario('membership', {
  ...shared,
  title: 'Changing the members',
  watch: 'Watch which servers count as members.',
  parameters: { ...parameters, changesAfterOwnCommit: false },
  pair: ['membership-safe'],
  shownWhen: { promise: 'committedNeverRewritten', is: 'broken' },
  question: 'One server is added, then another is removed. Can that lose a committed entry?',
  answers: [
    { text: 'No: one change at a time is safe.' },
    {
      text: 'Yes: two quorums may not overlap.',
      right: true,
      because:
        'Server 2 didn’t know that server 5 was being added, so it counted servers 2 and 3 as a majority of three. Meanwhile, servers 1, 4 and 5 are a majority of five. The two groups have no server in common.',
    },
    { text: 'Only with an even number of servers.' },
  ],
  expects: [
    { figure: 'lastWrite', atMs: 299, min: 2, max: 2 },
    { figure: 'leader', atMs: 500, min: 1, max: 1 },
    { promise: 'committedNeverRewritten', is: 'broken', byMs: 650 },
  ],
});

export const membershipSafe = bareScenario('membership-safe', {
  ...shared,
  title: 'First commit, then change members',
  watch: 'Watch which servers count as members.',
  parameters: { ...parameters, changesAfterOwnCommit: true },
  pair: ['membership'],
  shownWhen: { promise: 'committedNeverRewritten', is: 'kept' },
  question: 'A new leader must commit an entry before it adds or removes a server. What can still be lost?',
  answers: [
    {
      text: 'Nothing that got an OK.',
      right: true,
      because:
        'To commit in its own term, server 2 would have needed three of the four old members, and then server 1 could not have won with server 4. So server 2 could not remove anyone yet, and client 2 got no OK.',
    },
    { text: 'An entry that was committed.' },
    { text: 'The new server, which can’t join any more.' },
  ],
  expects: [
    { figure: 'operationsOk', atMs: 299, max: 0 },
    { figure: 'leader', atMs: 500, min: 1, max: 1 },
    { promise: 'committedNeverRewritten', is: 'kept' },
    { promise: 'oneChangeAtATime', is: 'kept' },
  ],
});
