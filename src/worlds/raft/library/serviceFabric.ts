import { replicatedQueueScenario } from './define.ts';

const END_MS = 3_600;

/** The script plays the Failover Manager: Microsoft Learn, "Stateful service replica set size configuration". */
export const serviceFabricFailover = replicatedQueueScenario('service-fabric-failover', {
  title: 'Two Service Fabric failovers',
  watch: 'Watch server 1 after it returns.',
  untilMs: END_MS,
  speed: 0.15,
  parameters: { servers: 3 },
  script: [
    { atMs: 700, do: 'crash', target: 'server-1' },
    { atMs: 1_800, do: 'crash', target: 'leader' },
    { atMs: 2_300, do: 'restart', target: 'server-1' },
  ],
  compare: {
    first: { label: 'Minimum 2', script: [{ atMs: 1_500, do: 'removeServer', target: 'server-1' }] },
    second: { label: 'Minimum 3' },
  },
  shownWhen: { after: 'restart', figure: 'sinceCommitMs', min: 1_200 },
  question:
    'Server 1 fails and is removed from a set of 3 replicas. A second replica fails, then server 1 returns. Do writes work again?',
  answers: [
    { text: 'Yes: two of the three are up again.' },
    {
      text: 'No: server 1 no longer counts.',
      right: true,
      because:
        'The replica set is down to two members, and a quorum needs both. If server 1 stays a member instead, its return restores the quorum.',
    },
    { text: 'They never stopped.' },
  ],
  expects: [
    { side: 'first', figure: 'sinceCommitMs', atMs: END_MS, min: 1_800 },
    { side: 'second', figure: 'sinceCommitMs', atMs: END_MS, max: 120 },
    { side: 'second', promise: 'leaderWithin', is: 'kept' },
  ],
});
