import type { Address } from '../../../../src/simulation/kernel/types.ts';
import type { Configuration, Entry, Log, Server } from '../../../../src/worlds/replicated-queue/protocol/index.ts';
import type { Truth } from '../truth.ts';
import type { Noted } from './eventByEvent.ts';
import type { Look } from './reading.ts';

/** A server that has changed. `before` is missing where it has just started. */
export type Change = { readonly self: Address; readonly before: Server | undefined; readonly now: Server };

export const running = (truth: Truth): readonly (readonly [Address, Server])[] =>
  truth.all('server').flatMap(({ address, data }) => (data === undefined ? [] : [[address, data as Server] as const]));

type Looked = {
  readonly news: readonly Noted[];
  readonly servers: ReadonlyMap<Address, Server>;
  readonly changes: readonly Change[];
};
const looked = new WeakMap<Truth, Looked>();

/** The servers that an event has changed, each as often as it did. All readings of a run ask for the same. */
function changesIn(truth: Truth, news: readonly Noted[]): readonly Change[] {
  const last = looked.get(truth);
  if (last?.news === news) return last.changes;
  const servers = new Map(last?.servers);
  const changes: Change[] = [];
  for (const { kind, address: self, held } of news) {
    if (!self.startsWith('server-') || servers.get(self) === held) continue;
    const now = held as Server | undefined;
    const before = ['started', 'restarted'].includes(kind) ? undefined : servers.get(self);
    if (now === undefined) servers.delete(self);
    else {
      servers.set(self, now);
      changes.push({ self, before, now });
    }
  }
  looked.set(truth, { news, servers, changes });
  return changes;
}

/** Shows a reading each server that an event has changed: does any of them break the promise? */
export const afterChanges =
  (isWrong: (change: Change, truth: Truth, news: readonly Noted[]) => boolean): Look =>
  (truth, news) =>
    changesIn(truth, news)
      .map((change) => isWrong(change, truth, news))
      .includes(true);

const known = new WeakMap<Log, ReadonlyMap<number, Entry>>();

/** The entries of a log by their index, without those that a snapshot has replaced. */
export function entriesOf(log: Log): ReadonlyMap<number, Entry> {
  const entries = known.get(log) ?? new Map(log.entries.slice().map((entry) => [entry.index, entry]));
  known.set(log, entries);
  return entries;
}

/** The term at an index; undefined if a snapshot has replaced it, or if the log is shorter. */
export const termAt = (log: Log, index: number): number | undefined =>
  index === log.snapshotIndex ? log.snapshotTerm : entriesOf(log).get(index)?.term;

/** Whether the log has such an entry; one that a snapshot has replaced counts as there. */
export const hasEntry = (log: Log | undefined, index: number, term: number | undefined): boolean =>
  log !== undefined && (index <= log.snapshotIndex || termAt(log, index) === term);

export const isSame = (one: Entry, other: Entry): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/** By counting heads: more than half of the voters, and of the old ones while they change. */
export const isMajority = ({ voters, outgoing }: Configuration, has: (voter: Address) => boolean): boolean =>
  [voters, outgoing ?? []].every((set) => set.length === 0 || set.filter(has).length > set.length / 2);
