import type { Checker, Verdict, ViolationWindow } from '#engine/simulation/invariants/checker.ts';
import {
  abandon,
  complete,
  getHistoryVerdict,
  invoke,
  type KeyValueInput,
  type KeyValueOutput,
  keyValueModel,
  type OperationHistory,
  openOperations,
  startHistory,
} from '#engine/simulation/invariants/linearizability/index.ts';
import type { Operation, Result } from '../protocol/index.ts';
import { EMPTY_REGISTER_HISTORY, type RegisterHistory, updateRegisterHistory } from '../registerHistory.ts';
import type { RaftTraceEntry, ReplicatedQueue } from '../types.ts';

type Kind = 'operationInvoked' | 'operationReturned' | 'operationUnknown' | 'crashed' | 'left';

type KeyValueHistory = OperationHistory<string | null, KeyValueInput, KeyValueOutput>;

/** The reads, writes and compare-and-sets so far, with their results. */
export type LinearizableState = {
  /** The general search, which gives the fuller explanation. Undefined once it has become too expensive. */
  readonly search: KeyValueHistory | undefined;
  readonly registers: RegisterHistory;
  /** The operations that are open, or were abandoned. */
  readonly unanswered: number;
};

/** An unanswered write may take effect at any later time, so each one can double the search. */
const MAX_SEARCHED_UNANSWERED = 8;

/**
 * The clients' history of the key-value store is linearizable (Herlihy & Wing, 1990): every operation appears to take
 * effect at one instant between its invocation and its response. Checked incrementally, key by key.
 */
export const linearizable: Checker<LinearizableState, ReplicatedQueue, Kind> = {
  id: 'linearizable',
  title: 'Reads are linearizable',
  sentence:
    'No stale reads: every read and write seems to happen at one moment between its request and its answer, as if there were only one server.',
  entryKinds: ['operationInvoked', 'operationReturned', 'operationUnknown', 'crashed', 'left'],
  start: { search: startHistory(keyValueModel), registers: EMPTY_REGISTER_HISTORY, unanswered: 0 },
  step,
  verdict({ search, registers }) {
    const verdict = search && getHistoryVerdict(search);
    if (verdict === undefined || verdict.kind === 'unknown') return getRegisterVerdict(registers);
    if (verdict.kind === 'kept') return verdict;
    const { atMicros, entryId, because } = verdict;
    return { kind: 'broken', atMicros, entryId, because };
  },
  findWindow,
};

function findWindow({ search, registers }: LinearizableState): ViolationWindow | undefined {
  const label = 'not linearizable';
  const verdict = search && getHistoryVerdict(search);
  if (verdict?.kind === 'broken') {
    const { window, atMicros } = verdict;
    const entryIds = window.map(({ invokedEntryId }) => invokedEntryId);
    return { label, fromMicros: window[0]!.invokedAtMicros, toMicros: atMicros, entryIds };
  }
  if (registers.firstConflict === undefined) return undefined;
  const { entry, read, newer } = registers.firstConflict;
  const fromMicros = Math.min(newer.invokedMicros, read.invokedMicros);
  return { label, fromMicros, toMicros: entry.atMicros, entryIds: [newer.invokedId, read.invokedId] };
}

function getRegisterVerdict({ firstConflict, isExact }: RegisterHistory): Verdict {
  if (firstConflict === undefined)
    return isExact
      ? { kind: 'kept' }
      : { kind: 'unknown', because: 'The operations overlap in too many ways to decide.' };
  const { entry, read, newer } = firstConflict;
  const [oldValue, newValue] = [read, newer].map(({ value }) => value ?? 'empty');
  const because = `The answers show that ${read.key} was ${oldValue}, and later ${newValue}. But ${entry.address} then read that it was ${oldValue}.`;
  return { kind: 'broken', atMicros: entry.atMicros, entryId: entry.id, because };
}

function step(state: LinearizableState, entry: RaftTraceEntry<Kind>): LinearizableState {
  const isExit = entry.kind === 'crashed' || entry.kind === 'left';
  const registers = isExit ? state.registers : updateRegisterHistory(state.registers, entry);
  if (!isExit && registers === state.registers) return state;
  const isAnswer = entry.kind === 'operationReturned' && entry.data.status === 'ok';
  const unanswered = state.unanswered + Number(entry.kind === 'operationInvoked') - Number(isAnswer);
  return { registers, unanswered, search: needsSearch(state) ? updateSearch(state.search!, entry) : undefined };
}

function needsSearch({ search, registers, unanswered }: LinearizableState): boolean {
  if (search === undefined) return false;
  return unanswered <= MAX_SEARCHED_UNANSWERED || !registers.isExact || getHistoryVerdict(search).kind === 'broken';
}

function updateSearch(history: KeyValueHistory, entry: RaftTraceEntry<Kind>): KeyValueHistory {
  const { kind, address, atMicros, data } = entry;
  if (kind === 'crashed' || kind === 'left') {
    // A client that crashes or leaves never gets replies to its pending requests.
    const lost = openOperations(history).filter((operation) => operation.client === address);
    return lost.reduce((rest, operation) => abandon(rest, operation.id), history);
  }
  const id = `${address}/${data.number}`;
  if (kind === 'operationInvoked') {
    const input = toInput(data.operation);
    return input ? invoke(history, { id, client: address, input, atMicros, entryId: entry.id }) : history;
  }
  const open = history.open.get(id);
  if (open === undefined) return history;
  // A refusal should mean that nothing happened, but the checker doesn't trust the server, and allows both outcomes.
  if (kind === 'operationUnknown' || data.status !== 'ok') return abandon(history, id);
  return complete(history, id, toOutput(open.call.invocation.input, data.result!), atMicros, entry.id);
}

function toInput(operation: Operation): KeyValueInput | undefined {
  switch (operation.op) {
    case 'read':
      return { kind: 'read', key: operation.key };
    case 'write':
      return { kind: 'write', key: operation.key, value: String(operation.value) };
    case 'compareAndSet': {
      const { key, expected, value } = operation;
      return {
        kind: 'compareAndSet',
        key,
        expected: expected === null ? null : String(expected),
        value: String(value),
      };
    }
    default:
      return undefined;
  }
}

function toOutput(input: KeyValueInput, result: Result): KeyValueOutput {
  if ('isSet' in result && !result.isSet) return { kind: 'notEqual' };
  if (input.kind !== 'read' || !('value' in result)) return { kind: 'written' };
  return { kind: 'value', value: result.value === null ? null : String(result.value) };
}
