import type { Operation } from '../../../../src/worlds/replicated-queue/protocol/index.ts';
import type { HistoryEvent } from '../../../simulation/invariants/linearizability/histories.ts';
import { isLinearizableByWingGong } from '../../../simulation/invariants/linearizability/wingGong.ts';
import type { Look } from './reading.ts';

type Asked = Operation & { readonly key: string; readonly value: number; readonly expected?: number | null };
type Answer = { readonly value: number | null; readonly isSet?: boolean };
type Model = Parameters<typeof isLinearizableByWingGong<number | null, Asked, Answer>>[0];

/** One value that one server keeps. Who heard no answer has a symbol for it. */
const register = {
  initial: null,
  step(state: number | null, { op, value, expected }: Asked, answer: Answer | symbol) {
    const heard = typeof answer === 'symbol' ? undefined : answer;
    if (op === 'read') return { ok: heard === undefined || heard.value === state, state };
    if (op === 'write') return { ok: true, state: value };
    const isSet = state === expected;
    return { ok: heard === undefined || heard.isSet === isSet, state: isSet ? value : state };
  },
  stateKey: String,
} as unknown as Model;

/** The checker tries all orders, so it is asked only while few requests have no answer. */
const MOST_UNANSWERED = 8;

/** No order of the requests explains all answers: tried anew for all of a key's requests, whenever one is answered. */
export function linearizable(): Look {
  const histories = new Map<string, HistoryEvent<Asked, Answer>[]>();
  const open = new Map<string, { readonly id: string; readonly key: string }>();
  return (_, news) => {
    const found = news.map(({ kind, address, atMicros, id, data }) => {
      const request = `${address} ${data.number}`;
      const asked = data.operation as Asked | undefined;
      if (kind === 'operationInvoked' && ['read', 'write', 'compareAndSet'].includes(asked!.op)) {
        const history = histories.get(asked!.key) ?? [];
        histories.set(asked!.key, history);
        open.set(request, { id: String(id), key: asked!.key });
        history.push({ kind: 'invoked', id: String(id), client: address, input: asked!, atMicros });
      }
      const answered = open.get(request);
      if (kind !== 'operationReturned' || data.status !== 'ok' || answered === undefined) return false;
      const history = histories.get(answered.key)!;
      history.push({ kind: 'returned', id: answered.id, output: data.result as Answer, atMicros });
      const unanswered = history.filter(({ kind: what }) => what === 'invoked').length * 2 - history.length;
      return unanswered > MOST_UNANSWERED ? undefined : !isLinearizableByWingGong(register, history);
    });
    return found.includes(true) || (found.includes(undefined) ? undefined : false);
  };
}
