import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Configuration, Entry, Log, Server } from '#worlds/raft/model/protocol/index.ts';
import type { GroundTruth } from '../groundTruth.ts';
import type { EntryWithState } from './eventByEvent.ts';
import type { InvariantOracle } from './oracle.ts';

/** A change of a server's state. `before` is undefined if it has just started. */
export type ServerChange = { readonly self: Address; readonly before: Server | undefined; readonly now: Server };

export const getRunningServers = (truth: GroundTruth): readonly (readonly [Address, Server])[] =>
  truth
    .processesOfKind('server')
    .flatMap(({ address, data }) => (data === undefined ? [] : [[address, data as Server] as const]));

type CachedChanges = {
  readonly news: readonly EntryWithState[];
  readonly servers: ReadonlyMap<Address, Server>;
  readonly changes: readonly ServerChange[];
};
const changeCache = new WeakMap<GroundTruth, CachedChanges>();

/** Every server state change in one event. Memoized, because all oracles of a run ask for it. */
function getChanges(truth: GroundTruth, newEntries: readonly EntryWithState[]): readonly ServerChange[] {
  const last = changeCache.get(truth);
  if (last?.news === newEntries) return last.changes;
  const servers = new Map(last?.servers);
  const changes: ServerChange[] = [];
  for (const { kind, address: self, held } of newEntries) {
    if (!self.startsWith('server-') || servers.get(self) === held) continue;
    const now = held as Server | undefined;
    const before = ['started', 'restarted'].includes(kind) ? undefined : servers.get(self);
    if (now === undefined) servers.delete(self);
    else {
      servers.set(self, now);
      changes.push({ self, before, now });
    }
  }
  changeCache.set(truth, { news: newEntries, servers, changes });
  return changes;
}

/** Creates an oracle that applies `isViolation` to each server state change of an event. */
export const createChangeOracle =
  (
    isViolation: (change: ServerChange, truth: GroundTruth, newEntries: readonly EntryWithState[]) => boolean,
  ): InvariantOracle =>
  (truth, newEntries) =>
    getChanges(truth, newEntries)
      .map((change) => isViolation(change, truth, newEntries))
      .includes(true);

const entryCache = new WeakMap<Log, ReadonlyMap<number, Entry>>();

/** A log's entries by index, excluding compacted ones. */
export function getEntriesByIndex(log: Log): ReadonlyMap<number, Entry> {
  const entries = entryCache.get(log) ?? new Map(log.entries.slice().map((entry) => [entry.index, entry]));
  entryCache.set(log, entries);
  return entries;
}

/** The term at an index. Undefined if the entry is compacted or beyond the log's end. */
export const termAt = (log: Log, index: number): number | undefined =>
  index === log.snapshotIndex ? log.snapshotTerm : getEntriesByIndex(log).get(index)?.term;

/** Whether the log has this entry. A compacted entry counts as present. */
export const hasEntry = (log: Log | undefined, index: number, term: number | undefined): boolean =>
  log !== undefined && (index <= log.snapshotIndex || termAt(log, index) === term);

export const isSameEntry = (one: Entry, other: Entry): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/** Whether more than half of the voters satisfy `has`, and of the outgoing voters too during a joint configuration. */
export const isMajority = ({ voters, outgoing }: Configuration, has: (voter: Address) => boolean): boolean =>
  [voters, outgoing ?? []].every((set) => set.length === 0 || set.filter(has).length > set.length / 2);
