import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the replicated queue leaves out, and what a real service does. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'Killing a server is like a power cut: the machine goes silent.',
    real: 'If only the process crashes, it refuses connections, so a client can try another server immediately.',
  },
  {
    what: 'Every message takes the same time, however large it is.',
    real: 'Bandwidth is limited. A large snapshot delays the heartbeats behind it, so real servers send it more slowly or over a separate connection.',
  },
  {
    what: 'A disk stores either all of a write or none of it, and never reports anything false.',
    real: 'A write can be cut in half, disks can fail silently, and some report “done” too early. Real logs have checksums. If the disk of a server has lost what the server confirmed, the server must not vote again under its old name.',
  },
  {
    what: 'A server can be silent or slow, but it always follows the rules.',
    real: 'Raft does not protect against servers that send wrong messages. Other algorithms do (Byzantine fault tolerance). They need more servers and more messages.',
  },
  {
    what: 'The servers elect their leader, and only a command changes the members.',
    real: 'In Service Fabric, the Failover Manager appoints the primary, removes failed replicas, and builds new ones.',
  },
  {
    what: 'A server handles each message instantly.',
    real: 'Under load the leader becomes slow. Then its processor, not the network, limits how many writes it can take per second.',
  },
  {
    what: 'The cluster deletes a session only when 64 others have been used more recently.',
    real: 'Real systems also delete sessions after some time, and the servers have to agree on when. A client that comes back later is no longer protected against duplicates.',
  },
  {
    what: 'One group of servers has all the data.',
    real: 'Large systems run thousands of Raft groups, one for each range of keys. The groups share their heartbeats, and their leaders are spread over the machines.',
  },
  {
    what: 'Clients know all servers from the start.',
    real: 'They find the servers through DNS, a load balancer or a list, and each of these can be out of date.',
  },
  {
    what: 'Only the leader answers reads, unless reads may be stale.',
    real: 'Followers can answer with the latest value too, if they first ask the leader for its commit index (ReadIndex).',
  },
  {
    what: 'The distances between the three continents never change.',
    real: 'Routes change, and the slowest of a hundred messages can take many times as long as a typical one.',
  },
  {
    what: 'Everything runs in one page, in simulated time.',
    real: 'Real machines have clocks that disagree, and the part that fails is often the one that should report it.',
  },
  {
    what: 'Each setting applies to all processes of the same kind.',
    real: 'In a rolling upgrade, old and new versions run side by side for a while, each with its own settings.',
  },
];
