import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros, ProcessStatus } from '#engine/simulation/kernel/types.ts';
import { formatEntryLabel } from '../explanations/wording.ts';
import type { Discard } from '../model/metrics/discards.ts';
import {
  contentInWords,
  type Entry,
  entriesFrom,
  type Log,
  type LogIndex,
  type ProgressMode,
  type RaftDisk,
  type Server,
  type Term,
  termAt,
} from '../model/protocol/index.ts';
import type { RaftProcess, RaftView } from '../model/types.ts';

/**
 * An entry's status, as its server knows it. `kept`: on the disk of a crashed server, which has lost its commit index.
 */
export type LogEntryStatus = 'applied' | 'committed' | 'uncommitted' | 'kept';

/** One entry on one server. */
export type LogCell = {
  readonly index: LogIndex;
  readonly term: Term;
  /** The entry's content as text, such as "write x=4". */
  readonly words: string;
  /** Its content in a cell: "x=4". */
  readonly label: string;
  readonly status: LogEntryStatus;
  /** False if the entry is only in memory, so that a crash would lose it. */
  readonly isOnDisk: boolean;
};

/** A recently overwritten entry, drawn struck through. */
export type DiscardedCell = {
  readonly index: LogIndex;
  /** Undefined if the entry was not recorded. */
  readonly term: Term | undefined;
  readonly words: string;
  readonly label: string;
};

/** The leader's replication progress for a follower (`nextIndex`, `matchIndex`; dissertation, Figure 3.1). */
type FollowerProgressMarkers = {
  readonly nextIndex: LogIndex;
  readonly matchIndex: LogIndex;
  readonly mode: ProgressMode;
};

/** One server's log. */
export type LogRow = {
  readonly address: Address;
  readonly status: ProcessStatus;
  /** The state machine's current state; for a crashed server, its last state. */
  readonly role: string;
  readonly term: Term;
  readonly lastIndex: LogIndex;
  /** The last entry that the snapshot covers; undefined without a snapshot. */
  readonly snapshot: { readonly lastIndex: LogIndex; readonly lastTerm: Term } | undefined;
  /** Undefined for a crashed server, because it is volatile state. */
  readonly commitIndex: LogIndex | undefined;
  readonly lastApplied: LogIndex | undefined;
  /** Only the cells in the requested columns. */
  readonly cells: readonly LogCell[];
  /** Recently discarded entries, which are drawn struck through. */
  readonly struck: readonly DiscardedCell[];
  /** Undefined for the leader itself, and when there is no leader. */
  readonly marks: FollowerProgressMarkers | undefined;
};

export type LogGrid = {
  readonly firstIndex: LogIndex;
  /** The last index of the longest log; `firstIndex` − 1 if all logs are empty. */
  readonly lastIndex: LogIndex;
  /** The leader of the highest term. */
  readonly leader: Address | undefined;
  readonly rows: readonly LogRow[];
};

/** An inclusive range of log indexes. */
export type LogColumnRange = { readonly from: LogIndex; readonly to: LogIndex };

export type DiscardWindow = {
  readonly discards: readonly Discard[];
  readonly atMicros: Micros;
  readonly forMicros: Micros;
};

type ServerView = {
  readonly process: RaftProcess<'server'>;
  readonly server: Server | undefined;
  readonly durable: RaftDisk | undefined;
};

/** The part of the grid that does not depend on which columns are visible. */
export type LogPlan = Omit<LogGrid, 'rows'> & {
  readonly hasSnapshot: boolean;
  readonly servers: readonly ServerView[];
};

/** Computes the column range: from the first entry that any server still holds to the last entry of the longest log. */
export function planLogGrid(view: RaftView | undefined, { discards, atMicros, forMicros }: DiscardWindow): LogPlan {
  const servers = view === undefined ? [] : getProcesses(view, 'server').map(toServerView);
  const logs = servers.flatMap((item) => getDisplayedLog(item) ?? []);
  const discardedEnds = discards.filter((item) => isRecent(item, atMicros, forMicros)).map(({ to }) => to);
  const firstIndex = logs.length === 0 ? 1 : Math.min(...logs.map(({ snapshotIndex }) => snapshotIndex)) + 1;
  return {
    firstIndex,
    lastIndex: Math.max(firstIndex - 1, ...logs.map(({ lastIndex }) => lastIndex), ...discardedEnds),
    leader: findLeader(servers),
    hasSnapshot: logs.some(({ snapshotIndex }) => snapshotIndex > 0),
    servers,
  };
}

/** Builds the rows, with cells for the given columns. */
export function buildLogGrid(plan: LogPlan, columns: LogColumnRange, struck: DiscardWindow): LogGrid {
  const { firstIndex, lastIndex, leader, servers } = plan;
  const progress = servers.find(({ process }) => process.address === leader)?.server?.leadership?.progress;
  const rows = servers.map((item): LogRow => {
    const { address, status, state } = item.process;
    const { server } = item;
    const log = getDisplayedLog(item);
    return {
      address,
      status,
      role: state,
      term: (server?.disk ?? item.durable)?.currentTerm ?? 0,
      lastIndex: log?.lastIndex ?? 0,
      snapshot:
        log === undefined || log.snapshotIndex === 0
          ? undefined
          : { lastIndex: log.snapshotIndex, lastTerm: log.snapshotTerm },
      commitIndex: server?.commitIndex,
      lastApplied: server?.lastApplied,
      cells: log === undefined ? [] : getCells(log, item, columns),
      struck: getDiscardedCells(address, columns, struck),
      marks: toMarkers(progress?.get(address)),
    };
  });
  return { firstIndex, lastIndex, leader, rows };
}

/** A crashed server has no data, so the grid shows its disk. */
function toServerView(process: RaftProcess<'server'>): ServerView {
  return { process, server: process.data, durable: process.disk };
}

function getDisplayedLog({ server, durable }: ServerView): Log | undefined {
  return (server?.disk ?? durable)?.log;
}

function findLeader(servers: readonly ServerView[]): Address | undefined {
  let leader: Address | undefined;
  let highest = -1;
  for (const { process, server } of servers) {
    if (server?.leadership === undefined || server.disk.currentTerm <= highest) continue;
    leader = process.address;
    highest = server.disk.currentTerm;
  }
  return leader;
}

function toMarkers(progress: FollowerProgressMarkers | undefined): FollowerProgressMarkers | undefined {
  if (progress === undefined) return undefined;
  const { nextIndex, matchIndex, mode } = progress;
  return { nextIndex, matchIndex, mode };
}

function getCells(log: Log, { server, durable }: ServerView, { from, to }: LogColumnRange): readonly LogCell[] {
  const first = Math.max(from, log.snapshotIndex + 1);
  return entriesFrom(log, first, Math.max(0, to - first + 1)).map((entry) => ({
    index: entry.index,
    term: entry.term,
    words: contentInWords(entry),
    label: formatEntryLabel(entry),
    status: getEntryStatus(entry.index, server),
    isOnDisk: server === undefined || isPersisted(entry, durable),
  }));
}

function getEntryStatus(index: LogIndex, server: Server | undefined): LogEntryStatus {
  if (server === undefined) return 'kept';
  if (index <= server.lastApplied) return 'applied';
  return index <= server.commitIndex ? 'committed' : 'uncommitted';
}

function isPersisted({ index, term }: Entry, durable: RaftDisk | undefined): boolean {
  if (durable === undefined) return false;
  const { log } = durable;
  return index <= log.snapshotIndex || (index <= log.lastIndex && termAt(log, index) === term);
}

function isRecent({ atMicros: since }: Discard, atMicros: Micros, forMicros: Micros): boolean {
  return since <= atMicros && atMicros < since + forMicros;
}

/** If an index was overwritten more than once, the latest discard wins. */
function getDiscardedCells(
  address: Address,
  { from, to }: LogColumnRange,
  { discards, atMicros, forMicros }: DiscardWindow,
): DiscardedCell[] {
  const byIndex = new Map<LogIndex, DiscardedCell>();
  for (const discard of discards) {
    if (discard.server !== address || !isRecent(discard, atMicros, forMicros)) continue;
    const known = new Map(discard.entries.map((entry) => [entry.index, entry]));
    for (let index = Math.max(from, discard.from); index <= Math.min(to, discard.to); index++) {
      const entry = known.get(index);
      byIndex.set(index, {
        index,
        term: entry?.term,
        words: entry === undefined ? 'an entry that no disk had' : contentInWords(entry),
        label: entry === undefined ? '?' : formatEntryLabel(entry),
      });
    }
  }
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}
