import type { StageContent } from '../../../curriculum/lesson.ts';

export const reflect: StageContent = {
  cards: [
    {
      heading: 'Most leaders don’t crash',
      say: 'They are restarted, because someone deploys a new version. Here you see both in one run: a clean stop, then a crash.',
      runs: [{ preset: 'hand-over' }],
    },
    {
      waits: true,
      say: 'Compare the two gaps. A leader that *releases* its lease before it stops saves most of the waiting, and it takes a few lines of code.',
    },
    { waits: true, question: 10 },
    {
      id: 'this-week',
      heading: 'One thing for this week',
      guessAgain: { id: 'who-refuses', ask: 'Who compares, and what does it remember?' },
    },
    {
      guess: {
        id: 'only-once',
        ask: 'Name one thing at work that must exist only once. What would refuse a second one?',
      },
    },
    { say: 'If the answer is “nothing”, that is the finding of the day.' },
    {
      say: 'Then copy the link of the run that you want to keep. It replays exactly what you saw, including what you did.',
      notes:
        'This round matters most: never leave it out. Look at the three processes on the board. Everyone writes, three people read theirs aloud.',
    },
  ],
  deeper: [
    {
      title: 'in the cloud',
      cards: [
        {
          say: 'The same crash, with four products and their usual settings. Which one has a new leader first, and which last?',
        },
        {
          say: '**Kubernetes** has a Lease object, and its leaders and candidates follow the rules of this workshop: a lease of {leaseDurationMs}, a renew deadline of {renewDeadlineMs}, a retry every {retryPeriodMs}. Candidates go by their own clocks. Release on shutdown is off unless you ask for it. The documentation of the library says that it does not guarantee that only one client acts as leader, and calls what is missing *fencing*. See [client-go, leaderelection](https://pkg.go.dev/k8s.io/client-go/tools/leaderelection) and [Kubernetes, Leases](https://kubernetes.io/docs/concepts/architecture/leases/).',
          runs: [{ preset: 'defaults-kubernetes', label: 'With the defaults of Kubernetes' }],
        },
        {
          say: '**GKE** runs Kubernetes, so [leader election](leader-election) on GKE uses this Lease, with these rules. Google runs the API server and its store for you; they are the lock service of this picture. See [GKE, cluster architecture](https://cloud.google.com/kubernetes-engine/docs/concepts/cluster-architecture).',
        },
        {
          say: '**etcd** attaches a lease to a session, and each candidate adds a key. The oldest key leads, and each candidate waits until the older keys are gone. By default a session lasts {defaults-etcd.sessionTimeoutMs} after its last renewal. Each key carries the number of the change that created it, and a write to etcd can demand that the key still has this number. That works as a [fencing token](fencing-tokens), as long as you write to etcd. See [etcd, concurrency](https://pkg.go.dev/go.etcd.io/etcd/client/v3/concurrency).',
        },
        {
          say: 'For everything else, its authors say plainly that a lock service alone can’t keep two clients apart, and show how a number can; see [etcd, contrib/lock](https://github.com/etcd-io/etcd/tree/main/contrib/lock).',
          runs: [{ preset: 'defaults-etcd', label: 'With the default session of etcd' }],
        },
        {
          say: '**Consul** attaches a lock to a session with a minimum lifetime (*TTL*), which the client renews. Its server ends a silent session only after twice that time. After a session was *invalidated*, nobody gets its lock for another {lockDelayMs} by default. After a release there is no delay. The locks are *advisory*: nothing stops a process that ignores them. See [Consul, Sessions](https://developer.hashicorp.com/consul/docs/automate/session).',
          runs: [{ preset: 'defaults-consul', label: 'With the defaults of Consul' }],
        },
        {
          say: `**ZooKeeper** gives each candidate a number, and each one watches its predecessor. There is no default for how long a session lasts without a sign of life: the client asks for a time, and the server only sets limits. Here we chose {sessionTimeoutMs}. See [ZooKeeper Recipes](https://zookeeper.apache.org/doc/current/recipes.html) and its [Programmer's Guide](https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html).`,
          runs: [{ preset: 'defaults-zookeeper', label: 'With a session of ZooKeeper' }],
        },
        {
          say: '**Azure Service Fabric** chooses for you. A stateful service has replicas, and one of them is the *primary*. If it fails, the Failover Manager makes one of the active secondaries the new primary. During an upgrade the roles are *swapped*, which is the clean way. Writes need a [quorum](quorums) of the replicas, so leader and storage are one thing here. See [Service Fabric, Reconfiguration](https://learn.microsoft.com/azure/service-fabric/service-fabric-concepts-reconfiguration) and [Availability of services](https://learn.microsoft.com/azure/service-fabric/service-fabric-availability-services).',
        },
        {
          say: 'The times are only settings. What really differs: who decides that a lease has run out, what happens before the next grant, and whether a number reaches the receiver of the writes.',
        },
      ],
    },
    {
      title: 'what is still imperfect',
      cards: [
        {
          say: `- **The lock service is one machine.** While it is down, nobody can be elected, and the leader steps down at its deadline. If its disk forgot a grant, there may be two leaders. Three lock services? Then they have to agree on who holds the lease. **That is [consensus](consensus), and Workshop 4.**
- **The time without a leader can be shorter, but not zero.** Someone has to wait until the old leader has certainly stopped.
- **Tokens need a receiver that compares them.** An email, a payment and a printer don’t.
- **Tokens refuse; they don’t repair.** What the old leader wrote before the new one’s first write stays written.
- **The list may be outdated.** A new leader starts with its own view. A job may be late, or assigned once more, until the new leader has heard what is done.
- **This is a simulation**, and only what we thought of can go wrong in it. The page [Not modelled](#/limits) lists the rest.`,
        },
      ],
    },
    {
      title: 'what to read next',
      cards: [
        {
          say: `- [How to do distributed locking](https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html), Martin Kleppmann: the paused leader, the tokens, and why time proves nothing. Short.
- [Leases](https://doi.org/10.1145/74850.74870), Cary Gray and David Cheriton: where the idea comes from.
- [The Chubby lock service](https://research.google.com/archive/chubby-osdi06.pdf), Mike Burrows: a lock service in real use, with its sequencers and its lock delay.
- [Leader Election pattern](https://learn.microsoft.com/azure/architecture/patterns/leader-election), Azure Architecture Center: when to use it, and when not.
- [Designing Data-Intensive Applications](https://dataintensive.net/), Martin Kleppmann and Chris Riccomini: the chapter on the trouble with distributed systems.
- The page [Further reading](#/reading) has more, with the reason for each.`,
        },
      ],
    },
  ],
};
