import type { FailureTexts } from '../../../../../failures/failureTexts.ts';
import type { LeaderElection } from '../../../model/types.ts';

export const leadership = {
  'split-brain': {
    name: 'Split brain',
    symptoms: [
      'Two nodes both think that they are the master',
      'After a network partition we had two primaries, and their data diverged',
      'Active and passive were both active when the link between the data centres went down',
      'Both servers hold the virtual IP and accept writes',
      'The cluster split into two halves, and each elected its own leader',
    ],
    page: {
      group: 'leader',
      cause:
        'Each node decides by missed heartbeats alone that the other has failed. When the network between them breaks, both lead and both accept writes.',
      confirm: ['Both nodes were running and active, and neither needed a majority or a lock service.'],
      confusedWith: ['leader-election/leader-ignores-deadline', 'leader-election/zombie-leader'],
      fixes: ['stop-one-leader', 'lease'],
    },
    example: 'naive-heartbeat',
  },
  'leader-ignores-deadline': {
    name: 'Leader keeps going without its lease',
    symptoms: [
      'Two replicas of the operator reconcile at the same time although leader election is on',
      'The old leader logs that it lost the lease, but keeps working',
      'A pod that can’t reach the API server goes on as leader while another one is elected',
      'The background task isn’t cancelled when leadership is lost, so two instances run it',
    ],
    page: {
      group: 'leader',
      cause:
        'The leader fails to renew its lease, but its work is not stopped. Another instance acquires the lease, and both work.',
      confirm: ['The old leader logs that it lost the lease, and goes on logging work.'],
      confusedWith: ['leader-election/zombie-leader', 'leader-election/split-brain'],
      fixes: ['step-down', 'fencing-token'],
    },
    example: 'two-leaders',
  },
  'clock-drift': {
    name: 'Clock drift',
    symptoms: [
      'One server thinks that its lease is still valid while the others say that it has expired',
      'Two leaders appear on virtual machines whose clocks run slow or fast',
      'The lock expires too early since NTP stopped working',
      'We suspect clock skew, because the hosts disagree about the time and both hold the lock',
    ],
    page: {
      group: 'leader',
      cause:
        'The holder and the lock service measure the lease on different clocks. If the holder’s runs slow or jumps, it still leads after the lease has ended. A constant difference matters only to locks that compare the timestamps of different hosts, which Kubernetes’ Go client doesn’t do.',
      confirm: [
        'Nobody was paused, and a clock jumped, ran at the wrong speed, or disagrees with the one that wrote the lock’s expiry.',
      ],
      confusedWith: ['leader-election/zombie-leader'],
      fixes: ['repair-clock', 'fencing-token', 'longer-lease'],
    },
    example: 'drift',
  },
  'lock-state-lost': {
    name: 'Lock service loses its state',
    symptoms: [
      'Two clients got the same lock right after Redis restarted or failed over',
      'All locks vanished when the lock server came back empty',
      'Fencing tokens or revisions went backwards after we restored etcd or ZooKeeper from a backup',
      'Somebody deleted the Lease object, and a second leader started',
    ],
    page: {
      group: 'leader',
      cause:
        'The lock service restarted, failed over or was restored without its newest state. It grants a lock that somebody still holds.',
      confirm: ['The second grant came right after a restart, a failover or a restore of the lock service.'],
      confusedWith: ['leader-election/timers-out-of-order', 'leader-election/split-brain'],
      fixes: ['durable-locks'],
    },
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
  'false-failover': {
    name: 'Leader flapping',
    symptoms: [
      'The standby takes over although the primary is healthy',
      'Failovers keep happening for no reason, mostly under load or when the network is slow',
      'Nodes are marked as down and come back seconds later after a few missed heartbeats',
      'The virtual IP of keepalived jumps back and forth between master and backup',
      'Redis Sentinel or Pacemaker fails over on a false alarm',
    ],
    settings: ['failureTimeoutMs'],
    page: {
      group: 'leader',
      cause:
        'The failure timeout is shorter than normal pauses or network delays. The standby takes over from a leader that is healthy.',
      confirm: ['The old leader never restarted, and its heartbeats were only late.'],
      confusedWith: ['leader-election/renewal-too-slow', 'replicated-queue/election-storm'],
      fixes: ['longer-failure-timeout', 'more-heartbeats', 'lease'],
    },
    example: 'timeout-too-short',
  },
  'failover-time': {
    name: 'Failover time',
    symptoms: [
      'The failover is slow: it takes a minute until the standby takes over',
      'Nothing is processed for a while after the leader pod is killed',
      'A Vault or Consul standby needs a long time to become active after a crash',
      'The lock of a crashed process stays held until its TTL or session runs out',
      'The master died, and the others took too long to notice',
    ],
    errorTexts: [
      {
        text: 'lock is held by … and has not yet expired',
        source:
          'https://github.com/kubernetes/client-go/blob/9a8caafaa5b520682d68111828b297eab42bcab8/tools/leaderelection/leaderelection.go',
        isGeneric: true,
      },
    ],
    settings: ['sessionTimeoutMs', 'lockDelayMs'],
    page: {
      group: 'leader',
      title: 'Slow failover',
      cause:
        'A standby can’t tell a crashed leader from a slow one, so it waits until the lease or session has expired. Nobody leads meanwhile.',
      confirm: ['The gap follows a crash, and lasts about one lease and one retry period.'],
      confusedWith: ['leader-election/lease-not-released', 'leader-election/lock-service-unreachable'],
      fixes: ['shorter-timers'],
    },
    example: 'defaults-kubernetes',
  },
  'lease-not-released': {
    name: 'Lease not released on shutdown',
    symptoms: [
      'After every deploy, the new pod waits for minutes before it becomes leader',
      'The operator does nothing after a rolling restart, and hangs at acquiring the leader lease',
      'The lock is still held by an instance that was shut down',
      'A graceful shutdown causes as long a gap as a crash',
    ],
    errorTexts: [
      {
        text: 'attempting to acquire leader lease',
        source:
          'https://github.com/kubernetes/client-go/blob/9a8caafaa5b520682d68111828b297eab42bcab8/tools/leaderelection/leaderelection.go',
        isGeneric: true,
      },
      {
        text: 'There is already a lease present',
        source:
          'https://github.com/Azure/Azurite/blob/0041333d123680bf04a52647dba5dd0768ca75df/src/blob/errors/StorageErrorFactory.ts',
        isGeneric: true,
      },
    ],
    settings: ['releasesOnStop'],
    page: {
      group: 'leader',
      cause:
        'The leader stops in an orderly way, but leaves its lease or lock behind. Its successor has to wait until that expires.',
      confirm: ['After a deploy, the lock still names the instance that was stopped.'],
      confusedWith: ['leader-election/failover-time'],
      fixes: ['release-on-stop'],
    },
    example: {
      untilMs: 30_000,
      speed: 2,
      parameters: { releasesOnStop: false, leaseDurationMs: 15_000, renewDeadlineMs: 10_000, retryPeriodMs: 2_000 },
      script: [{ atMs: 4_000, do: 'stop', target: 'leader' }],
    },
  },
  'no-standby': {
    name: 'Single point of failure',
    symptoms: [
      'When the one scheduler instance goes down, no jobs run until somebody restarts it',
      'We can run only one replica, so every crash or node reboot is downtime',
      'Nothing takes over when the master dies',
      'We need high availability for a singleton service, with an active and a passive instance',
    ],
    page: {
      group: 'leader',
      cause:
        'Only one instance can do the job, whether it is a scheduler or a load balancer. While it is down, nothing takes over.',
      confirm: ['The outage lasts exactly as long as that instance’s restart.'],
      confusedWith: ['leader-election/failover-time'],
      fixes: ['elected-standby', 'several-zones'],
    },
    example: 'no-standby',
  },
  'lock-service-unreachable': {
    name: 'Lock service unreachable',
    symptoms: [
      'All our instances are up, but none becomes leader',
      'Everything stopped when ZooKeeper, Consul or the Redis with our locks went down',
      'No controller can acquire the lease while the Kubernetes API server is unreachable',
    ],
    errorTexts: [
      {
        text: 'error retrieving resource lock',
        source:
          'https://github.com/kubernetes/client-go/blob/9a8caafaa5b520682d68111828b297eab42bcab8/tools/leaderelection/leaderelection.go',
        isGeneric: true,
      },
      {
        text: 'Error retrieving lease lock',
        source: 'https://github.com/kubernetes/client-go/blob/32ce75a7d/tools/leaderelection/leaderelection.go#L473',
        isGeneric: true,
      },
    ],
    page: {
      group: 'leader',
      cause:
        'No instance can reach the lock service, so none can acquire or renew the lease. Stopping is the safe outcome.',
      confirm: ['All candidates log errors from the lock service, and none of them leads.'],
      confusedWith: ['leader-election/renewal-too-slow', 'replicated-queue/no-quorum'],
      fixes: ['repair-lock-service', 'longer-lease'],
    },
    example: { untilMs: 15_000, parameters: {}, script: [{ atMs: 4_000, do: 'crash', target: 'lock-service' }] },
  },
  'leader-cannot-work': {
    name: 'Leader can’t reach its data',
    symptoms: [
      'The leader renews its lease, but has lost its database connection and makes no progress',
      'The active instance is stuck, and no failover happens because it looks healthy',
      'The scheduler holds the lock, but schedules nothing',
    ],
    page: {
      group: 'leader',
      title: 'Leader holds the lease but does no work',
      cause:
        'The lease is renewed by a loop of its own, which says nothing about the work. A leader that has lost its database, or hears no replies, stays leader and blocks the failover.',
      confirm: ['The lease’s renewal time advances, and the work doesn’t.'],
      confusedWith: ['work-queue/hung-job', 'leader-election/lock-service-unreachable'],
      fixes: ['step-down-on-stall'],
    },
    example: {
      untilMs: 20_000,
      parameters: {},
      script: [{ atMs: 4_000, do: 'cut', from: 'coordinator-1', to: 'storage' }],
    },
  },
  'one-way-link': {
    name: 'One-way link failure',
    symptoms: [
      'The lease keeps being renewed, but its holder does no work and nobody takes over',
      'The leader has stepped down, yet the standbys say that the lock is still held',
      'Since a firewall change, requests arrive but the replies get lost, and there is no leader',
      'An asymmetric network partition blocks the failover',
    ],
    page: 'leader-election/leader-cannot-work',
    example: 'one-way-cut-back',
  },
  'herd-effect': {
    name: 'Herd effect',
    symptoms: [
      'ZooKeeper has a load spike whenever the leader changes or a lock is released',
      'All waiting clients wake up at once, and only one gets the lock',
      'Thousands of watches fire when one ephemeral node is deleted',
    ],
    page: {
      group: 'leader',
      cause: 'All waiting clients watch the same node. Each release wakes all of them, although only one can win.',
      confirm: ['The lock service’s requests spike at each release, by the number of waiting clients.'],
      confusedWith: ['work-queue/thundering-herd'],
      fixes: ['watch-predecessor'],
    },
    example: 'herd-of-watchers',
  },
} as const satisfies FailureTexts<LeaderElection>['failures'];
