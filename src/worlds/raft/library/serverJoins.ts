import { replicatedQueueScenario } from './define.ts';

const joinsAtMs = 660;

/** As in etcd, the new server is a learner first, and one entry changes one member. */
export const serverJoins = replicatedQueueScenario('server-joins', {
  title: 'A server joins',
  watch: 'Watch server 4 and its log.',
  parameters: {
    servers: 3,
    spareServers: 1,
    membershipMode: 'single',
    workload: 'nothing',
    delivery: 'atMostOnce',
  },
  script: [
    { atMs: 200, do: 'write', client: 'client-1', key: 'x', value: 1 },
    { atMs: joinsAtMs, do: 'addServer', target: 'server-4' },
    { atMs: 900, do: 'write', client: 'client-1', key: 'x', value: 2 },
  ],
  untilMs: 1_100,
  stops: [{ when: { atMs: joinsAtMs - 10 }, why: 'Server 4 has an empty log, and the leader is about to add it.' }],
  shownWhen: { after: 'addServer', figure: 'lastWrite', min: 2 },
  question: 'A new server joins a cluster of three. When does it get a vote?',
  answers: [
    { text: 'As soon as the leader adds it.' },
    {
      text: 'Once it has copied the log.',
      right: true,
      because:
        'The leader’s first entry added server 4 without a vote. When server 4 had caught up, a second entry made it a voter.',
    },
    { text: 'When the next election starts.' },
  ],
  expects: [
    { figure: 'memberChanges', atMs: joinsAtMs + 1, min: 1, max: 1 },
    { figure: 'memberChanges', atMs: 900, min: 2, max: 2 },
    { figure: 'highestTerm', atMs: 1_100, max: 1 },
    { figure: 'logsDiffering', atMs: 1_100, max: 0 },
    { promise: 'oneChangeAtATime', is: 'kept' },
  ],
});
