import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { type Goal, whenIdle } from '#engine/curriculum/goal.ts';

const server1Leads = { atMs: 20, do: 'elect', target: 'server-1' };

export const failOverInOneElection: Goal = {
  say: 'Replace the leader within 200\u00a0ms, in one election.',
  start: {
    // No single press wins from here, and the most obvious one, the lowest *Longest*, causes a split vote.
    parameters: { electionTimeoutMinMs: 200, electionTimeoutMaxMs: 800 },
    actions: ['shortest-timeout', 'longest-timeout'],
  },
  commands: [
    { do: 'set', parameter: 'electionTimeoutMinMs' },
    { do: 'set', parameter: 'electionTimeoutMaxMs' },
  ],
  values: { 'shortest-timeout': [25, 50, 100, 200], 'longest-timeout': [200, 400, 800] },
  isTuned: true,
  when: [
    { figure: 'highestTerm', max: 2 },
    { figure: 'leaderlessLastMs', max: 200 },
  ],
  attemptText: {
    formatValues: (min, max) => `${min} to ${max} ms`,
    figures: {
      // The first leader's term is not an election that the learner caused.
      highestTerm: { format: (term) => formatCounted(term - 1, 'election', 'elections') },
      leaderlessLastMs: { format: formatMs, absent: 'no leader' },
    },
  },
  missReasons: [
    {
      id: 'false-alarm',
      setting: { parameter: 'electionTimeoutMinMs', max: 50 },
      when: [{ figure: 'highestTerm', min: 3 }],
      say: 'Too many elections: a follower timed out while its leader was healthy.',
    },
    {
      id: 'split-vote',
      when: [{ figure: 'highestTerm', min: 3 }],
      say: 'Too many elections: servers timed out together and split the vote.',
    },
    {
      id: 'slow',
      when: [
        { figure: 'serversUp', max: 4 },
        { figure: 'leaderlessLongestMs', min: 201 },
      ],
      say: 'Too slow: the followers waited too long before starting an election.',
    },
  ],
  missTitle: 'These timeouts missed the goal.',
  hint: 'Leave a gap between *Shortest* and *Longest*, and make *Shortest* long enough to allow for a late heartbeat.',
  solution: 'Set *Shortest* to 100 ms and *Longest* to 200 ms.',
};

export const stopTheCluster: Goal = {
  say: 'Stop all commits. How many servers must you kill?',
  start: { script: [server1Leads], untilMs: 2_600, actions: ['kill-leader', 'kill-follower'] },
  commands: [{ do: 'crash' }],
  // A failover also interrupts the commits, so the time alone doesn't show that the quorum is gone.
  when: [
    { figure: 'sinceCommitMs', min: 150 },
    { figure: 'serversUp', max: 2 },
  ],
  missReasons: [
    {
      id: 'four-up',
      when: [{ figure: 'serversUp', min: 4, max: 4 }],
      afterMs: 150,
      say: 'Four of five servers are up, which is still enough to commit.',
    },
    {
      id: 'three-up',
      when: [{ figure: 'serversUp', min: 3, max: 3 }],
      afterMs: 150,
      say: 'Three of five servers are up, which is still enough to commit.',
    },
    whenIdle(1_000, 'All five servers are up, so the cluster keeps committing.'),
  ],
  missTitle: 'The run ended before the commits had stopped for good.',
  hint: 'A commit needs a majority of all {servers} servers, and so does an election.',
  solution: 'Kill any three servers in quick succession. The remaining two aren’t a majority.',
};

export const electTwoLeaders: Goal = {
  say: 'Get two leaders at the same time.',
  start: { script: [server1Leads], untilMs: 2_600, actions: ['kill-leader', 'cut-off'] },
  commands: [{ do: 'crash' }, { do: 'partition' }, { do: 'heal' }],
  values: { 'cut-off': [0, 1, 2, 3, 4] },
  when: [{ figure: 'leadersNow', min: 2 }],
  missReasons: [
    {
      id: 'too-few-servers',
      when: [{ figure: 'serversUp', max: 3 }],
      afterMs: 100,
      isFinal: true,
      say: 'Too few servers are left. You need the old leader, plus three servers to elect a new one.',
    },
    {
      id: 'killed',
      latest: { do: 'crash' },
      afterMs: 150,
      say: 'A crashed server neither leads nor votes, so killing one won’t get you a second leader.',
    },
    {
      id: 'healed',
      latest: { do: 'heal' },
      afterMs: 100,
      say: 'The partition ended before a second leader was elected.',
    },
    {
      id: 'no-majority',
      latest: { do: 'partition' },
      afterMs: 200,
      say: 'To elect a second leader, three servers must be cut off from the current one.',
    },
    whenIdle(1_000, 'Every follower can hear the leader, so nobody starts an election.'),
  ],
  missTitle: 'There were never two leaders at the same time.',
  hint: 'Keep the leader running, but stop a majority of the servers from hearing it.',
  solution:
    'Set *Network partition* to 1 vs 4 or 2 vs 3, and wait for the election. Killing the leader only replaces it.',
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
  missReasons: [
    {
      id: 'lost-request',
      latest: { do: 'drop', from: 'client-1' },
      afterMs: 150,
      say: 'A lost request never reaches the queue, so its retry is the only copy.',
    },
    {
      id: 'too-late',
      when: [
        { figure: 'operationsOk', min: 6 },
        { figure: 'jobsQueued', max: 6 },
        { figure: 'jobsOpen', max: 0 },
      ],
      isFinal: true,
      say: 'Too late: the client has every reply, so it has nothing to retry.',
    },
    whenIdle(1_000, 'Every request gets its reply, so the client has no reason to retry.'),
  ],
  missTitle: 'No job was done twice.',
  hint: 'Make the client retry a job that the queue already has. Act before the last job is sent.',
  solution:
    'Press *Lose a reply* before the last job is sent. Losing a request doesn’t work, because then the queue only gets the retry.',
};

export const electTheShortestLog: Goal = {
  say: 'Elect the server with the shortest log that can still win.',
  start: {
    script: [{ atMs: 0, do: 'crash', target: 'server-1' }],
    opensAtMs: 20,
    actions: ['server-2-stands', 'server-3-stands', 'server-4-stands', 'server-5-stands'],
  },
  commands: [{ do: 'elect' }],
  buttonsLabel: 'Stand for election',
  playsForMs: 80,
  when: [{ figure: 'leader', min: 4, max: 4 }],
  missReasons: [
    {
      id: 'longer-log',
      when: [{ figure: 'leader', min: 3, max: 3 }],
      isFinal: true,
      say: 'Server 3 won, but a server with a shorter log could have won too.',
    },
    {
      id: 'old-term',
      latest: { do: 'elect', target: 'server-2' },
      afterMs: 50,
      say: 'Server 2 lost. Its log is long, but its last entry is from an older term.',
    },
    {
      id: 'behind',
      latest: { do: 'elect', target: 'server-5' },
      afterMs: 50,
      say: 'Server 5 lost because too many voters have a more up-to-date log.',
    },
  ],
  missTitle: 'You didn’t elect the server with the shortest log that can win.',
  hint: 'Look at the term of each log’s last entry. Length only matters if those terms are equal.',
  solution: 'Press *S4*. Servers 5 and 2 would lose. Server 3 would win and end the attempt, but its log is longer.',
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
  missReasons: [
    {
      id: 'nothing-newer',
      latest: { do: 'read' },
      presses: { of: { do: 'write' }, max: 0 },
      afterMs: 50,
      say: 'Nobody has written a newer value, so client 1 read the current one.',
    },
    {
      id: 'early-read',
      latest: { do: 'read' },
      afterMs: 50,
      say: 'The read began before the write was confirmed, so the value didn’t count as old yet.',
    },
    { id: 'no-read', latest: { do: 'write' }, afterMs: 200, say: 'Client 1 hasn’t read since that write.' },
    whenIdle(1_300, 'Client 1 hasn’t read anything.'),
  ],
  missTitle: 'No read returned a value that was already old when the read began.',
  hint: 'A value only counts as old once a newer write is confirmed. Write, wait for the OK, then read.',
  solution: 'Press *Write as client 2*, wait for its OK, and press *Read as client 1*.',
};
