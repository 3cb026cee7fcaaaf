import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { Entry, LogIndex, Server, Term } from '../protocol/index.ts';
import { entryAt } from '../protocol/log.ts';
import { askSession } from '../protocol/sessions.ts';
import type { ReplicatedQueue } from '../types.ts';

/** What the picture needs to know about the logs, and can't read from the servers. */
export type LogHistory = {
  /** The last entry that each server has committed since it started. The server itself forgets it in a crash. */
  readonly commitIndexes: Readonly<Record<Address, LogIndex>>;
  /** The entries that repeat a request. A snapshot may have replaced the request's first entry since. */
  readonly retries: PersistentMap<string, true>;
  readonly firstElectedTerm: Term | undefined;
};

const ENTRY_KINDS = ['committed', 'restarted', 'leaderElected', 'entryAppended'] as const;

export const logHistory: Metric<LogHistory, ReplicatedQueue, (typeof ENTRY_KINDS)[number]> = {
  id: 'logHistory',
  entryKinds: ENTRY_KINDS,
  start: { commitIndexes: {}, retries: emptyMap(), firstElectedTerm: undefined },
  step(history, { kind, address, data }, view) {
    switch (kind) {
      case 'committed':
        return withCommitIndex(history, address, data.to);
      case 'restarted':
        return withCommitIndex(history, address, 0);
      case 'leaderElected':
        return { ...history, firstElectedTerm: history.firstElectedTerm ?? data.term };
      case 'entryAppended': {
        const leader = getProcess(view, 'server', address)?.data;
        if (leader === undefined || !repeatsRequest(leader, data.index)) return history;
        return { ...history, retries: history.retries.set(getKey(data), true) };
      }
    }
  },
  getValues: () => [],
};

export const isRetry = (entry: Entry, { retries }: LogHistory): boolean => retries.has(getKey(entry));

/** Whether the scenario began with this entry. It has a term, but no content. */
export const isPreloaded = ({ kind, term }: Entry, { firstElectedTerm }: LogHistory): boolean =>
  kind === 'noOp' && (firstElectedTerm === undefined || term < firstElectedTerm);

/** An index and a term identify an entry in every log (Log Matching). */
const getKey = ({ index, term }: Pick<Entry, 'index' | 'term'>): string => `${index} ${term}`;

function withCommitIndex(history: LogHistory, address: Address, index: LogIndex): LogHistory {
  const commitIndexes = { ...history.commitIndexes };
  commitIndexes[address] = index;
  return { commitIndexes, retries: history.retries, firstElectedTerm: history.firstElectedTerm };
}

/** The leader's sessions know the requests that it has applied, so only the rest of its log is searched. */
function repeatsRequest({ disk: { log }, machine, lastApplied }: Server, index: LogIndex): boolean {
  const entry = entryAt(log, index);
  // A lone server that doesn't wait for its disk has applied the entry already, which would then match itself.
  if (entry?.kind !== 'command' || lastApplied >= index) return false;
  const { session, number } = entry.command;
  // Without a session, a second entry is a real duplicate.
  if (session === undefined) return false;
  if (machine.sessions.has(session) && askSession(machine.sessions, session, number).is !== 'new') return true;
  for (let earlier = index - 1; earlier > lastApplied; earlier--) {
    const other = entryAt(log, earlier);
    if (other?.kind === 'command' && other.command.session === session && other.command.number === number) return true;
  }
  return false;
}
