import type { WorldId } from '#worlds/registry/ids.ts';

type KnownDifference = {
  readonly world: WorldId;
  /** What the simulation does. */
  readonly what: string;
  /** What the real program does instead, and why. */
  readonly real: string;
  /** The program, its version, and what the experiment observed. */
  readonly measured: string;
};

/** Where a real program and the simulation gave different results. The experiments in `tests/real` name these keys. */
export const KNOWN_DIFFERENCES = {
  checkQuorum: {
    world: 'replicated-queue',
    what: 'The Elections playground opens with Check quorum off, so a leader that is cut off still thinks that it leads.',
    real: 'etcd always checks its quorum: a leader that can’t reach a majority steps down. Turn Check quorum on to see that here.',
    measured:
      'With the leader in the minority, etcd 3.4.16 ended with one leader, and Lockstep with two. Neither confirmed a write in the minority.',
  },
  minimumLease: {
    world: 'leader-election',
    what: 'A lease can be as short as you like.',
    real: 'etcd raises a short lease to its minimum: one and a half election timeouts, rounded up to whole seconds.',
    measured: 'Asked for a lease of 1 s, etcd 3.4.16 granted 2 s.',
  },
  // RabbitMQ's sources: `rabbitAcknowledgements` and `rabbitQuorumQueues` in `failures/queueSources.ts`.
  autoAck: {
    world: 'work-queue',
    what: 'A worker that deletes each job before it starts loses only that job in a crash.',
    real: 'With autoAck, RabbitMQ ignores the prefetch count. It sends the backlog to the consumer, and deletes each job as it sends it. A manual acknowledgement before the work behaves as here.',
    measured:
      'In one crash of a worker, a quorum queue of RabbitMQ 4.2.5 lost 98 of 100 waiting jobs, and Lockstep lost one.',
  },
  deliveryLimit: {
    world: 'work-queue',
    what: 'Maximum deliveries includes the first delivery, so 5 allows five attempts.',
    real: 'The delivery-limit of a RabbitMQ quorum queue counts only redeliveries, so set it one lower. From 4.3, basic.nack and consumer timeouts don’t count. A classic queue has no limit.',
    measured: 'RabbitMQ 4.2.5 allowed six attempts with a limit of 5, and 21 with its default of 20.',
  },
  requeueOrder: {
    world: 'work-queue',
    what: 'A requeued job goes to the back of the queue, unless you change “Position of returned jobs”.',
    real: 'RabbitMQ requeues at the front, so a poison message holds up the jobs behind it. The manuals of 3.13 and 4.2 name one exception: a quorum queue without a delivery limit, which was the default before 4.0.',
    measured:
      'Job 1 of 4 failed three times. RabbitMQ 4.2.5 delivered 1, 1, 1, 2, 3, 4, and Lockstep 1, 2, 3, 4, 1, 1.',
  },
  nextWorker: {
    world: 'distribution',
    what: 'When a worker refuses a connection, the load balancer doesn’t try another worker. Only the client retries.',
    real: 'By default, nginx tries the next worker. So does HAProxy with “option redispatch”.',
    measured:
      'With round robin and one of four processes crashed, nginx 1.22.1 served all 60 jobs, and so did HAProxy 2.6.12 with that option. Lockstep left 14 unserved.',
  },
  connectRetries: {
    world: 'distribution',
    what: 'A refused connection fails immediately, so a crashed process looks idle and keeps getting jobs.',
    real: 'By default, HAProxy retries the same worker three times, a second apart. The job holds its slot meanwhile, so that worker looks less idle.',
    measured:
      'With least outstanding requests and one of four processes crashed, HAProxy 2.6.12 left 7 of 60 jobs unserved, and 22 with “retries 0”.',
  },
  tieBreak: {
    world: 'distribution',
    what: 'Workers with equally few unfinished jobs take turns, unless you change “Tie-break”.',
    real: 'HAProxy chooses the one that has had that number for longest, and nginx shares out only the ties. So a worker that fails immediately can attract even more jobs.',
    measured:
      'With least outstanding requests and one of four processes crashed, HAProxy 2.6.12 without retries left 22 of 60 jobs unserved. Lockstep left 14, and 22 with “Least recently used”. With a broken worker, nginx 1.22.1 left 33, HAProxy 29, and Lockstep 24.',
  },
  tcpChecks: {
    world: 'distribution',
    what: 'The worker itself has to answer a health check, as with an HTTP check.',
    real: 'A TCP check only opens a connection. The operating system accepts it even for a frozen process, so that worker keeps getting jobs.',
    measured:
      'With one of four workers frozen, HAProxy 2.6.12 left 14 of 60 jobs unserved with TCP checks, and 3 with HTTP checks. Lockstep left 2.',
  },
  slowWorkerChecks: {
    world: 'distribution',
    what: 'A worker answers health checks only between jobs, so a slow worker fails them and is taken out of rotation.',
    real: 'A slow server usually still answers its checks, and keeps getting jobs.',
    measured:
      'With one of four workers slow, HAProxy 2.6.12 left 14 of 60 jobs unserved, and Lockstep 3. HAProxy also left 14 when each check had to wait for the current job, probably because its checks don’t overlap.',
  },
} as const satisfies Record<string, KnownDifference>;
