import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Entry, LogIndex } from '../model/protocol/entry.ts';
import { entryAt, type Log, termAt } from '../model/protocol/log.ts';
import { quorumIndex } from '../model/protocol/quorum.ts';
import type { RaftProcess, RaftView } from '../model/types.ts';

/** An index and a term identify an entry in every log (Log Matching). */
export type EntryId = Pick<Entry, 'index' | 'term'>;

/** The first server that committed an index, and the entry that it had there. A crash makes the server forget this. */
export type FirstCommit = { readonly by: Address; readonly entry: Entry };

/** Whether an entry is committed, and if not, why. */
export type EntryFate = Readonly<
  | { kind: 'committed'; knownBy: readonly Address[] }
  /** No running server knows of the commit. */
  | { kind: 'forgotten'; by: Address }
  /** Another entry is committed at its index. Only a broken rule or a wiped disk can undo a commit. */
  | { kind: 'replaced'; byTerm: number; committedBy: Address | undefined }
  | { kind: 'absent' | 'noLeader' }
  | { kind: 'leaderLacksIt' | 'tooFewCopies' | 'olderTerm' | 'awaitsReplies'; leader: Address }
>;

/** A crashed server has only its disk. */
const findLog = (server: RaftProcess<'server'> | undefined): Log | undefined =>
  (server?.data?.disk ?? server?.disk)?.log;

export function findEntryOn(view: RaftView, address: Address, index: LogIndex): Entry | undefined {
  const log = findLog(getProcess(view, 'server', address));
  return log && entryAt(log, index);
}

/** The entry at an index. If the logs differ there, the one whose term is closest to `term`. */
export function findNearestEntry(view: RaftView, { index, term }: EntryId): Entry | undefined {
  const entries = getProcesses(view, 'server').flatMap(({ address }) => findEntryOn(view, address, index) ?? []);
  return entries.toSorted((a, b) => Math.abs(a.term - term) - Math.abs(b.term - term))[0];
}

/** Searches the logs, for a learner's servers, which don't report what they append. */
export function findSubmission(view: RaftView, job: number): Entry | undefined {
  for (const log of getProcesses(view, 'server').flatMap((server) => findLog(server) ?? []))
    for (let index = log.lastIndex; index > log.snapshotIndex; index--) {
      const entry = entryAt(log, index);
      const operation = entry?.kind === 'command' ? entry.command.operation : undefined;
      if (operation?.op === 'submit' && operation.jobId === job) return entry;
    }
  return undefined;
}

/** Copies don't make an entry committed (Raft, Figure 8), so only what a server has committed counts. */
export function getEntryFate(view: RaftView, { index, term }: EntryId, first: FirstCommit | undefined): EntryFate {
  const servers = getProcesses(view, 'server');
  const running = servers.flatMap(({ address, data }) => (data ? { address, data } : []));
  // A snapshot keeps no terms, except that of its last entry.
  const commits = running
    .filter(({ data }) => data.commitIndex >= index)
    .map(({ address, data }) => ({ address, term: termAt(data.disk.log, index) ?? first?.entry.term }));
  const knownBy = commits.filter((commit) => commit.term === term).map(({ address }) => address);
  if (knownBy.length > 0) return { kind: 'committed', knownBy };

  const committedBy = first?.entry.term === term ? first.by : undefined;
  const committedTerm = commits[0]?.term ?? first?.entry.term ?? term;
  if (committedTerm !== term) return { kind: 'replaced', byTerm: committedTerm, committedBy };
  if (committedBy !== undefined) return { kind: 'forgotten', by: committedBy };

  const hasEntry = (address: Address) => findEntryOn(view, address, index)?.term === term;
  if (!servers.some(({ address }) => hasEntry(address))) return { kind: 'absent' };
  const leaders = running.filter(({ data }) => data.leadership !== undefined);
  const [newest] = leaders.toSorted((a, b) => b.data.disk.currentTerm - a.data.disk.currentTerm);
  if (newest === undefined) return { kind: 'noLeader' };
  const { address: leader, data } = newest;
  if (!hasEntry(leader)) return { kind: 'leaderLacksIt', leader };
  if (quorumIndex(data.configuration, (voter) => (hasEntry(voter) ? index : 0)) < index)
    return { kind: 'tooFewCopies', leader };
  const waitsForOwnTerm = term < data.disk.currentTerm && view.parameters.commitsOwnTermOnly;
  return { kind: waitsForOwnTerm ? 'olderTerm' : 'awaitsReplies', leader };
}
