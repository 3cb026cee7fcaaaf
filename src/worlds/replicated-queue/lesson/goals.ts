import type { Goal } from '../../../curriculum/goal.ts';

const server1Leads = { atMs: 20, do: 'elect', target: 'server-1' };

export const stopTheCluster: Goal = {
  say: 'Stop the cluster. How many kills does it take?',
  start: { script: [server1Leads], untilMs: 2_600, actions: ['kill-leader', 'kill-follower'] },
  commands: [{ do: 'crash' }],
  // A failover also interrupts the commits, so the time alone doesn't show that the quorum is gone.
  when: [
    { figure: 'sinceCommitMs', min: 150 },
    { figure: 'serversUp', max: 2 },
  ],
  missed: 'The run ended before the commits had stopped for good.',
  hint: 'A commit needs a majority of all {servers} servers, and so does an election.',
  solution: 'Kill any three servers, one soon after the other. The two that are left are no majority.',
};

export const electTwoLeaders: Goal = {
  say: 'Get two leaders at the same time.',
  start: { script: [server1Leads], untilMs: 2_600, actions: ['kill-leader', 'cut-off'] },
  commands: [{ do: 'crash' }, { do: 'partition' }, { do: 'heal' }],
  values: { 'cut-off': [0, 1, 2, 3, 4] },
  when: [{ figure: 'leadersNow', min: 2 }],
  missed: 'There were never two leaders at once.',
  hint: 'The leader must stay up, while a majority can’t hear it.',
  solution: 'Set *Network partition* to 1 or 2 of 5, and wait for the election. Killing the leader only replaces it.',
};

export const duplicateAJob: Goal = {
  say: 'Get a job done twice.',
  start: {
    script: [
      server1Leads,
      ...[1, 2, 3, 4, 5, 6].map((item) => ({ atMs: 550 + item * 100, do: 'submit', client: 'client-1', item })),
    ],
    untilMs: 2_200,
    actions: ['lose-request', 'lose-reply'],
  },
  commands: [{ do: 'drop' }],
  when: [{ figure: 'jobsDoneTwice', min: 1 }],
  missed: 'No job was done twice.',
  hint: 'Make the client retry a job that the queue already has. Act before the last job is sent.',
  solution: 'Press *Lose a reply* before the last job is sent. After a lost request, the retry is the only copy.',
};

export const readAnOldValue: Goal = {
  say: 'Make client 1 read an old value.',
  start: {
    script: [
      server1Leads,
      { atMs: 300, do: 'write', client: 'client-1', key: 'x', value: 1 },
      { atMs: 650, do: 'partition', sides: [['server-1', 'server-5', 'client-1'], ['rest']] },
      { atMs: 805, do: 'elect', target: 'server-2' },
    ],
    opensAtMs: 900,
    untilMs: 3_000,
    actions: ['client-2-writes', 'client-1-reads'],
  },
  commands: [
    { do: 'write', client: 'client-2' },
    { do: 'read', client: 'client-1' },
  ],
  when: [{ promise: 'linearizable', is: 'broken' }],
  missed: 'No read returned a value that was already old when the read began.',
  hint: 'A value is old only once a newer write has its OK. Wait for that, and then read.',
  solution: 'Press *Client 2 writes*, wait for its OK, and press *Client 1 reads*.',
};
