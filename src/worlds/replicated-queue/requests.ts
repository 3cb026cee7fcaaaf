import type { Operation } from './protocol/index.ts';
import type { RaftStory, RaftTraceEntry, RequestTraceEntry } from './types.ts';
import { inWords } from './words.ts';

/** What a request is about, in short: "x = 1", "job 3". */
export const asked = (operation: Operation): string => {
  if (operation.op === 'write' || operation.op === 'compareAndSet') return `${operation.key} = ${operation.value}`;
  return operation.op === 'submit' ? `job ${operation.jobId}` : inWords(operation);
};

export const invocationOf = (
  entry: RequestTraceEntry,
  story: RaftStory,
): RaftTraceEntry<'operationInvoked'> | undefined =>
  story.last('operationInvoked', ({ address, data }) => address === entry.address && data.number === entry.data.number);
export const operationOf = (entry: RequestTraceEntry, story: RaftStory): Operation | undefined =>
  invocationOf(entry, story)?.data.operation;

export const getKey = (operation: Operation | undefined): string | undefined =>
  operation !== undefined && 'key' in operation ? operation.key : undefined;

export const getWrittenValue = (operation: Operation | undefined): number | undefined =>
  operation !== undefined && 'value' in operation ? operation.value : undefined;

/** Null if the key has no value; undefined if the answer is not about a key. */
export const getReturnedValue = ({
  data: { result },
}: RaftTraceEntry<'operationReturned'>): number | null | undefined =>
  result !== undefined && 'value' in result ? result.value : undefined;

/** The value that a finished write had set before this read was asked for, if the read does not show it. */
export function newerThan(entry: RaftTraceEntry<'operationReturned'>, story: RaftStory): number | undefined {
  const key = getKey(operationOf(entry, story));
  const value = getReturnedValue(entry);
  const began = (one: RequestTraceEntry) => invocationOf(one, story)?.id ?? 0;
  const writes = story.all('operationReturned', (one) => {
    const operation = operationOf(one, story);
    return one.data.status === 'ok' && operation?.op === 'write' && operation.key === key;
  });
  const newest = writes.findLast(({ id }) => id < began(entry));
  const read = writes.find((one) => getWrittenValue(operationOf(one, story)) === value);
  if (newest === undefined || newest === read) return undefined;
  // Writes at the same time may stand in either order: only what was over before the newer one began is older for certain.
  const isOlder = read === undefined ? value === undefined || value === null : read.id < began(newest);
  return isOlder ? getWrittenValue(operationOf(newest, story)) : undefined;
}
