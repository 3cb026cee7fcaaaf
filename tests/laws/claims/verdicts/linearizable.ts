import type { Operation } from '#worlds/raft/model/protocol/index.ts';
import type { HistoryEvent } from '../../../engine/simulation/invariants/linearizability/histories.ts';
import { isLinearizableByWingGong } from '../../../engine/simulation/invariants/linearizability/wingGong.ts';
import type { InvariantOracle } from './oracle.ts';

type RegisterRequest = Operation & { readonly key: string; readonly value: number; readonly expected?: number | null };
type RegisterResponse = { readonly value: number | null; readonly isSet?: boolean };
type Model = Parameters<typeof isLinearizableByWingGong<number | null, RegisterRequest, RegisterResponse>>[0];

/** The sequential model: a single register. A symbol stands for a missing response. */
const register = {
  initial: null,
  step(state: number | null, { op, value, expected }: RegisterRequest, answer: RegisterResponse | symbol) {
    const response = typeof answer === 'symbol' ? undefined : answer;
    if (op === 'read') return { ok: response === undefined || response.value === state, state };
    if (op === 'write') return { ok: true, state: value };
    const isSet = state === expected;
    return { ok: response === undefined || response.isSet === isSet, state: isSet ? value : state };
  },
  stateKey: String,
} as unknown as Model;

/** The search is exponential, so it only runs while few requests are unanswered. */
const MAX_UNANSWERED = 8;

/** Violated if no order of the requests explains all responses. Rechecks a key's whole history after each response. */
export function linearizable(): InvariantOracle {
  const histories = new Map<string, HistoryEvent<RegisterRequest, RegisterResponse>[]>();
  const open = new Map<string, { readonly id: string; readonly key: string }>();
  return (_, newEntries) => {
    const found = newEntries.map(({ kind, address, atMicros, id, data }) => {
      const request = `${address} ${data.number}`;
      const operation = data.operation as RegisterRequest | undefined;
      if (kind === 'operationInvoked' && ['read', 'write', 'compareAndSet'].includes(operation!.op)) {
        const history = histories.get(operation!.key) ?? [];
        histories.set(operation!.key, history);
        open.set(request, { id: String(id), key: operation!.key });
        history.push({ kind: 'invoked', id: String(id), client: address, input: operation!, atMicros });
      }
      const answered = open.get(request);
      if (kind !== 'operationReturned' || data.status !== 'ok' || answered === undefined) return false;
      const history = histories.get(answered.key)!;
      history.push({ kind: 'returned', id: answered.id, output: data.result as RegisterResponse, atMicros });
      const unanswered = history.filter(({ kind: what }) => what === 'invoked').length * 2 - history.length;
      return unanswered > MAX_UNANSWERED ? undefined : !isLinearizableByWingGong(register, history);
    });
    return found.includes(true) || (found.includes(undefined) ? undefined : false);
  };
}
