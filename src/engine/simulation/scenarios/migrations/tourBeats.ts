/** By tour: each removed beat, with the beat that its links open. */
export const REMOVED_BEATS: { readonly [tour: string]: { readonly [id: string]: string } } = {
  queues: { spike: 'workers', rescued: 'timeout', 'broken-job': 'poison', summary: 'end' },
  'load-balancing': { shedding: 'choose-limit', 'outlier-detection': 'checks' },
  'leader-election': { failover: 'expiry', 'freeze-again': 'check-then-write', 'at-work': 'checks' },
  raft: { 'three-copies': 'stale-candidate', summary: 'end' },
  streams: { consumer: 'read', batch: 'crash', partitions: 'keys' },
  'shared-state': { 'two-apps': 'race', isolation: 'wait' },
};

export const migrateBeatId = (tour: string, id: string | null): string | null =>
  Object.entries(REMOVED_BEATS[tour] ?? {}).find(([removed]) => removed === id)?.[1] ?? id;
