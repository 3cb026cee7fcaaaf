import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import type { LeaderElection } from '../../../model/types.ts';
import { BLOB_ERRORS, CLIENT_GO, KEEPALIVED_TIMEOUT, KUBERNETES_LEASE, PATRONI_HA, REDIS_SENTINEL } from './sources.ts';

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
    errorTexts: [
      {
        text: 'Received advert from … with lower priority',
        product: 'keepalived',
        source: 'https://github.com/acassen/keepalived/issues/1528',
      },
    ],
    page: {
      group: 'leader',
      cause:
        'Each node assumes the other has failed, just because its heartbeats have stopped arriving. So when the network between them breaks, both lead and both accept writes.',
      confirm: [
        'Both nodes were running and active, and neither needed a majority or a lock service to become the leader.',
        'Ask each node directly, not through the shared address. In Redis, `ROLE` answers `master` on both. With keepalived, the last change of state in both logs is `Entering MASTER STATE`.',
      ],
      confirmSources: ['https://github.com/redis/redis-doc/blob/1044224477/commands/role.md', KEEPALIVED_TIMEOUT],
      confusedWith: ['leader-election/leader-ignores-deadline', 'leader-election/zombie-leader'],
      fixes: ['stop-one-leader', 'lease'],
      productNotes: [
        {
          product: 'keepalived',
          fix: 'It has no lease or majority. Once one node is stopped, let VRRP through the firewalls in both directions, and set `unicast_peer` if the network has no multicast. A real partition still gives you two masters.',
          sources: [PRODUCT_SOURCES.keepalivedSettings],
        },
      ],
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
        'The leader fails to renew its lease, but nothing stops its work. Another instance acquires the lease, so both work at the same time.',
      confirm: [
        'The old leader logs that it lost the lease, but its log shows that it keeps working.',
        'In Kubernetes, `holderIdentity` in `kubectl get lease NAME -o yaml` names another pod. With the Go client, you’ll find work that keeps running after the context passed to `OnStartedLeading` is cancelled.',
      ],
      confirmSources: [KUBERNETES_LEASE, CLIENT_GO],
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
    errorTexts: [
      {
        text: 'the clock difference against peer … is too high',
        product: 'etcd',
        source: 'https://github.com/etcd-io/etcd/issues/5938',
      },
      {
        text: 'prober found high clock drift',
        product: 'etcd',
        source: 'https://github.com/etcd-io/etcd/issues/16432',
      },
    ],
    page: {
      group: 'leader',
      cause:
        'The holder and the lock service measure the lease on different clocks. If the holder’s clock runs slow or jumps, the holder keeps leading after the lease has ended. A constant difference matters only to locks that compare the timestamps of different hosts, which Kubernetes’ Go client doesn’t do.',
      confirm: [
        'No process was frozen, but a clock jumped, ran at the wrong speed, or disagrees with the clock that set the lock’s expiry.',
        'Run `chronyc tracking` on each host, and look for a large offset in `System time`. Also look for `Not synchronised` or an old `Ref time`, because without a time source the offset can read zero. etcd’s warning shows only that two clocks differ, which doesn’t affect the leases of etcd 3.',
      ],
      confirmSources: [
        'https://manpages.ubuntu.com/manpages/plucky/man1/chronyc.1.html',
        'https://github.com/etcd-io/etcd/issues/16432',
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
        'The lock service restarted, failed over or was restored without its newest state, so it grants a lock that somebody still holds.',
      confirm: [
        'The lock was granted a second time right after a restart, a failover or a restore of the lock service.',
        'In Redis, `uptime_in_seconds` in `INFO` tells you when it last restarted, and Sentinel logs `switch-master` at a failover. If this is your problem, a restart or failover falls between the two times that the lock was granted.',
      ],
      confirmSources: ['https://github.com/redis/redis-doc/blob/1044224477/commands/info.md', REDIS_SENTINEL],
      confusedWith: [
        'leader-election/timers-out-of-order',
        'leader-election/split-brain',
        'leader-election/advisory-lock-lost',
      ],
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
      'A node in a Quartz cluster misses its check-in (checkin), so another scheduler instance treats it as failed and recovers its jobs',
    ],
    errorTexts: [
      { text: 'Receive advertisement timeout', product: 'keepalived', source: KEEPALIVED_TIMEOUT, isGeneric: true },
      { text: 'A thread timer expired', product: 'keepalived', source: KEEPALIVED_TIMEOUT },
      { text: '+sdown', product: 'Redis Sentinel', source: REDIS_SENTINEL, isGeneric: true },
      {
        text: 'is still active but was recovered by another instance in the cluster',
        product: 'Quartz',
        source: PRODUCT_SOURCES.quartzJobStore,
      },
    ],
    settings: ['failureTimeoutMs'],
    page: {
      group: 'leader',
      cause:
        'The failure timeout is shorter than normal freezes or network delays, so the standby takes over from a healthy leader.',
      confirm: [
        'The old leader never restarted, and its heartbeats were only late.',
        'The longest gap between the leader’s heartbeats exceeds the timeout. In Redis Sentinel, the timeout is `down-after-milliseconds`, and the old master’s `uptime_in_seconds` shows that it kept running.',
      ],
      confirmSources: [REDIS_SENTINEL, 'https://github.com/redis/redis-doc/blob/1044224477/commands/info.md'],
      confusedWith: ['leader-election/renewal-too-slow', 'replicated-queue/election-storm'],
      fixes: ['longer-failure-timeout', 'more-heartbeats', 'lease'],
      productNotes: [
        {
          product: 'keepalived',
          check:
            'A backup takes over when it hasn’t received an advert for about three times `advert_int`, so look for a stall or packet loss that left such a gap. An expired thread timer means that keepalived itself ran late.',
          fix: 'Raise `advert_int` to the same value on all nodes. Stop the backups meanwhile, because with VRRP 2, different values give you two masters. Against stalls, set `vrrp_rt_priority` and `vrrp_no_swap`.',
          sources: [PRODUCT_SOURCES.keepalivedSettings],
        },
        {
          product: 'Redis Sentinel',
          fix: 'Run `SENTINEL SET NAME down-after-milliseconds VALUE` on every Sentinel.',
          sources: [PRODUCT_SOURCES.redisSentinel],
        },
        {
          product: 'Quartz',
          check:
            'Another instance found this one’s check-in more than 7.5 s overdue, and took over its triggers. It compares the timestamp with its own clock, so check the clocks first. Then look for a freeze, or a wait for a database connection. Running jobs that request recovery may have run twice.',
          fix: 'Keep the clocks within a second of each other, and remove the stalls. In Java, raising `org.quartz.jobStore.clusterCheckinInterval` makes check-ins rarer, but the 7.5 s margin stays the same.',
          sources: [PRODUCT_SOURCES.quartzJobStore, PRODUCT_SOURCES.quartzClustering],
        },
      ],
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
      'Patroni needs half a minute to promote a replica after the primary’s host fails',
    ],
    errorTexts: [
      {
        text: 'lock is held by … and has not yet expired',
        product: 'Kubernetes',
        source: CLIENT_GO,
        isGeneric: true,
      },
      {
        text: 'Lease is held by and has not yet expired',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/client-go/blob/32ce75a7d/tools/leaderelection/leaderelection.go#L493',
        isGeneric: true,
      },
    ],
    settings: ['sessionTimeoutMs', 'lockDelayMs'],
    page: {
      group: 'leader',
      title: 'Slow failover',
      cause:
        'A standby can’t tell a crashed leader from a slow one, so it waits until the lease or session has expired. Until then, there is no leader.',
      confirm: [
        'The gap without a leader follows a crash and lasts about one lease plus one retry period.',
        'The gap is close to `leaseDurationSeconds` in `kubectl get lease NAME -o yaml`, or to Patroni’s `ttl`, which is 30 s by default.',
      ],
      confirmSources: [
        KUBERNETES_LEASE,
        'https://github.com/patroni/patroni/blob/de6b22c800/docs/dynamic_configuration.rst',
      ],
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
      'When the leading controller’s pod is deleted or drained, the standby takes over only after many seconds',
    ],
    errorTexts: [
      {
        text: 'attempting to acquire leader lease',
        product: 'Kubernetes',
        source: CLIENT_GO,
        isGeneric: true,
      },
      {
        text: 'There is already a lease present',
        product: 'Blob Storage',
        source:
          'https://github.com/Azure/Azurite/blob/0041333d123680bf04a52647dba5dd0768ca75df/src/blob/errors/StorageErrorFactory.ts',
        isGeneric: true,
      },
      { text: 'LeaseAlreadyPresent', product: 'Blob Storage', source: BLOB_ERRORS, isGeneric: true },
    ],
    settings: ['releasesOnStop'],
    page: {
      group: 'leader',
      cause:
        'The leader stops in an orderly way, but leaves its lease or lock behind. Its successor has to wait until that expires. Even a single replica waits, if it gets a new identity at each start, as Kubernetes controllers usually do.',
      confirm: [
        'After a deploy, the lock still names the instance that was stopped.',
        'Right after the leader has shut down, run `kubectl get lease NAME -o yaml`. If `holderIdentity` still names the old leader, instead of being empty or new, the lease wasn’t released. Kubernetes’ Go client releases it only if you set `ReleaseOnCancel`.',
      ],
      confirmSources: [KUBERNETES_LEASE, CLIENT_GO],
      confusedWith: ['leader-election/failover-time'],
      fixes: ['release-on-stop'],
      productNotes: [
        {
          product: 'Kubernetes',
          fix: 'Set `ReleaseOnCancel`, and cancel the election’s context only after the work has stopped.',
          sources: [CLIENT_GO],
        },
        {
          product: 'Blob Storage',
          check:
            'The blob’s properties show that it’s still leased, although the holder has stopped and no standby has taken over. Check the duration too, because an infinite lease never expires. The error alone isn’t proof, since standbys also get it while a leader runs.',
          fix: 'Call `BlobLeaseClient.Release` on shutdown, after the work has stopped. Use `Break` only if the holder has certainly stopped.',
          sources: [PRODUCT_SOURCES.blobLeases],
        },
      ],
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
      confirm: [
        'The outage lasts exactly as long as that instance’s restart.',
        'If it holds a Kubernetes lease, `renewTime` in `kubectl get lease NAME -o yaml` stands still during the outage, and no other pod logs a line with `to acquire leader lease`.',
      ],
      confirmSources: [KUBERNETES_LEASE, CLIENT_GO],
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
      'Patroni demotes the primary, which stays read-only for as long as etcd is down',
    ],
    errorTexts: [
      {
        text: 'error retrieving resource lock',
        product: 'Kubernetes',
        source: CLIENT_GO,
        isGeneric: true,
      },
      {
        text: 'Error retrieving lease lock',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/client-go/blob/32ce75a7d/tools/leaderelection/leaderelection.go#L473',
        isGeneric: true,
      },
      { text: 'demoting self because DCS is not accessible', product: 'Patroni', source: PATRONI_HA },
      { text: 'Error communicating with DCS', product: 'Patroni', source: PATRONI_HA, isGeneric: true },
      {
        text: 'KeeperErrorCode = ConnectionLoss',
        product: 'ZooKeeper',
        source: 'https://github.com/apache/bookkeeper/issues/3094',
        isGeneric: true,
      },
      {
        text: 'failed to acquire lock … failed to create session',
        product: 'Vault',
        source: 'https://github.com/hashicorp/vault/issues/2537',
      },
    ],
    page: {
      group: 'leader',
      cause:
        'No instance can reach the lock service, so none can acquire or renew the lease. Stopping is the safe outcome.',
      confirm: [
        'All candidates log errors from the lock service, and none of them leads.',
        'Read the lock from a candidate’s host, with its credentials: `kubectl get lease NAME`, or `patronictl list`. A timeout points to the service or the network, while a denial means that permissions are missing.',
      ],
      confirmSources: [KUBERNETES_LEASE, 'https://github.com/patroni/patroni/blob/de6b22c800/docs/patronictl.rst'],
      confusedWith: [
        'leader-election/renewal-too-slow',
        'replicated-queue/no-quorum',
        'leader-election/never-campaigns-again',
      ],
      fixes: ['repair-lock-service', 'longer-lease'],
      productNotes: [
        {
          product: 'Patroni',
          fix: 'With `failsafe_mode`, the primary stays writable as long as it reaches all other members. You can turn it on only while the lock service works.',
          sources: [PRODUCT_SOURCES.patroniFailsafe],
        },
        {
          product: 'ZooKeeper',
          check:
            'Send `srvr` to each server’s client port, from a candidate’s host. If this is your problem, you can’t reach the servers, or they answer `not currently serving requests`.',
          fix: 'If none of them is serving requests, see “Quorum loss”. Otherwise repair the network, and list all servers in the client.',
          sources: [
            PRODUCT_SOURCES.zooKeeperCommands,
            'https://github.com/apache/zookeeper/blob/22fe51bf4e/zookeeper-server/src/main/java/org/apache/zookeeper/server/command/StatCommand.java',
          ],
        },
        {
          product: 'Vault',
          check:
            'The error is about a Consul session, so run `consul info` on Vault’s host. It fails if the local Consul agent is unreachable, but can succeed while Consul’s servers are down. If the rest of Vault’s error reports a denial, permissions are missing.',
          fix: 'Repair Consul or its local agent. Vault’s token needs write access to sessions.',
          sources: [
            PRODUCT_SOURCES.vaultOnConsul,
            'https://github.com/hashicorp/consul/blob/360cf702e5/command/info/info.go',
          ],
        },
      ],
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
        'A separate loop renews the lease, whether or not any work gets done. A leader that has lost its database, or hears no replies, stays leader and blocks the failover.',
      confirm: [
        'The lease’s renewal time keeps advancing, but no work gets done.',
        'In Kubernetes, run `kubectl get lease NAME -o yaml` twice, at least one retry period apart. You’ll see `renewTime` advance, while the log of the pod in `holderIdentity` shows no progress.',
      ],
      confirmSources: [KUBERNETES_LEASE],
      confusedWith: [
        'work-queue/hung-job',
        'leader-election/lock-service-unreachable',
        'leader-election/never-campaigns-again',
      ],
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
      confirm: [
        'Requests to the lock service spike at each release, and the spike grows with the number of waiting clients.',
        'ZooKeeper’s `wchs` shows many watches on only a few paths, unless the clients use `getChildren`, whose watches it doesn’t count. The command must be listed in `4lw.commands.whitelist`. Avoid `wchp` on a busy server, because it lists every watch.',
      ],
      confirmSources: [
        'https://zookeeper.apache.org/doc/r3.10.0/admin-ops/administrators-guide/commands/',
        'https://github.com/apache/zookeeper/blob/000ce4e7e8/zookeeper-server/src/main/java/org/apache/zookeeper/server/DataTree.java',
      ],
      confusedWith: ['work-queue/thundering-herd'],
      fixes: ['watch-predecessor'],
    },
    example: 'herd-of-watchers',
  },
} as const satisfies FailureTexts<LeaderElection>['failures'];
