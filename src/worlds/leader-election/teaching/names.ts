import type { NamePair } from '#engine/curriculum/lesson.ts';

/** Maps our terms to those of Kubernetes, etcd, Consul, ZooKeeper, Chubby and Raft. */
export const names: readonly NamePair[] = [
  {
    ours: 'Coordinator',
    theirs: 'candidate, replica',
    is: 'One of several processes that could lead; only one of them should act at a time.',
  },
  {
    ours: 'Leader',
    theirs: 'holder (Kubernetes), primary (Service Fabric)',
    is: 'The coordinator that acts: it assigns jobs and writes the assignments.',
  },
  {
    ours: 'Lock service',
    theirs: 'the API server, etcd, Consul, ZooKeeper, Chubby',
    is: 'The process that grants the right to lead, and writes each grant to its disk before it answers.',
  },
  {
    ours: 'Lease',
    theirs: 'Lease (Kubernetes), session (etcd, Consul, ZooKeeper)',
    is: 'The right to lead for a limited time; each renewal starts that time again.',
  },
  {
    ours: 'Renew deadline',
    theirs: 'renewDeadline (Kubernetes)',
    is: 'How long a leader keeps acting after its last successful renewal; it is shorter than the lease, so that the old leader has stopped before the next one starts.',
  },
  {
    ours: 'Retry interval',
    theirs: 'retryPeriod (Kubernetes)',
    is: 'The time between two renewals by the leader. Standbys wait at least this long between two tries.',
  },
  {
    ours: 'Fencing token',
    theirs: 'sequencer (Chubby, Consul), revision (etcd), term (Raft)',
    is: 'A number that rises with every grant. The leader sends it with every write.',
  },
  {
    ours: 'Storage',
    theirs: 'the resource',
    is: 'What the leader writes to; it can refuse a write whose fencing token is lower than one that it has seen.',
  },
  {
    ours: 'Watch',
    theirs: 'watch (ZooKeeper, etcd)',
    is: 'A request to be told about a change, instead of asking again and again.',
  },
  {
    ours: 'Suspicion',
    theirs: 'failure detector, φ (Hayashibara)',
    is: 'How sure an observer is that someone has crashed, judging by silence alone.',
  },
];
