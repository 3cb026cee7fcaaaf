import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import type { LeaderElection } from '../../../model/types.ts';
import { BLOB_ERRORS, CLIENT_GO, CURATOR_CONNECTION, KUBERNETES_LEASE, PATRONI_HA, REDSYNC_ERRORS } from './sources.ts';

const SHARED_RATE_LIMITER = 'https://github.com/kubernetes-sigs/karpenter/pull/2100';

export const lostLeases = {
  'wiped-disk': {
    name: 'The only copy of the data is lost',
    symptoms: [
      'The failover worked, but the scheduled jobs are gone',
      'The scheduler’s job store came back empty after its volume was replaced',
      'Pending tasks disappeared with the disk of one server',
    ],
    page: 'work-queue/queue-data-lost',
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
      'The new leader runs a task again that the old leader had already started',
      'A scheduled job ran twice around a failover, although there was only one leader at a time',
      'We use leader election and still see occasional duplicates',
    ],
    page: 'work-queue/redelivery',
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
  'timers-out-of-order': {
    name: 'Lease ends before its renewal',
    symptoms: [
      'The distributed lock expires while the task is still running, and a second instance starts it too',
      'A scheduled job that takes longer than the TTL of its Redis lock runs on two servers at once',
      'ShedLock, Redlock or gocron lets another node in before the first one has finished',
      'The leader loses its lease at regular intervals although nothing is slow or down',
      'Unlocking fails because the lock is already gone or belongs to somebody else',
      'One process releases or deletes the Redis lock that another holds, and several workers enter the critical section',
    ],
    errorTexts: [
      {
        text: 'leaseDuration must be greater than renewDeadline',
        product: 'Kubernetes',
        source: CLIENT_GO,
        certainBecause: 'It comes from comparing two settings, whatever the load.',
      },
      {
        text: "Cannot release a lock that's no longer owned",
        product: 'Redis',
        source: 'https://github.com/roboflow/inference/pull/2060',
      },
      { text: 'LockNotOwnedError', product: 'Redis', source: 'https://github.com/roboflow/inference/pull/2060' },
      {
        text: 'Lock was released in the store due to expiration',
        product: 'Redis',
        source: 'https://github.com/spring-projects/spring-integration/pull/2661',
      },
      {
        text: 'unable to achieve a quorum during its retry window',
        product: 'Redis',
        source: 'https://github.com/mike-marcacci/node-redlock/issues/185',
        isGeneric: true,
      },
      {
        text: 'attempt to unlock lock, not locked by current thread',
        product: 'Redis',
        source: 'https://github.com/redisson/redisson/issues/2468',
      },
      { text: 'failed to unlock, lock was already expired', product: 'Redis', source: REDSYNC_ERRORS },
      { text: 'redsync: failed to extend lock', product: 'Redis', source: REDSYNC_ERRORS },
      { text: 'the lease for the blob has expired', product: 'Blob Storage', source: BLOB_ERRORS },
      { text: 'renewDeadline must be greater than retryPeriod', product: 'Kubernetes', source: CLIENT_GO },
    ],
    settings: ['retryPeriodMs'],
    page: {
      group: 'twice',
      title: 'Lock expires during the work',
      cause:
        'The lock or claim has a time to live, and its holder doesn’t renew it in time. It expires while the task still runs, and a second instance takes it. If the first then releases the lock without checking who owns it, it deletes the second’s lock, and a third gets in too.',
      confirm: [
        'The second run starts when the lock’s time to live runs out, while the first run hasn’t finished.',
        'In Redis, repeat `PTTL` on the lock’s key during the work. You’ll see it count down until the lock expires, without jumping back up before then. Redisson doesn’t renew a lock that you took with a `leaseTime`.',
        'Look at how you unlock. `SETNX` followed by a plain `DEL`, or a value that all owners share, lets one process remove another’s lock. So does an unlock in `finally` after a failed attempt to lock.',
      ],
      confirmSources: [
        'https://github.com/redis/redis-doc/blob/1044224477/commands/pttl.md',
        'https://github.com/redis/redis-doc/blob/0f952ce96e/commands/set.md',
        'https://github.com/redisson/redisson/issues/4869',
      ],
      confusedWith: ['shared-state/cron-lock-released-early', 'leader-election/zombie-leader'],
      fixes: ['renew-in-time', 'release-own-lock', 'fencing-token', 'idempotent'],
      productNotes: [
        {
          product: 'Redis',
          fix: 'Renew with `reacquire()` in redis-py, `Extend` in Redsync, or `using` in node-redlock. If another thread renews, redis-py needs `thread_local=False`. In Redisson, leave out `leaseTime`. Spring Integration has `setRenewalTaskScheduler` from 6.4.',
          sources: [
            PRODUCT_SOURCES.redisPyLock,
            PRODUCT_SOURCES.redsync,
            PRODUCT_SOURCES.redlock,
            PRODUCT_SOURCES.redissonLocks,
            PRODUCT_SOURCES.springLocks,
          ],
        },
        {
          product: 'Kubernetes',
          check:
            'The Go client refuses to start, so no lock has expired yet. You’ll find that the lease isn’t longer than the renew deadline, or that the deadline isn’t longer than 1.2 times the retry period.',
          fix: 'Keep the lease longer than the renew deadline, and the deadline several retry periods long: for example 15 s, 10 s and 2 s.',
          sources: [CLIENT_GO],
        },
        {
          product: 'Blob Storage',
          check:
            'Log each successful renewal. You’ll see a gap longer than the lease’s duration, or no renewals at all.',
          fix: 'A finite lease lasts 15 to 60 s, so call `BlobLeaseClient.Renew` from a timer, and stop the work if it fails.',
          sources: [PRODUCT_SOURCES.blobLeases],
        },
      ],
    },
    example: { untilMs: 20_000, parameters: { retryPeriodMs: 6_000, expiryJudgedBy: 'service' } },
  },
  'zombie-leader': {
    name: 'Zombie leader',
    symptoms: [
      'Newer data was overwritten with old values although we hold a distributed lock',
      'After a long GC pause, the old leader woke up and kept writing',
      'Two processes were in the critical section of a Redis or Redlock mutex at once',
      'A frozen VM or container came back and corrupted the data after the failover',
      'We check that we own the lock before each write, and still get stale writes',
      'The former primary overwrote the new one’s changes after a stop-the-world garbage collection',
    ],
    errorTexts: [
      { text: 'LeaseIdMismatchWithBlobOperation', product: 'Blob Storage', source: BLOB_ERRORS, isGeneric: true },
    ],
    page: {
      group: 'wrong',
      title: 'Zombie leader (stale lock holder)',
      cause:
        'The holder was frozen, by a garbage collection pause or a suspended machine, for longer than its lease or session. It wakes up and writes before it notices that another instance is now the leader. No timeout prevents that; only the storage can refuse the write.',
      confirm: [
        'The old leader’s log has a gap longer than the lease, and a write right after it.',
        'In Kubernetes, `acquireTime` in `kubectl get lease NAME -o yaml` says when the current leader took over. Unless the leader has changed again, that time falls inside the gap in the old leader’s log.',
        'If storage checks fencing tokens, look at the order of the writes. The check can’t stop an old leader whose write arrives before the new leader’s first one.',
      ],
      confirmSources: [KUBERNETES_LEASE],
      confusedWith: [
        'leader-election/leader-ignores-deadline',
        'leader-election/timers-out-of-order',
        'leader-election/split-brain',
      ],
      fixes: ['fencing-token', 'durable-rising-token', 'compare-revision', 'idempotent'],
      productNotes: [
        {
          product: 'Blob Storage',
          check:
            'The blob has another lease by now, so this write was refused. Look for what the old holder wrote elsewhere.',
          fix: 'Stop the work, and acquire the lease again. It protects only its own blob, and its id isn’t an increasing number that you could use as a fencing token.',
          sources: [PRODUCT_SOURCES.blobLeases],
        },
        {
          product: 'ZooKeeper',
          check:
            'The gap in the log is close to or longer than the session timeout. Use the timeout that the client negotiated, because `maxSessionTimeout` may have lowered it.',
          fix: 'The session’s locks are gone. Stop the work, and take the lock again in a new session. Storage still needs a fencing token.',
          sources: [PRODUCT_SOURCES.zooKeeperSettings],
        },
      ],
    },
    example: 'paused-zombie',
  },
  'broken-fencing': {
    name: 'Fencing token forgotten or reused',
    symptoms: [
      'We check fencing tokens, and an old leader’s write still got through',
      'After a restart, the database accepts an outdated epoch or generation number again',
      'The old and the new lock holder have the same token',
    ],
    page: 'leader-election/zombie-leader',
    example: 'fence-forgotten',
  },
  'fenced-zombie': {
    name: 'Frozen leader, no damage',
    symptoms: [
      'After a stop-the-world garbage collection, the old leader’s writes are rejected',
      'The logs show two leaders for a moment, but the data is fine',
      'A process wakes up from a freeze and finds that its session has expired',
      'A write is refused because of an outdated fencing token, epoch or lease id',
    ],
    errorTexts: [
      {
        text: 'KeeperErrorCode = Session expired',
        product: 'ZooKeeper',
        source:
          'https://github.com/apache/zookeeper/blob/071e93f9c940c5fd8be3269f32aeac674d4e508d/zookeeper-server/src/main/java/org/apache/zookeeper/KeeperException.java',
        isGeneric: true,
      },
      {
        text: 'SessionExpiredException',
        product: 'ZooKeeper',
        source:
          'https://github.com/apache/zookeeper/blob/071e93f9c940c5fd8be3269f32aeac674d4e508d/zookeeper-server/src/main/java/org/apache/zookeeper/KeeperException.java',
        isGeneric: true,
      },
      {
        text: 'The lease ID specified did not match the lease ID for the blob',
        product: 'Blob Storage',
        source:
          'https://github.com/Azure/Azurite/blob/0041333d123680bf04a52647dba5dd0768ca75df/src/blob/errors/StorageErrorFactory.ts',
      },
    ],
    page: 'leader-election/zombie-leader',
    example: 'paused-zombie-fenced',
  },
  backlog: {
    name: 'Too few workers behind the leader',
    symptoms: [
      'The leader assigns tasks promptly, but they finish later and later',
      'We added scheduler replicas, and the throughput stayed the same',
      'Assigned tasks pile up on the worker nodes while the standbys are idle',
    ],
    page: 'work-queue/backlog',
    example: { untilMs: 30_000, speed: 2, parameters: { workers: 1, processingMs: 2_000 } },
  },
  'renewal-too-slow': {
    name: 'Healthy leader loses its lease',
    symptoms: [
      'The Kubernetes operator or controller restarts again and again, and says that it lost the leader election',
      'kube-controller-manager and kube-scheduler go into CrashLoopBackOff whenever the API server is slow',
      'The pod exits because it can’t renew its lease in time',
      'Leadership is lost during a control plane upgrade or a short network blip',
      'ZooKeeper or Consul sessions expire under load, and a healthy leader steps down',
      'Patroni fails over unexpectedly, although the primary was fine',
      'Vault keeps switching between active and standby',
    ],
    errorTexts: [
      {
        text: 'leader election lost',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes-sigs/controller-runtime/blob/86a0d40e/pkg/manager/internal.go#L637',
      },
      {
        text: 'leaderelection lost',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/kubernetes/issues/65966',
      },
      {
        text: 'Failed to renew lease',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/client-go/blob/32ce75a7d/tools/leaderelection/leaderelection.go#L304',
      },
      {
        text: 'Failed to update lease',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/client-go/blob/32ce75a7d/tools/leaderelection/leaderelection.go#L509',
        isGeneric: true,
      },
      {
        text: 'Failed to update lock',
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
      {
        text: 'error retrieving resource lock',
        product: 'Kubernetes',
        source: CLIENT_GO,
        isGeneric: true,
      },
      {
        text: 'Client session timed out, have not heard from server',
        product: 'ZooKeeper',
        source:
          'https://github.com/apache/zookeeper/blob/0043fd7c1dc903d5878f58121d7e09091dddf050/zookeeper-server/src/main/java/org/apache/zookeeper/ClientCnxn.java',
      },
      {
        text: 'KeeperErrorCode = Session expired',
        product: 'ZooKeeper',
        source:
          'https://github.com/apache/zookeeper/blob/071e93f9c940c5fd8be3269f32aeac674d4e508d/zookeeper-server/src/main/java/org/apache/zookeeper/KeeperException.java',
        isGeneric: true,
      },
      {
        text: 'client rate limiter Wait returned an error',
        product: 'Kubernetes',
        source: SHARED_RATE_LIMITER,
        isGeneric: true,
      },
      { text: 'stopped leading', product: 'Kubernetes', source: CLIENT_GO, isGeneric: true },
      {
        text: 'leadership lost, stopping active operation',
        product: 'Vault',
        source: 'https://github.com/hashicorp/vault/issues/12915',
      },
      { text: 'failed to update leader lock', product: 'Patroni', source: PATRONI_HA },
      {
        text: 'Loop time exceeded, rescheduling immediately',
        product: 'Patroni',
        source: 'https://github.com/patroni/patroni/blob/de6b22c800/patroni/__main__.py',
        isGeneric: true,
      },
      { text: 'Session timeout has elapsed while SUSPENDED', product: 'ZooKeeper', source: CURATOR_CONNECTION },
      { text: 'State change: SUSPENDED', product: 'ZooKeeper', source: CURATOR_CONNECTION, isGeneric: true },
      {
        text: 'etcdserver: requested lease not found',
        product: 'etcd',
        source: 'https://github.com/matrixorigin/matrixcube/issues/703',
        isGeneric: true,
      },
    ],
    settings: ['leaseDurationMs', 'renewDeadlineMs'],
    page: {
      group: 'restarts',
      cause:
        'The leader must renew its lease within the renew deadline, which is 10 s by default in Kubernetes. If the API server or the lock service is slow or unreachable for longer than that, or the leader gets no CPU, the leader gives up although nothing is wrong with it. Most controllers then exit on purpose, so you see restarts.',
      confirm: [
        'The leader logs failed renewals, and then steps down or exits by itself.',
        '`kubectl logs --previous` ends with `leader election lost` or `leaderelection lost`, after calls to renew the lease have failed or timed out.',
        'If controllers on several nodes restart in the same minute, the API server or its etcd was slow. If only one does, look at that pod’s CPU throttling and at its client’s rate limit.',
      ],
      confusedWith: [
        'leader-election/lock-service-unreachable',
        'replicated-queue/disk-stall-elections',
        'distribution/liveness-kills-busy',
      ],
      fixes: ['longer-lease', 'release-on-stop', 'remove-stalls'],
      productNotes: [
        {
          product: 'Kubernetes',
          check:
            'If the error names the `client rate limiter`, look at its ending. `would exceed context deadline` means that your own client held the renewal back, because other requests had used up its QPS. `context deadline exceeded` can just mean that an earlier, slow request had used up the time, so also look for `client-side throttling` in the log.',
          fix: 'Give the election a client of its own. In controller-runtime, set `LeaderElectionConfig` to a separate `rest.Config`. If you copy the main one, clear its `RateLimiter`, or the two still share it.',
          sources: [
            SHARED_RATE_LIMITER,
            'https://github.com/kubernetes-sigs/kueue/issues/15537',
            'https://github.com/golang/time/blob/0bae942cb0/rate/rate.go',
          ],
        },
        {
          product: 'Patroni',
          check: 'The lock service is slow or unreachable for longer than `retry_timeout`, which is 10 s by default.',
          fix: 'Raise `retry_timeout` together with `ttl`, and keep `loop_wait + 2 * retry_timeout <= ttl`.',
          sources: [PRODUCT_SOURCES.patroniSettings],
        },
        {
          product: 'ZooKeeper',
          check:
            'The client logs how long it went without hearing from the server. Look for a garbage collection or a slow fsync at that time, on both sides.',
          fix: 'Raise the client’s session timeout. The servers cap it at `maxSessionTimeout`, by default 20 times `tickTime`.',
          sources: [PRODUCT_SOURCES.zooKeeperSettings],
        },
        {
          product: 'Vault',
          check:
            'With integrated storage, look for Raft warnings just before the step-down, such as `failed to contact quorum of nodes`. With Consul, Vault may not log a reason, so look in Consul’s logs for an election or failed requests at that time.',
          fix: 'With Consul, raise `session_ttl`, 15 s by default. With integrated storage, raise `performance_multiplier`, up to 10. Its default of 0 acts as 5, so 1 to 4 shorten the timers.',
          sources: [
            PRODUCT_SOURCES.vaultOnConsul,
            PRODUCT_SOURCES.vaultOnRaft,
            'https://github.com/hashicorp/raft/blob/1837036daf/raft.go',
            'https://github.com/hashicorp/consul/blob/14691f7e29/api/lock.go',
          ],
        },
        {
          product: 'etcd',
          check:
            'The lease has expired or was revoked. Log each successful keep-alive. If the lease expired, you’ll see a gap longer than its time to live.',
          fix: 'That lease can’t be renewed. Stop the work, get a new lease with a longer time to live, and campaign again.',
          sources: [PRODUCT_SOURCES.etcdSession],
        },
      ],
    },
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: { coordinators: 2, leaseDurationMs: 15_000, renewDeadlineMs: 10_000, retryPeriodMs: 2_000 },
      script: [{ atMs: 5_000, do: 'pause', target: 'lock-service', forMs: 14_000 }],
    },
  },
} as const satisfies FailureTexts<LeaderElection>['failures'];
