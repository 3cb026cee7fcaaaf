import type { FixTexts } from '#engine/failures/failureTexts.ts';

/** The fixes that no detector replays, mostly because the simulation has no setting for them. */
export const procedures = {
  'lease-read': {
    name: 'Read from the leader while it holds a lease',
    phrase: 'Let the leader answer reads alone for a short time',
    term: 'lease reads',
    soThat: 'a read needn’t wait for the other servers',
    steps: 'If your store offers it, this saves the round trip to a majority for each read.',
    price:
      'It relies on the servers’ clocks. After a long freeze or with clock drift, a replaced leader can still return an old value.',
  },
  'read-any-member': {
    name: 'Read from any server, where an old value is acceptable',
    phrase: 'Let any server answer a read from its own copy',
    term: 'stale reads',
    soThat: 'reads work without a leader',
    steps: 'Such a read needs no leader and no quorum. It does nothing for writes.',
    price:
      'A server that is cut off can return a very old value. Never decide about a lock or a leader from such a read.',
  },
  'retry-repeatable': {
    name: 'Retry without a key, if a repeat is harmless (at least once)',
    phrase: 'Send a request again if no answer comes',
    term: 'at-least-once delivery',
    price: 'A request can be carried out twice. A late copy can also overwrite a newer value.',
  },
  'keep-close': {
    name: 'Keep the leader, a majority and the clients close together',
    steps: 'Choose the region of the busiest clients. No timer shortens a round trip.',
    price: 'Losing that region then loses the quorum.',
  },
  'bring-members-back': {
    name: 'Bring members back with their data',
    steps:
      'Restart them, or repair the network, until a majority is running. A restarted Vault server votes only once it is unsealed. The cluster then continues by itself.',
    price: 'It needs their disks. Never start an empty member under an old identity.',
  },
  'rebuild-from-survivors': {
    name: 'If the majority is gone for good, rebuild from the survivors',
    steps: [
      'Never do this during a network split, because the other side may still be working. Make sure that the lost members can’t start again, and keep your product’s recovery guide at hand.',
      'In etcd, note which survivor has the highest Raft index in `etcdctl endpoint status`. If they don’t answer, stop them, and compare the revisions that `etcdutl snapshot status` shows for each one’s `member/snap/db`.',
      'Stop all survivors, and copy their data directories.',
      'In Consul and Vault, start them with the same `peers.json` file, which lists only them. In etcd, start the one that you noted with `--force-new-cluster`, and then take that flag out, or its next restart drops the other members again.',
      'Add the rest one at a time, with empty data directories. In etcd, run `etcdctl member add` with `--learner`, start the member with the settings that this prints, and run `etcdctl member promote` before you add the next.',
    ].join('\n'),
    price:
      'It can’t be undone. Acknowledged writes that the survivors lack are lost, so a lock can be granted twice. In Consul and Vault, writes that were never committed can take effect. If the old members return with their data, they can form a second cluster and accept writes. etcd’s guide discourages `--force-new-cluster`, and prefers the next fix, where a new token gives the cluster a new identity.',
    canLoseData: true,
  },
  'restore-snapshot': {
    name: 'Or restore a snapshot into a new cluster',
    steps: [
      'Under Kubernetes, stop the API servers first.',
      'If an etcd member survives, take the snapshot from it with `etcdctl --command-timeout=5m snapshot save backup.db` before you stop it. Allow enough time to copy the database. Without that flag, the command can wait for ever. If it fails or times out, stop the member, copy its `member/snap/db`, and restore that with `--skip-hash-check`. That file can lack the newest writes.',
      'Stop all old members, and keep their data directories.',
      'In etcd, restore every member from the same file into a new data directory, with `etcdutl snapshot restore`. Give it that member’s `--name`, `--data-dir` and `--initial-advertise-peer-urls`, and the same `--initial-cluster` and new `--initial-cluster-token` for all. Without these flags, each member becomes a cluster of its own. Under Kubernetes, add `--bump-revision 1000000000 --mark-compacted`, or the controllers go on with outdated caches.',
      'Start the members on the new directories. Vault needs the unseal keys or the key service that belong to the snapshot.',
    ].join('\n'),
    price: 'Every write since the snapshot is lost, and whatever was deleted since then is back.',
    canLoseData: true,
  },
  'remove-replaced-members': {
    name: 'Remove each member that you replace',
    steps:
      'Do it while you have a quorum, with `etcdctl member remove`, `consul operator raft remove-peer` or `vault operator raft remove-peer`. In etcd, remove the dead member before you add its replacement. Vault’s autopilot removes dead members only if you turn on `cleanup_dead_servers`, and by default only after 24 h.',
    price:
      'Removing a healthy member by mistake can cost the quorum. Automatic removal can shrink the cluster too far, so set `min_quorum` to at least three.',
  },
  'one-at-a-time': {
    name: 'For planned work, take down one member at a time',
    steps:
      'Wait until it is back and healthy before you stop the next. In Kubernetes, a PodDisruptionBudget with `maxUnavailable: 1` makes a node drain do that.',
    price: 'Maintenance takes longer. A budget only limits evictions, so it doesn’t stop a crash or a pod’s deletion.',
  },
  'three-zones': {
    name: 'Run three or five voters across three zones',
    steps:
      'Three survive one failure, and five survive two. In Service Fabric, use a target replica set size of 5 and a minimum of 3.',
    price: 'Each write waits for another zone.',
  },
  'transfer-leadership': {
    name: 'Retry with an idempotency key, and transfer the leadership before a planned stop',
    steps:
      'Use `consul operator raft transfer-leader`, or `etcdctl move-leader` with the new leader’s id and with the current leader among the `--endpoints`. etcd also tries it by itself when it is stopped cleanly.',
    price: 'The deploy needs one more step.',
  },
  'find-pauses': {
    name: 'Find what freezes the servers',
    steps:
      'Look for garbage collection, CPU throttling, swapping or snapshots of the virtual machine. A longer election timeout keeps the leader, but clients then wait out each freeze.',
    price: 'It may take dedicated CPUs or more memory.',
  },
  'stop-leader': {
    name: 'Stop the leader, so that another is elected',
    steps:
      'First check that the others are a healthy majority, or you lose the quorum. If the process won’t end, cut its machine off.',
    price: 'The cluster has one member fewer until that one is repaired.',
  },
  'start-new-member': {
    name: 'Start the new member at the address that was registered',
    steps:
      'In etcd, start it with `--initial-cluster-state existing`, and list all members in `--initial-cluster`, itself included. If another member is down, bringing it back with its data helps too.',
    price:
      'Without a quorum you can’t undo the change, so the only other way is the forced recovery under “Quorum loss”, which can lose writes.',
  },
  'replace-member': {
    name: 'Remove the member, and add it again as a new one',
    steps: [
      'Stop it, and check that the others are a healthy majority.',
      'Check its id before you remove it, because removing a healthy member now can cost the quorum.',
      'Move its data directory aside, and add it with an empty one. In etcd, run `etcdctl member add` with `--learner`, start the member with the settings that this prints, and then run `etcdctl member promote`.',
    ].join('\n'),
    price: 'It needs a quorum of the others, and a full copy of the data.',
  },
  'free-etcd-space': {
    name: 'Compact, defragment, and then clear the alarm',
    steps: [
      'Take a backup with `etcdctl snapshot save backup.db`.',
      'Read the current revision from `etcdctl endpoint status -w json`, and run `etcdctl compact REVISION`.',
      'Run `etcdctl defrag` for one member at a time, with `--endpoints`. A member serves no reads or writes while that runs.',
      'Once every member is below the quota, run `etcdctl alarm disarm`.',
    ].join('\n'),
    price:
      'Compacting deletes the history before that revision, so clients can no longer read older versions. The current values stay.',
    canLoseData: true,
  },
  'limit-etcd-growth': {
    name: 'Compact automatically, or raise the quota',
    steps:
      'If nothing compacts the history yet, set `--auto-compaction-retention`. If the current data is itself near the quota, delete keys that you don’t need or raise `--quota-backend-bytes` on every member. You still have to clear the alarm.',
    price: 'A very large database can make etcd slow.',
  },
} as const satisfies FixTexts;
