import type { Detour } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';

export const kubernetesDetails: Detour<LeaderElectionPresetId> = {
  label: 'More on Kubernetes and GKE',
  steps: [
    {
      kind: 'read',
      id: 'client-go',
      title: 'What client-go leaves to you',
      preset: 'defaults-kubernetes',
      minutes: 1,
      sections: ['defaults-kubernetes'],
      say: `Kubernetes’ Go library, [client-go](https://pkg.go.dev/k8s.io/client-go/tools/leaderelection), releases the lease on shutdown only if you ask it to. It also doesn’t guarantee a single acting leader, because it has no fencing to refuse a replaced leader’s writes.

See also [Leases](https://kubernetes.io/docs/concepts/architecture/leases/) in the Kubernetes documentation.`,
    },
    {
      kind: 'read',
      id: 'gke',
      title: 'GKE',
      preset: 'defaults-kubernetes',
      minutes: 1,
      sections: ['defaults-kubernetes'],
      say: 'Google Kubernetes Engine (GKE) elects leaders with a Lease object, like any Kubernetes cluster. Google [runs the API server and its store](https://cloud.google.com/kubernetes-engine/docs/concepts/cluster-architecture) for you. Together, they’re the lock service in this picture.',
    },
  ],
};

export const tokenSources: Detour<LeaderElectionPresetId> = {
  label: 'Where to get a fencing token',
  steps: [
    {
      kind: 'read',
      id: 'token-sources',
      title: 'A number that only rises',
      preset: 'paused-zombie-fenced',
      atMs: 13_850,
      minutes: 1,
      say: `These rise with each new leader, so they work as fencing tokens:

- **etcd:** the leader key’s \`CreateRevision\`.
- **ZooKeeper:** the transaction ID (\`zxid\`) that created the leader’s node.
- **Consul:** the key’s \`ModifyIndex\` when locked.
- **Your database:** a counter that each new leader increments.

A random lock ID won’t do, because it has no order.`,
    },
  ],
};

export const lockServices: Detour<LeaderElectionPresetId> = {
  label: 'etcd, Consul and ZooKeeper',
  steps: [
    {
      kind: 'run',
      id: 'etcd',
      title: 'etcd',
      preset: 'defaults-etcd',
      minutes: 2,
      sections: ['defaults-etcd'],
      say: `In [etcd](https://pkg.go.dev/go.etcd.io/etcd/client/v3/concurrency), each candidate adds a key and keeps it alive by renewing a lease, called its session. The candidate with the oldest key leads, and the others wait their turn.

Soon the leader crashes.`,
    },
    {
      kind: 'read',
      id: 'etcd-revision',
      title: 'Fencing with etcd',
      preset: 'defaults-etcd',
      minutes: 1,
      sections: ['defaults-etcd'],
      say: `etcd stamps each new key with a rising number, its \`CreateRevision\`. If each transaction requires that the leader’s key still has that number, etcd refuses a replaced leader’s writes.

The lock alone can’t protect other storage, which has to check a fencing token. [etcd’s authors show](https://github.com/etcd-io/etcd/tree/main/contrib/lock) how.`,
    },
    {
      kind: 'run',
      id: 'consul',
      title: 'Consul',
      preset: 'defaults-consul',
      minutes: 2,
      sections: ['defaults-consul'],
      say: `[Consul](https://developer.hashicorp.com/consul/docs/automate/session) ties a lock to a session with a minimum lifetime (TTL) of {sessionTimeoutMs}, which the client renews. Its locks are *advisory*: nothing stops a process that ignores them.

Soon the leader crashes.`,
    },
    {
      kind: 'run',
      id: 'zookeeper',
      title: 'ZooKeeper',
      preset: 'defaults-zookeeper',
      minutes: 2,
      sections: ['defaults-zookeeper'],
      say: `[ZooKeeper](https://zookeeper.apache.org/doc/current/recipes.html) numbers the candidates, and the lowest number leads. Each watches the candidate just ahead of it. A silent candidate is removed after the [session timeout](https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html), which has no default; we chose {sessionTimeoutMs}.

Soon the leader crashes.`,
    },
    {
      kind: 'read',
      id: 'what-differs',
      title: 'What really differs',
      preset: 'defaults-zookeeper',
      minutes: 1,
      say: `The timings are just settings. To compare products, ask:

- Who decides that a lease has expired?
- Is there an extra wait before the next leader gets the lease?
- Does a fencing token reach the receiver of the writes?`,
    },
  ],
};

export const azure: Detour<LeaderElectionPresetId> = {
  label: 'In C# and on Azure',
  steps: [
    {
      kind: 'read',
      id: 'blob-lease',
      title: 'A blob lease',
      preset: 'kill-the-coordinator',
      minutes: 1,
      say: `A [blob lease](https://learn.microsoft.com/azure/storage/blobs/storage-blob-lease) can be your lock service. With \`BlobLeaseClient\`, call \`AcquireAsync\` for 15 to 60 seconds, \`RenewAsync\` in a loop, and \`ReleaseAsync\` on shutdown.

If you can’t renew in time, cancel the work’s \`CancellationToken\`.`,
    },
    {
      kind: 'read',
      id: 'blob-fencing',
      title: 'What a blob lease protects',
      preset: 'paused-zombie',
      atMs: 13_850,
      minutes: 1,
      say: `Azure refuses a write to the leased blob without the current lease ID. But that ID is a GUID, not a rising number, so your database can’t use it to tell which leader is newer.

Our own programs are in the [C# notes](#/csharp).`,
    },
    {
      kind: 'read',
      id: 'service-fabric',
      title: 'Service Fabric',
      preset: 'hand-over',
      minutes: 1,
      say: 'A stateful service’s leader is its *primary*. If it fails, Service Fabric’s Failover Manager [promotes a standby (an active secondary)](https://learn.microsoft.com/azure/service-fabric/service-fabric-concepts-reconfiguration). An upgrade swaps the roles cleanly. There’s no separate storage: each write must reach a [majority](quorums) of the service’s own [replicas](https://learn.microsoft.com/azure/service-fabric/service-fabric-availability-services). [Play a failover](#/play?s=service-fabric-failover).',
    },
  ],
};
