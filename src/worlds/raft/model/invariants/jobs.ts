import type { Entry } from '../protocol/index.ts';
import type { RaftTraceEntry } from '../types.ts';
import {
  committedAt,
  formatServerName,
  formatServerNameCapitalized,
  type Observation,
  type RaftInvariantHistory,
  recordViolation,
  withField,
} from './history.ts';

/** A job whose submission is acknowledged to a client must be committed. */
export function checkReturned(
  before: RaftInvariantHistory,
  entry: RaftTraceEntry<'operationReturned'>,
): RaftInvariantHistory {
  const { result } = entry.data;
  if (entry.data.status !== 'ok' || result === undefined || !('isDuplicate' in result)) return before;
  const { position } = result;
  const committed = committedAt(before, position)?.entry;
  if (committed?.kind === 'command' && committed.command.operation.op === 'submit') {
    const { jobId } = committed.command.operation;
    return withField(before, 'confirmedJobs', before.confirmedJobs.set(position, jobId));
  }
  const because = `${formatServerNameCapitalized(entry.address)} was told that its job is in the queue (entry ${position}), but the entry is not committed.`;
  return recordViolation(before, 'noAcknowledgedJobLost', entry, because);
}

/**
 * Called when a server applies a conflicting entry at `index`. Reports a violation if an acknowledged job was there.
 */
export function checkJobLost(before: RaftInvariantHistory, entry: RaftTraceEntry, index: number): RaftInvariantHistory {
  const jobId = before.confirmedJobs.get(index);
  if (jobId === undefined) return before;
  const because = `A client was told that job ${jobId} is in the queue (entry ${index}), but now there is another entry at that place.`;
  return recordViolation(before, 'noAcknowledgedJobLost', entry, because);
}

/** A job that has just been completed must not have been completed before. All servers complete the same jobs in the same order. */
export function checkDone(before: RaftInvariantHistory, observation: Observation): RaftInvariantHistory {
  const { done } = observation.server.machine.queue;
  if (done.endIndex <= before.doneSeen) return before;
  let history: RaftInvariantHistory = withField(before, 'doneSeen', done.endIndex);
  for (const job of done.slice(before.doneSeen)) {
    const first = history.doneJobs.get(job.jobId);
    if (first === undefined) {
      history = withField(history, 'doneJobs', history.doneJobs.set(job.jobId, job.position));
      continue;
    }
    const because =
      first === job.position
        ? `Job ${job.jobId} was done twice.`
        : `Job ${job.jobId} was done twice, because it was in the queue twice (entries ${first} and ${job.position}).`;
    history = recordViolation(history, 'eachJobTakesEffectOnce', observation.entry, because);
  }
  return history;
}

/**
 * Sessions deduplicate retries (dissertation §6.3), so with exactly-once delivery each request in the log has a
 * session. A request that appears twice without one is executed twice.
 */
export function checkSessionless(
  before: RaftInvariantHistory,
  observation: Observation,
  logEntry: Entry,
): RaftInvariantHistory {
  if (logEntry.kind !== 'command' || observation.view.parameters.delivery !== 'exactlyOnce') return before;
  const { client, number, session, operation } = logEntry.command;
  if (session !== undefined || operation.op === 'register') return before;
  const key = `${client}/${number}`;
  const first = before.bareOperations.get(key);
  if (first === undefined) return withField(before, 'bareOperations', before.bareOperations.set(key, logEntry.index));
  const because = `A request of ${formatServerName(client)} was applied twice: as entry ${first} and as entry ${logEntry.index}.`;
  return recordViolation(before, 'exactlyOnceInSession', observation.entry, because);
}
