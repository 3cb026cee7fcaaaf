import type { Deck, FaultStep } from '#engine/curriculum/incident.ts';
import type { ReplicatedQueue } from '../model/types.ts';

const remedies = {
  longer: { fixId: 'longer-election-timeout', set: { electionTimeoutMaxMs: 600, electionTimeoutMinMs: 300 } },
  sooner: { fixId: 'shorter-timers', set: { electionTimeoutMinMs: 55, electionTimeoutMaxMs: 70 } },
  prevote: { fixId: 'pre-vote', set: { preVote: true } },
  quorum: { fixId: 'check-quorum', set: { checkQuorum: true } },
  patient: { fixId: 'longer-client-timeout', set: { clientTimeoutMs: 400 } },
  hasty: { phrase: 'Let clients move on to another server sooner', set: { clientTimeoutMs: 45 } },
  any: { fixId: 'read-any-member', set: { readMode: 'stale' } },
} satisfies Deck<ReplicatedQueue>['remedies'];

const downtime = {
  setup: 'sandbox-raft',
  alert: { text: 'Jobs are waiting to be confirmed', outcomeId: 'leaderlessMs', threshold: 50, delay: 3 },
  trySeconds: 60,
  // With these, server 5 starts as a follower.
  seeds: [1, 2, 3],
} as const;

const timeouts = {
  setup: 'sandbox-reads',
  briefing: 'Two clients read and write one value on five servers. A client gives up on a request after 150 ms.',
  alert: { text: 'Requests are timing out', outcomeId: 'operationsUnknown', threshold: 2, delay: 6 },
  seeds: [4, 36, 55],
} as const;

/** The server can still send. */
const blockMessagesTo = (to: string): readonly FaultStep[] =>
  ['server-1', 'server-2', 'server-3', 'server-4', 'server-5']
    .filter((from) => from !== to)
    .map((from) => ({ at: 0, command: { do: 'cut', from, to, bothWays: false } }));

export const deck: Deck<ReplicatedQueue, keyof typeof remedies> = {
  remedies,
  incidents: [
    {
      ...downtime,
      id: 'raft-1',
      title: 'Timeouts tuned for a fast failover met a slow network',
      canBeHard: true,
      start: { electionTimeoutMinMs: 60, electionTimeoutMaxMs: 100 },
      fault: [{ at: 0, slide: 'delay', to: 80 }],
      options: {
        longer: ['fixes', 'A candidate now waited long enough for its votes to come back, so one of them won.'],
        sooner: [
          'fails',
          'That replaces a dead leader faster. Here, candidates already gave up before their votes came back.',
        ],
        prevote: [
          'fails',
          'That protects a working leader. Here there was none, and the answers came too late, just like the votes.',
        ],
        quorum: ['fails', 'That removes a leader that has lost its majority. Here, nobody got as far as leading.'],
      },
    },
    {
      ...downtime,
      id: 'raft-2',
      title: 'A follower that heard nothing kept calling elections',
      canBeHard: true,
      fault: blockMessagesTo('server-5'),
      options: {
        longer: [
          'fails',
          'That rides out delays, but server 5 heard nothing at all. It deposed leaders less often, and each gap was longer.',
        ],
        sooner: [
          'fails',
          'That replaces a dead leader faster. But server 5 still deposed each leader, and the hurried elections kept failing, so the gaps grew.',
        ],
        prevote: [
          'fixes',
          'Server 5 never heard a yes, so it stopped raising its term, and the leader stayed in charge.',
        ],
        quorum: [
          'fails',
          'These leaders had their majority, until server 5’s higher term deposed them. etcd’s CheckQuorum also ignores such elections, but this change doesn’t.',
        ],
      },
    },
    {
      ...downtime,
      id: 'raft-3',
      title: 'The leader could send, but not receive',
      canBeHard: true,
      // Otherwise, the leader would step down only to disrupt its successors.
      start: { leaderStickiness: true },
      fault: blockMessagesTo('leader'),
      afterword: 'Here, the old leader kept calling elections, but these servers ignore that while they hear a leader.',
      options: {
        longer: [
          'fails',
          'That prevents needless elections. Here one was needed, but the leader’s heartbeats kept anyone from calling it.',
        ],
        sooner: [
          'fails',
          'That replaces a silent leader faster. This one heard nothing, but its own heartbeats still arrived on time.',
        ],
        prevote: [
          'fails',
          'That prevents needless elections. Here nobody called one, because the followers still heard their leader.',
        ],
        quorum: [
          'fixes',
          'The leader got no replies, so it stepped down. Its heartbeats stopped, and the others elected a leader that could hear them.',
        ],
      },
    },
    {
      ...timeouts,
      id: 'raft-4',
      title: 'The leader crashed, and the cluster replaced it',
      canBeHard: true,
      fault: [{ at: 0, press: 'kill-leader' }],
      options: {
        patient: [
          'fails',
          'That helps when answers are slow. The new leader was already answering in time, so it changed nothing.',
        ],
        hasty: [
          'fails',
          'The clients had already found the new leader. Now they gave up on requests that it was about to answer.',
        ],
        any: [
          'fails',
          'That keeps reads going without a leader. But there was a new one already, and now some reads returned old values.',
        ],
        nothing: [
          'fixes',
          'The other four servers had already elected a new leader, and the clients had found it. No more requests timed out.',
        ],
      },
    },
    {
      ...timeouts,
      id: 'raft-5',
      title: 'The network got too slow for the clients’ timeout',
      canBeHard: true,
      fault: [{ at: 0, slide: 'delay', to: 40 }],
      options: {
        patient: [
          'fixes',
          'The leader was fine, but each request needed four slow trips. Now the clients were still waiting when the answer came.',
        ],
        hasty: [
          'fails',
          'That gets a client away from a dead server. Here every link was slow, so no server could answer that quickly.',
        ],
        any: [
          'helps',
          'Reads no longer waited for a majority, so they came back in time. Writes still needed one, and kept timing out.',
        ],
        nothing: ['fails', 'The links stayed slow, so clients kept giving up before their answers arrived.'],
      },
    },
  ],
};
