import type { Address } from '#engine/simulation/kernel/values.ts';
import type { Entry, LogIndex, Term } from '../../model/protocol/entry.ts';
import type { RaftMessage } from '../../model/protocol/messages.ts';
import type { RaftHistory, RaftTraceEntry } from '../../model/types.ts';
import { getDeliveries, getTerm } from './clusterHistory.ts';

/* The servers' logs at an earlier point, reconstructed from the trace. */

const getLogEntries = (message: RaftMessage): readonly Entry[] =>
  message.kind === 'appendEntries' ? message.entries : [];

/** The term of a server's log entry at an index, and the trace entry that put it there. */
export function findLogEntry(
  address: Address,
  index: LogIndex,
  run: RaftHistory,
  beforeId: number,
): { readonly term: Term; readonly by: RaftTraceEntry } | undefined {
  const own = run.last(
    'entryAppended',
    (event) => event.address === address && event.data.index === index && event.id < beforeId,
  );
  const copy = getDeliveries(
    run,
    beforeId - 1,
    (message, event) => event.address === address && getLogEntries(message).some((entry) => entry.index === index),
  ).findLast((event) => isConfirmed(event, run));
  if (copy === undefined || (own !== undefined && own.id > copy.id))
    return own === undefined ? undefined : { term: getTerm(own), by: own };
  const entries = getLogEntries(copy.data.message);
  return { term: entries.find((entry) => entry.index === index)!.term, by: copy };
}

/** Whether a server confirmed the entries, at once or after its disk write. */
function isConfirmed(append: RaftTraceEntry, run: RaftHistory): boolean {
  const reply = run.first('messageSent', (entry) => {
    const { message } = entry.data;
    if (message.kind !== 'appendEntriesReply' || entry.address !== append.address) return false;
    return entry.causeId === append.id || run.get(entry.causeId)?.causeId === append.id;
  });
  return reply?.data.message.kind === 'appendEntriesReply' && reply.data.message.success;
}

/** All servers that ever had this log entry. */
export function getHolders(index: LogIndex, term: Term, run: RaftHistory): readonly Address[] {
  const written = run.all('entryAppended', (event) => event.data.index === index && getTerm(event) === term);
  const copied = getDeliveries(run, Number.POSITIVE_INFINITY, (message) =>
    getLogEntries(message).some((entry) => entry.index === index && entry.term === term),
  ).filter((event) => isConfirmed(event, run));
  return [...new Set([...written, ...copied].map(({ address }) => address))];
}

/** The first commit of a log entry. */
export const findCommit = (
  index: LogIndex,
  term: Term,
  run: RaftHistory,
  beforeId: number,
): RaftTraceEntry | undefined =>
  run.first(
    'committed',
    ({ id, address, data }) =>
      id < beforeId && data.from <= index && data.to >= index && findLogEntry(address, index, run, id)?.term === term,
  );
