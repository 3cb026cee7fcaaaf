import type { VendorRow } from '../row.ts';

const ETCD = 'etcd v3.6, Configuration options, https://etcd.io/docs/v3.6/op-guide/configuration/';

export const consensusRows: readonly VendorRow[] = [
  {
    stacks: ['etcd'],
    setting: 'electionTimeoutMinMs',
    keys: ['--election-timeout'],
    unit: 'ms',
    default: 1_000,
    range: { max: 50_000 },
    // etcd waits for a random time between this and twice as long (`resetRandomizedElectionTimeout` in raft.go).
    derives: { electionTimeoutMaxMs: (minMs) => 2 * minMs },
    source: ETCD,
  },
  {
    stacks: ['etcd'],
    setting: 'heartbeatIntervalMs',
    keys: ['--heartbeat-interval'],
    unit: 'ms',
    default: 100,
    source: ETCD,
  },
  {
    stacks: ['etcd'],
    setting: 'preVote',
    keys: ['--pre-vote'],
    unit: 'word',
    default: true,
    values: { true: true, false: false },
    source: ETCD,
  },
  {
    stacks: ['etcd'],
    setting: 'snapshotEveryEntries',
    keys: ['--snapshot-count'],
    unit: 'count',
    default: 10_000,
    source: ETCD,
  },
  {
    stacks: ['etcd'],
    setting: 'readMode',
    keys: ['--consistency'],
    unit: 'word',
    default: 'readIndex',
    // Linearizable and serializable.
    values: { l: 'readIndex', s: 'stale' },
    source: 'etcdctl get --help',
  },
];
