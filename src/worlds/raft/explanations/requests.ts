import type { Operation } from '../model/protocol/index.ts';
import { EMPTY_REGISTER_HISTORY, type RegisterHistory, updateRegisterHistory } from '../model/registerHistory.ts';
import type { RaftEvents, RaftTraceEntry, RequestTraceEntry } from '../model/types.ts';
import { formatOperation } from './wording.ts';

/** A short description of an operation: "x = 1", "job 3". */
export const summarizeOperation = (operation: Operation): string => {
  if (operation.op === 'write' || operation.op === 'compareAndSet') return `${operation.key} = ${operation.value}`;
  return operation.op === 'submit' ? `job ${operation.jobId}` : formatOperation(operation);
};

export const findInvocation = (
  entry: RequestTraceEntry,
  events: RaftEvents,
): RaftTraceEntry<'operationInvoked'> | undefined =>
  events.last(
    'operationInvoked',
    ({ address, data }) => address === entry.address && data.number === entry.data.number,
  );
export const findOperation = (entry: RequestTraceEntry, events: RaftEvents): Operation | undefined =>
  findInvocation(entry, events)?.data.operation;

export const getKey = (operation: Operation | undefined): string | undefined =>
  operation !== undefined && 'key' in operation ? operation.key : undefined;

export const getWrittenValue = (operation: Operation | undefined): number | undefined =>
  operation !== undefined && 'value' in operation ? operation.value : undefined;

/** Null if the key has no value; undefined if the result is not about a key. */
export const getReturnedValue = ({
  data: { result },
}: RaftTraceEntry<'operationReturned'>): number | null | undefined =>
  result !== undefined && 'value' in result ? result.value : undefined;

/** Captions ask about every read, so each answer continues from the previous one. */
const registerHistories = new WeakMap<RequestTraceEntry, RegisterHistory>();

function getRegisterHistory(entry: RequestTraceEntry, events: RaftEvents): RegisterHistory {
  const cached = events.last('operationReturned', (other) => other.id <= entry.id && registerHistories.has(other));
  const isNew = ({ id }: RequestTraceEntry) => id > (cached?.id ?? 0) && id <= entry.id;
  const history = [...events.all('operationInvoked', isNew), ...events.all('operationReturned', isNew)]
    .sort((a, b) => a.id - b.id)
    .reduce(updateRegisterHistory, cached ? registerHistories.get(cached)! : EMPTY_REGISTER_HISTORY);
  registerHistories.set(entry, history);
  return history;
}

/** If this read is stale, returns the newer value that a completed write had set before the read was invoked. */
export function findMissedWrite(entry: RaftTraceEntry<'operationReturned'>, events: RaftEvents): number | undefined {
  if (getReturnedValue(entry) === undefined) return undefined;
  const { lastStaleRead } = getRegisterHistory(entry, events);
  return lastStaleRead?.entry.id === entry.id ? lastStaleRead.newer.value! : undefined;
}
