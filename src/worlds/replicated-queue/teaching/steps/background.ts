import type { Detour, ReadStep } from '../../../../curriculum/step.ts';

/** A page of text beside a healthy cluster. */
const createPage = (id: string, title: string, say: string): ReadStep => ({
  kind: 'read',
  id,
  title,
  preset: 'kill-the-leader',
  atMs: 600,
  minutes: 0.5,
  say,
});

export const inTheCloud: Detour = {
  label: 'Consensus in the cloud',
  steps: [
    createPage(
      'cloud-etcd',
      'etcd',
      'etcd is what you have watched: a key-value store on Raft. [Reads are linearizable](https://etcd.io/docs/latest/learning/api_guarantees) unless you ask for a *serializable* one, which a member answers from its own copy and which can be stale.',
    ),
    createPage(
      'cloud-kubernetes',
      'Kubernetes',
      'Kubernetes [keeps its state in etcd](https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd). If etcd has no leader, no new pod is scheduled. Running pods and their traffic stay outside: only the small state, what should run where, needs consensus.',
    ),
    createPage(
      'cloud-dynamodb',
      'Amazon DynamoDB',
      'Each partition’s replicas [elect a leader with Multi-Paxos](https://www.usenix.org/conference/atc22/presentation/vig), an older relative of Raft. Reads can be stale unless you [ask for consistency](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.ReadConsistency.html), which global secondary indexes don’t offer. A transaction’s [client token](https://docs.aws.amazon.com/amazondynamodb/latest/APIReference/API_TransactWriteItems.html) is an idempotency key that expires.',
    ),
    createPage(
      'cloud-cosmos-db',
      'Azure Cosmos DB',
      'You choose among [five consistency levels](https://learn.microsoft.com/azure/cosmos-db/consistency-levels): strong, bounded staleness, session, consistent prefix and eventual. The documentation says what each costs in latency, and in availability when a region fails.',
    ),
    createPage(
      'cloud-spanner',
      'Google Spanner',
      'Groups of replicas [vote on each write with Paxos](https://cloud.google.com/spanner/docs/replication), and one replica in each group leads. Its clocks [report their own uncertainty](https://research.google.com/archive/spanner-osdi2012.pdf), and a write waits it out. Its leases rest on a measured bound instead of trust.',
    ),
    createPage(
      'cloud-cap',
      'CP or AP?',
      'None of these systems is *CA*, *CP* or *AP* as a whole. Each lets you choose for a table, a call or a region. Look up what your code chooses today.',
    ),
  ],
};

export const tradeOffs: Detour = {
  label: 'Running it in production',
  steps: [
    createPage(
      'production-writes',
      'Writes and cluster size',
      'Every write costs a round trip and a disk write on a quorum, through one leader. More servers tolerate more crashes, but don’t make writes faster. Place them so that one building, switch or deploy takes out only a minority.',
    ),
    createPage(
      'production-changes',
      'Reads and cluster changes',
      'Every read needs a choice: ReadIndex, lease or stale. The default was chosen without knowing your case.\n\nReal clusters lose data during changes to the cluster itself, such as replacing a machine or restoring a backup. Practise them.',
    ),
  ],
};

export const limits: Detour = {
  label: 'What Raft doesn’t solve',
  steps: [
    createPage(
      'limits-faults',
      'Servers and disks that lie',
      'Raft survives crashes and pauses, but not **Byzantine faults**: wrong messages from bugs or attackers. Other algorithms do, at a higher price.\n\nDisks must keep what they confirm. Under *Details › What if*, switch off *Keep votes on disk*.',
    ),
    createPage(
      'limits-time',
      'Time and throughput',
      'With slow enough messages, elections can fail for ever ([the FLP result](https://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf)); random timeouts make that unlikely.\n\nOne leader is a bottleneck. Real systems run many groups, and a change across two needs another agreement.',
    ),
    createPage(
      'limits-once',
      'Where exactly-once ends',
      'The queue counts a job [once](exactly-once), but a worker may still send its email twice. Sessions expire, and a later retry counts as new.\n\nAnd this is a simulation: see what is [not modelled](#/limits).',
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
