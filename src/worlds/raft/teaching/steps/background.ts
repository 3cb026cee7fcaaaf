import type { Detour, ReadStep } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';

/** A page of text beside a healthy cluster. */
const createPage = (id: string, title: string, say: string): ReadStep<ReplicatedQueuePresetId> => ({
  kind: 'read',
  id,
  title,
  preset: 'kill-the-leader',
  atMs: 600,
  minutes: 0.5,
  say,
});

export const inTheCloud: Detour<ReplicatedQueuePresetId> = {
  label: 'Consensus in the cloud',
  steps: [
    createPage(
      'cloud-etcd',
      'etcd',
      'etcd is a key-value store built on Raft, like the cluster you’ve been watching. [Reads are linearizable](https://etcd.io/docs/latest/learning/api_guarantees) unless you ask for a *serializable* read. A linearizable read sees every confirmed write. A serializable read comes from one server’s own copy, so it can be stale.',
    ),
    createPage(
      'cloud-kubernetes',
      'Kubernetes',
      'Kubernetes [keeps its state in etcd](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd). If etcd has no leader, no new pods are scheduled. Running pods and their traffic don’t go through etcd, because only the small record of what should run where needs consensus.',
    ),
    createPage(
      'cloud-dynamodb',
      'Amazon DynamoDB',
      'Each partition’s replicas [elect a leader with Multi-Paxos](https://www.usenix.org/conference/atc22/presentation/vig), an older relative of Raft. Reads can be stale unless you [ask for consistency](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.ReadConsistency.html), which global secondary indexes don’t offer. A transaction’s [client token](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_TransactWriteItems.html) is an idempotency key that expires.',
    ),
    createPage(
      'cloud-cosmos-db',
      'Azure Cosmos DB',
      'You choose among [five consistency levels](https://learn.microsoft.com/azure/cosmos-db/consistency-levels): strong, bounded staleness, session, consistent prefix and eventual. Strong reads see the latest committed write, and each later level promises less. The documentation says what each costs in latency, and in availability when a region fails.',
    ),
    createPage(
      'cloud-spanner',
      'Google Spanner',
      'Groups of replicas [vote on each write with Paxos](https://cloud.google.com/spanner/docs/replication), and one replica in each group leads. Spanner’s clocks [report how wrong they might be](https://research.google.com/archive/spanner-osdi2012.pdf), and a write waits out that margin of error. The leaders’ leases allow for the same margin, instead of just trusting the clocks.',
    ),
    createPage(
      'cloud-cap',
      'CP or AP?',
      'During a network partition, a *CP* system stays consistent and an *AP* system stays available, for writes as well as reads. (*CA* assumes no partitions.) No label fits the whole of etcd, DynamoDB, Cosmos DB or Spanner, because each lets you choose per table, call or region. Check which option your code uses today.',
    ),
  ],
};

export const tradeOffs: Detour<ReplicatedQueuePresetId> = {
  label: 'Running it in production',
  steps: [
    createPage(
      'production-writes',
      'Writes and cluster size',
      'Every write goes through one leader, and costs a round trip plus a disk write on a quorum. Adding servers lets you survive more crashes, but doesn’t speed up writes. Spread them out so that one building, switch or deploy can only take down a minority.',
    ),
    createPage(
      'production-changes',
      'Reads and cluster changes',
      'Choose a mode for each read: ReadIndex (ask a quorum), lease (trust the leader’s clock) or stale (ask any server). The default may not suit your case.\n\nReal clusters lose data during changes to the cluster itself, such as replacing a machine or restoring a backup, so practise those changes.',
    ),
  ],
};

export const limits: Detour<ReplicatedQueuePresetId> = {
  label: 'What Raft doesn’t solve',
  steps: [
    createPage(
      'limits-faults',
      'Servers and disks that lie',
      'Raft survives crashes and freezes, but not **Byzantine faults**, where a bug or an attacker sends wrong messages. Other algorithms handle those, at a higher cost.\n\nRaft also assumes that saved data survives a restart. To break that assumption, switch off *Keep votes on disk* under *Details › What if*.',
    ),
    createPage(
      'limits-time',
      'Time and throughput',
      'If messages are slow enough, elections can fail for ever ([the FLP result](https://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf)), although random timeouts make that unlikely.\n\nA single leader is a bottleneck, so real systems run many Raft groups. A change that spans two groups then needs a separate agreement between them.',
    ),
    createPage(
      'limits-once',
      'Where exactly-once ends',
      'The queue counts a job [once](exactly-once), but a worker may still send its email twice. The queue also forgets a client’s requests when its session expires, so it refuses a later retry. The client then can’t tell whether its job was added.\n\nThis is only a simulation, so check what’s [not modelled](#/limits).',
    ),
  ],
};

export const reading = createPage(
  'reading',
  'What to read next',
  `- [The Raft paper](https://raft.github.io/raft.pdf), Ongaro and Ousterhout
- [Ongaro’s dissertation](https://github.com/ongardie/dissertation#readme): clients, reads, membership
- [Designing Data-Intensive Applications](https://dataintensive.net/), on consistency and consensus
- [Jepsen](https://jepsen.io/): what databases promised, and what they did
- [Further reading](#/reading), and the exercises [in C#](#/csharp)`,
);
