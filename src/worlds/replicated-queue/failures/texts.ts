import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { ReplicatedQueue } from '../types.ts';
import { fixTexts } from './fixTexts.ts';

const ETCD_SOURCE = 'https://github.com/etcd-io/etcd';
const ETCD_ERRORS =
  'https://github.com/etcd-io/etcd/blob/05dccdcbfe8f76f66f1d0225e1208c8ba77e27cb/api/v3rpc/rpctypes/error.go';
const ETCD_SLOW_DISK = 'https://github.com/etcd-io/etcd/issues/15247';
const CONSUL_NO_LEADER = 'https://github.com/hashicorp/consul/issues/993';

/** Like the library's scenarios, these open with server 1 as the leader. */
const SERVER_1_LEADS = { atMs: 20, do: 'elect', target: 'server-1' } as const;
const SLOW_MOTION = 0.1;

export const failureTexts = {
  failures: {
    'raft-rule-off': {
      name: 'A rule of Raft is switched off',
      symptoms: [
        'a committed write disappeared after a leader change',
        'our own Raft implementation fails the Jepsen tests, and the replicas’ logs diverge',
        'two nodes are leader in the same term',
        'acknowledged data was lost after a power failure, since we turned off fsync',
      ],
      fixes: ['restore-rule'],
      example: 'figure-8',
    },
    'wiped-disk': {
      name: 'A member returns without its data',
      symptoms: [
        'an etcd member panics on start after we deleted its data directory',
        'keys are missing since a node came back with an empty volume',
        'a rebuilt Consul or Vault server can’t rejoin the cluster under its old name',
      ],
      errorTexts: [
        {
          text: 'Was the raft log corrupted, truncated, or lost?',
          source: 'https://github.com/etcd-io/etcd/issues/10817',
        },
      ],
      example: {
        untilMs: 2_000,
        speed: SLOW_MOTION,
        parameters: { servers: 3 },
        script: [
          SERVER_1_LEADS,
          { atMs: 400, do: 'partition', sides: [['server-3'], ['rest']] },
          { atMs: 1_000, do: 'crash', target: 'server-2' },
          { atMs: 1_010, do: 'wipeDisk', target: 'server-2' },
          { atMs: 1_020, do: 'crash', target: 'server-1' },
          { atMs: 1_030, do: 'heal' },
          { atMs: 1_040, do: 'restart', target: 'server-2' },
        ],
      },
    },
    'stale-read': {
      name: 'Stale read',
      symptoms: [
        'I read an old value right after a successful write',
        'different nodes return different values for the same key',
        'a value goes back in time after a failover or a restart',
        'etcd or Consul returns outdated data from a follower or a replica',
        'users don’t see their own update until they refresh',
      ],
      settings: ['readMode'],
      fixes: ['read-index'],
      example: 'stale-read',
    },
    'visibility-too-short': {
      name: 'Visibility timeout shorter than the job',
      symptoms: [
        'a replicated queue gives a slow job to a second worker while the first still runs',
        'the cluster is healthy, but rejects the results of long jobs',
        'slow jobs in a replicated queue become dead letters without any error',
      ],
      fixes: ['longer-visibility'],
      example: {
        untilMs: 3_000,
        speed: SLOW_MOTION,
        parameters: { workload: 'jobs', operationCount: 2, workers: 3, processingMs: 400, visibilityTimeoutMs: 200 },
        script: [SERVER_1_LEADS],
      },
    },
    'too-few-attempts': {
      name: 'Transient failures use up the attempts',
      symptoms: [
        'the replicated queue dead-letters jobs that work when we replay them',
        'the cluster is healthy, but a few jobs fail for good',
        'a flaky dependency fills the replicated queue’s dead letters',
      ],
      fixes: ['more-attempts'],
      example: {
        untilMs: 3_000,
        speed: SLOW_MOTION,
        parameters: { workload: 'jobs', operationCount: 10, workers: 3, failureProbability: 0.3, maxReceiveCount: 1 },
        script: [SERVER_1_LEADS],
      },
    },
    'retry-duplicates': {
      name: 'Duplicate from a retry',
      symptoms: [
        'the request timed out, we sent it again, and now the order exists twice',
        'a write was applied twice although the client saw only one success',
        'a counter is incremented twice when the response gets lost',
        'duplicate entries appear after a leader failover',
      ],
      fixes: ['idempotency-key', 'deduplicate'],
      example: 'lost-reply',
    },
    'unreachable-joiner': {
      name: 'New member breaks the quorum',
      symptoms: [
        'etcd stopped answering right after etcdctl member add',
        'joining a second control plane node took the Kubernetes API down',
        'we added a node with a wrong peer address, and now can’t even remove it',
      ],
      errorTexts: [
        { text: 'etcdserver: re-configuration failed due to not enough started members', source: ETCD_ERRORS },
      ],
      fixes: ['learner-first'],
      example: {
        untilMs: 2_000,
        speed: SLOW_MOTION,
        parameters: { servers: 1, spareServers: 1, learnersFirst: false },
        script: [
          { atMs: 500, do: 'crash', target: 'server-2' },
          { atMs: 800, do: 'addServer', target: 'server-2' },
        ],
      },
    },
    'deaf-leader': {
      name: 'Leader without a quorum stays',
      symptoms: [
        'the cluster reports a leader, but every write hangs and no election starts',
        'a firewall rule blocks traffic to the leader in one direction, and nobody takes over',
        'a CockroachDB range is unavailable during a partial or asymmetric network partition',
      ],
      fixes: ['check-quorum'],
      example: {
        untilMs: 3_000,
        speed: SLOW_MOTION,
        parameters: { servers: 3, checkQuorum: false },
        script: [
          SERVER_1_LEADS,
          { atMs: 700, do: 'cut', from: 'server-2', to: 'server-1', bothWays: false },
          { atMs: 700, do: 'cut', from: 'server-3', to: 'server-1', bothWays: false },
        ],
      },
    },
    'disk-stall-elections': {
      name: 'Slow disk causes elections',
      symptoms: [
        'frequent etcd leader changes, although no node crashes and the network is fine',
        'the leader keeps switching whenever a backup or another heavy I/O job runs',
        'the Kubernetes API server times out, and etcd elects a new leader every few minutes',
        'our control plane is unstable on hard disks, SD cards or shared network storage',
        'Consul, Vault or Nomad loses leadership under write load, with high fsync latency and iowait',
      ],
      errorTexts: [
        { text: 'leader failed to send out heartbeat on time', source: ETCD_SOURCE },
        {
          text: 'etcdserver: failed to send out heartbeat on time',
          source: 'https://github.com/etcd-io/etcd/issues/7312',
        },
        { text: 'server is likely overloaded', source: 'https://github.com/etcd-io/etcd/issues/7312' },
        { text: 'slow fdatasync', source: ETCD_SLOW_DISK },
        { text: 'apply request took too long', source: ETCD_SLOW_DISK },
      ],
      fixes: ['faster-disk', 'longer-election-timeout', 'dedicated-disk'],
      example: 'slow-disk',
    },
    'gray-failure': {
      name: 'Gray failure: the leader’s disk hangs',
      symptoms: [
        'all nodes look healthy, but no write gets through until we restart the leader',
        'Consul or Vault freezes when one server’s volume is stuck, and doesn’t fail over',
        'the leader still sends heartbeats, but the commit index has stopped',
      ],
      fixes: ['heartbeats-wait-for-disk'],
      example: 'disk-hangs',
    },
    'election-storm': {
      name: 'Election timeout too tight',
      symptoms: [
        'endless elections since we spread the cluster over several regions or data centres',
        'the Raft term number climbs all the time, and no leader lasts',
        'leadership is unstable over a VPN or another high-latency link',
        'we lowered the timeouts for a faster failover, and now the cluster keeps re-electing',
      ],
      errorTexts: [{ text: 'should be at least as 5 times as --heartbeat-interval', source: ETCD_SOURCE }],
      settings: ['electionTimeoutMinMs', 'heartbeatIntervalMs'],
      fixes: ['longer-election-timeout', 'faster-heartbeats'],
      example: 'too-tight',
    },
    'split-vote': {
      name: 'Split vote',
      symptoms: [
        'all nodes become candidates at the same moment, and nobody wins',
        'every node is up and connected, but the election takes many rounds',
        'each server votes for itself, so the vote ends in a tie again and again',
      ],
      errorTexts: [{ text: 'Election timeout reached, restarting election', source: CONSUL_NO_LEADER }],
      fixes: ['random-timeouts'],
      example: 'split-vote',
    },
    'disruptive-server': {
      name: 'Disruptive server',
      symptoms: [
        'a healthy leader steps down whenever a disconnected node rejoins',
        'one member with a flaky network triggers elections in the whole cluster',
        'a server that we removed keeps forcing new elections',
        'one follower’s term is far higher than that of the others',
      ],
      errorTexts: [
        {
          text: 'received a MsgAppResp message with higher term',
          source: 'https://github.com/etcd-io/etcd/issues/13346',
        },
      ],
      settings: ['preVote'],
      fixes: ['pre-vote'],
      example: 'disruptive',
    },
    'packet-loss-elections': {
      name: 'Packet loss causes elections',
      symptoms: [
        'the Raft leader steps down at random on a congested or unreliable network',
        'followers miss heartbeats now and then, although the disks are fast',
        'Consul or Nomad servers hold elections whenever the network drops packets',
      ],
      errorTexts: [{ text: 'Heartbeat timeout reached, starting election', source: CONSUL_NO_LEADER }],
      fixes: ['longer-election-timeout', 'pre-vote'],
      example: {
        untilMs: 4_000,
        speed: 0.2,
        parameters: {},
        script: [SERVER_1_LEADS, { atMs: 600, do: 'set', parameter: 'messageLossProbability', value: 0.4 }],
      },
    },
    'pause-elections': {
      name: 'Pauses cause elections',
      symptoms: [
        'the ZooKeeper or Raft leader changes after each long garbage collection',
        'elections happen whenever a server is CPU throttled or swaps',
        'the cluster loses its leader during each snapshot or live migration of the VM',
      ],
      example: {
        untilMs: 3_000,
        speed: 0.15,
        parameters: {},
        script: [
          SERVER_1_LEADS,
          { atMs: 700, do: 'pause', target: 'leader', forMs: 500 },
          { atMs: 1_800, do: 'pause', target: 'leader', forMs: 500 },
        ],
      },
    },
    'reads-wait-for-commit': {
      name: 'A new leader can’t serve reads',
      symptoms: [
        'after an election, reads hang until somebody writes',
        'linearizable reads time out on an idle cluster with a new leader',
        'ReadIndex never returns in our own Raft implementation',
      ],
      fixes: ['no-op-entry'],
      example: {
        untilMs: 2_500,
        speed: SLOW_MOTION,
        parameters: { workload: 'nothing', delivery: 'atLeastOnce', noOpAtTermStart: false },
        script: [SERVER_1_LEADS, { atMs: 500, do: 'read', client: 'client-1', key: 'x' }],
      },
    },
    'replication-window': {
      name: 'Replication window too small',
      symptoms: [
        'Raft write throughput hits a ceiling while the disks and the network are idle',
        'commit latency grows with the number of concurrent writers',
        'followers fall behind the leader’s log under load',
      ],
      fixes: ['larger-window'],
      example: {
        untilMs: 2_000,
        speed: SLOW_MOTION,
        parameters: {
          clients: 3,
          operationsOpenMost: 4,
          operationIntervalMs: 20,
          clientTimeoutMs: 1_000,
          maxEntriesPerAppend: 1,
          maxInFlightAppends: 1,
        },
        script: [SERVER_1_LEADS],
      },
    },
    'client-timeout-too-short': {
      name: 'Client timeout shorter than a commit',
      symptoms: [
        'etcd writes time out in the client, but the keys are there afterwards',
        'the cluster has a stable leader, and still every put exceeds its deadline',
        'clients keep resending writes that the cluster has already committed',
      ],
      fixes: ['longer-client-timeout'],
      example: {
        untilMs: 1_600,
        speed: SLOW_MOTION,
        parameters: { delivery: 'atMostOnce', clientTimeoutMs: 30 },
        script: [SERVER_1_LEADS],
      },
    },
    redelivery: {
      name: 'At-least-once delivery',
      symptoms: [
        'a job ran twice although the queue is replicated with Raft',
        'workers repeat their jobs after the cluster was unavailable',
        'the replicated queue gave a frozen worker’s job to another worker',
      ],
      example: {
        untilMs: 2_500,
        speed: SLOW_MOTION,
        parameters: {
          workload: 'jobs',
          operationCount: 4,
          workers: 2,
          processingMs: 300,
          visibilityTimeoutMs: 800,
          maxReceiveCount: 1,
        },
        script: [SERVER_1_LEADS, { atMs: 500, do: 'crash', target: 'worker-1' }],
      },
    },
    'no-retry': {
      name: 'At-most-once requests',
      symptoms: [
        'a write timed out, and we don’t know whether it went through',
        'some writes that returned an error were saved, and others were not',
        'requests get lost during a failover, because the client never tries again',
      ],
      errorTexts: [{ text: 'leadership lost while committing log', source: CONSUL_NO_LEADER }],
      fixes: ['idempotency-key'],
      example: 'at-most-once',
    },
    'shrunken-replica-set': {
      name: 'Replica set shrunk to two',
      symptoms: [
        'a Service Fabric partition is in quorum loss, although two of its three replicas are up',
        'we removed a failed member, a second one failed, and the return of the first doesn’t help',
        'with MinReplicaSetSize 2, writes stop after two failovers in a row',
      ],
      errorTexts: [{ text: 'InQuorumLoss', source: 'Microsoft Learn, “ServicePartitionStatus Enum”' }],
      example: 'service-fabric-failover',
    },
    'no-quorum': {
      name: 'No quorum',
      symptoms: [
        'two of our three nodes are down, and the last one refuses all writes',
        'the cluster can’t elect a leader after a zone outage or a network split',
        'our two-node cluster stops as soon as one node reboots',
        'kubectl hangs since we lost most of the control plane nodes',
        'etcd, Consul, Vault or ZooKeeper is unavailable although some servers are running',
      ],
      errorTexts: [
        { text: 'etcdserver: no leader', source: ETCD_ERRORS },
        { text: 'etcdserver: request timed out', source: ETCD_ERRORS },
        { text: 'No cluster leader', source: CONSUL_NO_LEADER },
        { text: 'Failed to contact quorum of nodes, stepping down', source: CONSUL_NO_LEADER },
        {
          text: 'stepped down to follower since quorum is not active',
          source: 'https://github.com/etcd-io/etcd/issues/13346',
        },
      ],
      example: 'kill-two-kill-three',
    },
    'election-gap': {
      name: 'Failover time',
      symptoms: [
        'writes fail for a few seconds when the etcd leader restarts',
        'a short burst of errors during each rolling upgrade of the cluster',
        'it takes too long until a new Raft leader is elected after a crash',
      ],
      errorTexts: [
        { text: 'etcdserver: leader changed', source: ETCD_ERRORS },
        { text: 'etcdserver: request timed out, possibly due to previous leader failure', source: ETCD_ERRORS },
      ],
      fixes: ['shorter-timers'],
      example: 'kill-the-leader-scripted',
    },
    'client-cut-off': {
      name: 'Client cut off from the leader',
      symptoms: [
        'the cluster is healthy, but the clients in one zone can’t write',
        'one application hangs on etcd or Consul while all others work',
        'a client reaches a follower, but its writes never complete',
      ],
      errorTexts: [{ text: 'etcdserver: request timed out, possibly due to connection lost', source: ETCD_ERRORS }],
      example: {
        untilMs: 2_500,
        speed: SLOW_MOTION,
        parameters: {},
        script: [SERVER_1_LEADS, { atMs: 700, do: 'partition', sides: [['client-1', 'server-5'], ['rest']] }],
      },
    },
    'slow-commits': {
      name: 'Commits wait for slow disks',
      symptoms: [
        'etcd writes are slow, but the leader is stable',
        'write latency rose since we moved the cluster to cheaper storage',
        'the 99th percentile of puts follows the disk’s fsync time',
      ],
      fixes: ['dedicated-disk'],
      example: {
        untilMs: 4_000,
        speed: 0.2,
        parameters: {
          diskSyncJitterMs: 300,
          electionTimeoutMinMs: 1_000,
          electionTimeoutMaxMs: 2_000,
          clientTimeoutMs: 2_000,
        },
        script: [SERVER_1_LEADS],
      },
    },
    'lost-message': {
      name: 'Retry after a lost message',
      symptoms: [
        'a few requests take exactly one timeout longer than the rest',
        'occasional latency spikes, but every write succeeds on the second try',
        'the client logs a timeout, retries, and then all is well',
      ],
      example: 'lost-reply-with-sessions',
    },
    'quorum-latency': {
      name: 'Quorum latency',
      symptoms: [
        'every write takes hundreds of milliseconds since the cluster spans several regions',
        'writes are slow for users who are far from the leader',
        'our multi-region database is much slower than the one in a single data centre',
      ],
      example: {
        untilMs: 6_000,
        speed: 0.3,
        parameters: {
          geography: 'threeContinents',
          clients: 3,
          electionTimeoutMinMs: 3_000,
          electionTimeoutMaxMs: 6_000,
          heartbeatIntervalMs: 300,
          clientTimeoutMs: 2_000,
        },
        script: [SERVER_1_LEADS],
      },
    },
    'no-workers': {
      name: 'Workers stopped',
      symptoms: [
        'the replicated queue accepts jobs, but nobody takes them',
        'the Raft cluster is healthy, and still no job gets done',
        'the replicated queue grows since its workers went down',
      ],
      example: {
        untilMs: 2_500,
        speed: SLOW_MOTION,
        parameters: { workload: 'jobs', operationIntervalMs: 200, workers: 1, processingMs: 50 },
        script: [SERVER_1_LEADS, { atMs: 700, do: 'crash', target: 'worker-1' }],
      },
    },
    'slow-polling': {
      name: 'Short polling',
      symptoms: [
        'jobs wait in the replicated queue while its workers are idle',
        'the workers of the Raft cluster pick up jobs only in bursts',
        'a job is committed at once, but starts much later',
      ],
      fixes: ['shorter-polling'],
      example: {
        untilMs: 10_000,
        speed: 0.5,
        parameters: { workload: 'jobs', operationIntervalMs: 500, workers: 2, pollIntervalMs: 30_000 },
        script: [SERVER_1_LEADS],
      },
    },
    backlog: {
      name: 'Too few workers',
      symptoms: [
        'the replicated queue grows, although the cluster and the workers are healthy',
        'the workers of the Raft cluster are always busy, and can’t keep up',
        'each job pays for two commits, and the workers fall behind',
      ],
      fixes: ['more-workers'],
      example: {
        untilMs: 3_000,
        speed: 0.15,
        parameters: { workload: 'jobs', workers: 1, processingMs: 200 },
        script: [SERVER_1_LEADS],
      },
    },
  },
  fixes: fixTexts,
} as const satisfies FailureTexts<ReplicatedQueue>;
