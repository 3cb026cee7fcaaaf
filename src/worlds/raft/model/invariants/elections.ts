import { type Log, matches } from '../protocol/index.ts';
import {
  committedAt,
  formatServerName,
  formatServerNameCapitalized,
  type Observation,
  type RaftInvariantHistory,
  recordViolation,
  withField,
} from './history.ts';

/** Checks a newly elected leader: no other server has led this term (I1), and it has every committed entry (I7). */
export function checkElected(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { self, server, entry } = observation;
  const { currentTerm, log } = server.disk;
  let history = before;
  const other = history.elected.get(currentTerm);
  if (other === undefined) history = withField(history, 'elected', history.elected.set(currentTerm, self));
  else if (other !== self) {
    const because = `${formatServerNameCapitalized(self)} was elected in term ${currentTerm}, and so was ${formatServerName(other)}.`;
    history = recordViolation(history, 'electionSafety', entry, because);
  }
  if (before.termsInLogs.has(currentTerm)) {
    const because = `${formatServerNameCapitalized(self)} was elected in term ${currentTerm}, but a log already has an entry of that term.`;
    history = recordViolation(history, 'candidateTermIsNew', entry, because);
  }
  return checkHasCommitted(history, observation, log, currentTerm, self);
}

/**
 * Leader Completeness (paper §5.4, Figure 3): every entry that was committed in a term before the leader's is in its log.
 * By Log Matching it is enough to look at the last such entry.
 */
export function checkHasCommitted(
  history: RaftInvariantHistory,
  observation: Observation,
  log: Log,
  leaderTerm: number,
  leader: string,
): RaftInvariantHistory {
  let index = history.committed.endIndex;
  while (index > 0 && committedAt(history, index)!.commitTerm >= leaderTerm) index--;
  if (index === 0 || index <= log.snapshotIndex) return history;
  const { entry } = committedAt(history, index)!;
  if (matches(log, index, entry.term)) return history;
  const because = `${formatServerNameCapitalized(leader)} leads term ${leaderTerm}, but lacks entry ${index} of term ${entry.term}, which was committed.`;
  return recordViolation(history, 'leaderCompleteness', observation.entry, because);
}
