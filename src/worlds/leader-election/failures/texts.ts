import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { LeaderElection } from '../types.ts';
import { fixTexts } from './fixTexts.ts';

export const failureTexts = {
  failures: {
    'false-failover': {
      name: 'Leader flapping',
      symptoms: [
        'the standby takes over although the primary is healthy',
        'failovers keep happening for no reason, mostly under load or when the network is slow',
        'nodes are marked as down and come back seconds later after a few missed heartbeats',
        'the virtual IP of keepalived jumps back and forth between master and backup',
        'Redis Sentinel or Pacemaker fails over on a false alarm',
      ],
      settings: ['failureTimeoutMs'],
      fixes: ['longer-failure-timeout', 'lease', 'more-heartbeats'],
      example: 'timeout-too-short',
    },
    'answer-timeout-too-short': {
      name: 'Election timeout shorter than a round trip',
      symptoms: [
        'several nodes declare themselves the winner of the same election',
        'our bully election works in one data centre, but picks two coordinators across regions',
        'after the master crashes, a node with a lower id briefly becomes master too',
      ],
      fixes: ['longer-answer-timeout', 'lease'],
      example: {
        untilMs: 15_000,
        parameters: { strategy: 'bully', answerTimeoutMs: 100, linkMs: 400 },
        script: [{ atMs: 3_000, do: 'crash', target: 'leader' }],
      },
    },
    'split-brain': {
      name: 'Split brain',
      symptoms: [
        'two nodes both think that they are the master',
        'after a network partition we had two primaries, and their data diverged',
        'active and passive were both active when the link between the data centres went down',
        'both servers hold the virtual IP and accept writes',
        'the cluster split into two halves, and each elected its own leader',
      ],
      fixes: ['lease'],
      example: 'naive-heartbeat',
    },
    'lock-state-lost': {
      name: 'Lock service loses its state',
      symptoms: [
        'two clients got the same lock right after Redis restarted or failed over',
        'all locks vanished when the lock server came back empty',
        'fencing tokens or revisions went backwards after we restored etcd or ZooKeeper from a backup',
        'somebody deleted the Lease object, and a second leader started',
      ],
      example: {
        untilMs: 15_000,
        parameters: { leaseDurationMs: 9_000, renewDeadlineMs: 6_000, retryPeriodMs: 2_000, expiryJudgedBy: 'service' },
        script: [
          { atMs: 4_600, do: 'crash', target: 'lock-service' },
          { atMs: 4_700, do: 'wipeDisk', target: 'lock-service' },
          { atMs: 4_800, do: 'restart', target: 'lock-service' },
        ],
      },
    },
    'timers-out-of-order': {
      name: 'Lease ends before its renewal',
      symptoms: [
        'the distributed lock expires while the task is still running, and a second instance starts it too',
        'a scheduled job that takes longer than the TTL of its Redis lock runs on two servers at once',
        'ShedLock, Redlock or gocron lets another node in before the first one has finished',
        'the leader loses its lease at regular intervals although nothing is slow or down',
        'unlocking fails because the lock is already gone or belongs to somebody else',
      ],
      errorTexts: [
        {
          text: 'leaseDuration must be greater than renewDeadline',
          source: 'kubernetes/client-go: tools/leaderelection/leaderelection.go',
        },
        {
          text: "Cannot release a lock that's no longer owned",
          source: 'https://github.com/roboflow/inference/pull/2060',
        },
        { text: 'LockNotOwnedError', source: 'https://github.com/roboflow/inference/pull/2060' },
        {
          text: 'Lock was released in the store due to expiration',
          source: 'https://github.com/spring-projects/spring-integration/pull/2661',
        },
        {
          text: 'Unable to fully release the lock on resource',
          source: 'https://github.com/mike-marcacci/node-redlock/issues/65',
        },
      ],
      settings: ['retryPeriodMs'],
      fixes: ['renew-in-time'],
      example: { untilMs: 20_000, parameters: { retryPeriodMs: 6_000, expiryJudgedBy: 'service' } },
    },
    'leader-ignores-deadline': {
      name: 'Leader keeps going without its lease',
      symptoms: [
        'two replicas of the operator reconcile at the same time although leader election is on',
        'the old leader logs that it lost the lease, but keeps working',
        'a pod that can’t reach the API server goes on as leader while another one is elected',
        'the background task isn’t cancelled when leadership is lost, so two instances run it',
      ],
      fixes: ['step-down', 'fencing-token'],
      example: 'two-leaders',
    },
    'clock-drift': {
      name: 'Clock drift',
      symptoms: [
        'one server thinks that its lease is still valid while the others say that it has expired',
        'two leaders appear on virtual machines whose clocks run slow or fast',
        'the lock expires too early since NTP stopped working',
        'we suspect clock skew, because the hosts disagree about the time and both hold the lock',
      ],
      fixes: ['fencing-token', 'longer-lease'],
      example: 'drift',
    },
    'broken-fencing': {
      name: 'Fencing token forgotten or reused',
      symptoms: [
        'we check fencing tokens, and an old leader’s write still got through',
        'after a restart, the database accepts an outdated epoch or generation number again',
        'the old and the new lock holder have the same token',
      ],
      fixes: ['durable-rising-token'],
      example: 'fence-forgotten',
    },
    'zombie-leader': {
      name: 'Zombie leader',
      symptoms: [
        'newer data was overwritten with old values although we hold a distributed lock',
        'after a long GC pause, the old leader woke up and kept writing',
        'two processes were in the critical section of a Redis or Redlock mutex at once',
        'a frozen VM or container came back and corrupted the data after the failover',
        'we check that we own the lock before each write, and still get stale writes',
        'the former primary overwrote the new one’s changes after a stop-the-world garbage collection',
      ],
      fixes: ['fencing-token', 'compare-revision', 'idempotent'],
      example: 'paused-zombie',
    },
    'lease-not-released': {
      name: 'Lease not released on shutdown',
      symptoms: [
        'after every deploy, the new pod waits for minutes before it becomes leader',
        'the operator does nothing after a rolling restart, and hangs at acquiring the leader lease',
        'the lock is still held by an instance that was shut down',
        'a graceful shutdown causes as long a gap as a crash',
      ],
      errorTexts: [
        {
          text: 'attempting to acquire leader lease',
          source: 'https://github.com/kubernetes/kubernetes/issues/112023',
        },
        { text: 'There is already a lease present', source: 'Azure/Azurite: src/blob/errors/StorageErrorFactory.ts' },
      ],
      settings: ['releasesOnStop'],
      fixes: ['release-on-stop'],
      example: {
        untilMs: 30_000,
        speed: 2,
        parameters: { releasesOnStop: false, leaseDurationMs: 15_000, renewDeadlineMs: 10_000, retryPeriodMs: 2_000 },
        script: [{ atMs: 4_000, do: 'stop', target: 'leader' }],
      },
    },
    'renewal-too-slow': {
      name: 'Healthy leader loses its lease',
      symptoms: [
        'the Kubernetes operator or controller restarts again and again, and says that it lost the leader election',
        'kube-controller-manager and kube-scheduler go into CrashLoopBackOff whenever the API server is slow',
        'the pod exits because it can’t renew its lease in time',
        'leadership is lost during a control plane upgrade or a short network blip',
        'ZooKeeper or Consul sessions expire under load, and a healthy leader steps down',
      ],
      errorTexts: [
        { text: 'leaderelection lost', source: 'https://github.com/kubernetes/kubernetes/issues/65966' },
        { text: 'leader election lost', source: 'https://github.com/radondb/radondb-mysql-kubernetes/issues/606' },
        { text: 'failed to renew lease', source: 'https://github.com/radondb/radondb-mysql-kubernetes/issues/606' },
        { text: 'Failed to update lock', source: 'https://github.com/datainfrahq/druid-operator/issues/201' },
        {
          text: 'Client session timed out, have not heard from server',
          source: 'https://github.com/vert-x3/vertx-zookeeper/issues/82',
        },
      ],
      settings: ['leaseDurationMs', 'renewDeadlineMs'],
      fixes: ['longer-lease'],
      example: {
        untilMs: 40_000,
        speed: 2,
        parameters: { coordinators: 2, leaseDurationMs: 15_000, renewDeadlineMs: 10_000, retryPeriodMs: 2_000 },
        script: [{ atMs: 5_000, do: 'pause', target: 'lock-service', forMs: 14_000 }],
      },
    },
    'no-standby': {
      name: 'Single point of failure',
      symptoms: [
        'when the one scheduler instance goes down, no jobs run until somebody restarts it',
        'we can run only one replica, so every crash or node reboot is downtime',
        'nothing takes over when the master dies',
        'we need high availability for a singleton service, with an active and a passive instance',
      ],
      fixes: ['elected-standby'],
      example: 'no-standby',
    },
    'herd-effect': {
      name: 'Herd effect',
      symptoms: [
        'ZooKeeper has a load spike whenever the leader changes or a lock is released',
        'all waiting clients wake up at once, and only one gets the lock',
        'thousands of watches fire when one ephemeral node is deleted',
      ],
      fixes: ['watch-predecessor'],
      example: 'herd-of-watchers',
    },
    'wiped-disk': {
      name: 'The only copy of the data is lost',
      symptoms: [
        'the failover worked, but the scheduled jobs are gone',
        'the scheduler’s job store came back empty after its volume was replaced',
        'pending tasks disappeared with the disk of one server',
      ],
      example: {
        untilMs: 15_000,
        parameters: { coordinators: 1 },
        script: [
          { atMs: 2_000, do: 'crash', target: 'leader' },
          { atMs: 4_000, do: 'crash', target: 'broker' },
          { atMs: 4_500, do: 'wipeDisk', target: 'broker' },
          { atMs: 5_000, do: 'restart', target: 'broker' },
        ],
      },
    },
    'reassigned-job': {
      name: 'Work repeated after a failover or a retry',
      symptoms: [
        'the new leader runs a task again that the old leader had already started',
        'a scheduled job ran twice around a failover, although there was only one leader at a time',
        'we use leader election and still see occasional duplicates',
      ],
      fixes: ['idempotent'],
      example: {
        untilMs: 20_000,
        parameters: {},
        script: [
          { atMs: 2_000, do: 'cut', from: 'storage', to: 'broker' },
          { atMs: 4_000, do: 'crash', target: 'leader' },
          { atMs: 14_000, do: 'mend', from: 'storage', to: 'broker' },
        ],
      },
    },
    'fenced-zombie': {
      name: 'Paused leader, no damage',
      symptoms: [
        'after a stop-the-world garbage collection, the old leader’s writes are rejected',
        'the logs show two leaders for a moment, but the data is fine',
        'a process wakes up from a freeze and finds that its session has expired',
        'a write is refused because of an outdated fencing token, epoch or lease id',
      ],
      errorTexts: [
        { text: 'KeeperErrorCode = Session expired', source: 'https://github.com/gbif/pipelines/issues/683' },
        { text: 'SessionExpiredException', source: 'https://github.com/gbif/pipelines/issues/683' },
        {
          text: 'The lease ID specified did not match the lease ID for the blob',
          source: 'Azure/Azurite: src/blob/errors/StorageErrorFactory.ts',
        },
      ],
      example: 'paused-zombie-fenced',
    },
    'all-coordinators-down': {
      name: 'Leader and standbys all down',
      symptoms: [
        'the standby was down too when the leader failed',
        'all replicas were on the same node or in the same zone, and went down together',
        'the lock is free, but no instance is left to take it',
      ],
      example: {
        untilMs: 25_000,
        parameters: { coordinators: 2 },
        script: [
          { atMs: 2_000, do: 'crash', target: 'coordinator-2' },
          { atMs: 5_000, do: 'crash', target: 'coordinator-1' },
          { atMs: 18_000, do: 'restart', target: 'coordinator-2' },
        ],
      },
    },
    'one-way-link': {
      name: 'One-way link failure',
      symptoms: [
        'the lease keeps being renewed, but its holder does no work and nobody takes over',
        'the leader has stepped down, yet the standbys say that the lock is still held',
        'since a firewall change, requests arrive but the replies get lost, and there is no leader',
        'an asymmetric network partition blocks the failover',
      ],
      example: 'one-way-cut-back',
    },
    'lock-service-unreachable': {
      name: 'Lock service unreachable',
      symptoms: [
        'all our instances are up, but none becomes leader',
        'everything stopped when ZooKeeper, Consul or the Redis with our locks went down',
        'no controller can acquire the lease while the Kubernetes API server is unreachable',
      ],
      errorTexts: [
        {
          text: 'error retrieving resource lock',
          source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/issues/3070',
        },
      ],
      example: { untilMs: 15_000, parameters: {}, script: [{ atMs: 4_000, do: 'crash', target: 'lock-service' }] },
    },
    'failover-time': {
      name: 'Failover time',
      symptoms: [
        'the failover is slow: it takes a minute until the standby takes over',
        'nothing is processed for a while after the leader pod is killed',
        'a Vault or Consul standby needs a long time to become active after a crash',
        'the lock of a crashed process stays held until its TTL or session runs out',
        'the master died, and the others took too long to notice',
      ],
      errorTexts: [
        {
          text: 'lock is held by … and has not yet expired',
          source: 'https://github.com/ovn-kubernetes/ovn-kubernetes/issues/3070',
        },
      ],
      settings: ['sessionTimeoutMs', 'lockDelayMs'],
      fixes: ['shorter-timers'],
      example: 'defaults-kubernetes',
    },
    'workers-down': {
      name: 'Jobs assigned to a failed worker',
      symptoms: [
        'the scheduler keeps assigning tasks to a node that is down',
        'the master is fine, but some tasks stay assigned and never start',
        'the tasks of a lost worker node are never rescheduled',
      ],
      example: {
        untilMs: 30_000,
        speed: 2,
        parameters: { workers: 2 },
        script: [{ atMs: 3_000, do: 'crash', target: 'worker-1' }],
      },
    },
    'leader-cannot-work': {
      name: 'Leader can’t reach its data',
      symptoms: [
        'the leader renews its lease, but has lost its database connection and makes no progress',
        'the active instance is stuck, and no failover happens because it looks healthy',
        'the scheduler holds the lock, but schedules nothing',
      ],
      example: {
        untilMs: 20_000,
        parameters: {},
        script: [{ atMs: 4_000, do: 'cut', from: 'coordinator-1', to: 'storage' }],
      },
    },
    backlog: {
      name: 'Too few workers behind the leader',
      symptoms: [
        'the leader assigns tasks promptly, but they finish later and later',
        'we added scheduler replicas, and the throughput stayed the same',
        'assigned tasks pile up on the worker nodes while the standbys are idle',
      ],
      fixes: ['more-workers'],
      example: { untilMs: 30_000, speed: 2, parameters: { workers: 1, processingMs: 2_000 } },
    },
  },
  fixes: fixTexts,
} as const satisfies FailureTexts<LeaderElection>;
