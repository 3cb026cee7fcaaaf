import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the leader-election world leaves out, and what a real service does instead. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'Killing is like a power cut: the machine goes silent.',
    real: 'If only the process crashes, its connections close. Its lease in etcd still has to expire, as here.',
  },
  {
    what: 'The lock service is one process with one disk.',
    real: 'etcd, Consul, ZooKeeper and the store behind Kubernetes are several servers that agree by consensus. One of them can crash, and the service carries on.',
  },
  {
    what: 'A coordinator that has stepped down keeps running, and may lead again.',
    real: 'A Kubernetes controller usually ends its process when it loses the lease, and starts again with an empty memory.',
  },
  {
    what: 'A restarted coordinator keeps its identity, so it can take its old lease straight back.',
    real: 'A Kubernetes controller usually gets a new identity at each start: its host name and a UUID. Unless the old lease was released, it waits for that lease to expire.',
  },
  {
    what: 'The renew deadline counts from the last renewal.',
    real: 'Kubernetes’ client-go and its C# and Java clients first wait one retry period, and only then start the deadline. With client-go’s defaults, a leader that is cut off steps down after 12 s, not 10 s. That leaves 3 s of its lease, not 5 s.',
  },
  {
    what: 'At its deadline, a leader stops everything immediately.',
    real: 'Whatever it has started, such as a call to another service, a thread or a child process, continues for a while.',
  },
  {
    what: 'Storage handles one write at a time, and can check the fencing token of each.',
    real: 'Many receivers can’t check fencing tokens: an email server, a payment provider, a machine. There you can only limit the damage.',
  },
  {
    what: 'A ZooKeeper client notices a lost connection only by a timer.',
    real: 'It has a TCP connection, which often reports the loss immediately. The client then tries other servers, and learns about missed events when it is connected again.',
  },
  {
    what: 'Consul’s health checks and gossip are left out. A session ends only when it is not renewed in time.',
    real: 'A Consul session usually depends on the health of its node. The other nodes find out about that by gossip: sooner, but with false alarms.',
  },
  {
    what: 'A wrong clock is too fast or too slow by a constant factor.',
    real: 'Clocks are corrected all the time. They jump, stand still while a virtual machine is moved, and differ between the cores of one machine.',
  },
  {
    what: 'Every coordinator knows all the others from the start.',
    real: 'Coordinators come and go with each deployment, and they first have to agree on which of them belong to the group.',
  },
  {
    what: 'Messages are small, and handling one takes no time.',
    real: 'A leader under load answers late. The busiest process is the first to miss its renewals.',
  },
  {
    what: 'Each setting holds for all processes of a kind.',
    real: 'In a rolling upgrade, old and new versions run side by side for a while, each with its own settings.',
  },
];
