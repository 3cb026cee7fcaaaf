import { setup } from 'xstate';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, type EventOf, type ResultOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import type { Params } from '../parameters.ts';
import { type PaymentsFact, toAttemptFields } from './facts.ts';
import { type AnswerMessage, type CallMessage, isAbandoned, type Request } from './messages.ts';
import { varyMicros } from './timing.ts';

export type PaymentsData = {
  readonly received: number;
  /** The unanswered calls, numbered in the order of their arrival. */
  readonly calls: PersistentMap<number, { readonly from: Address; readonly thread: number; readonly request: Request }>;
};

export type PaymentsSpec = {
  data: PaymentsData;
  params: Params;
  receives: CallMessage;
  sends: AnswerMessage;
  facts: PaymentsFact;
  commands: never;
  timers: 'payment';
  disk: never;
};

type Result = ResultOf<PaymentsSpec>;

function startPayment(payments: PaymentsData, { from, message, env }: EventOf<PaymentsSpec, 'call'>): Result {
  const { thread, request } = message;
  const received = payments.received + 1;
  const afterMicros = varyMicros(env.parameters.paymentMs, env.fate(`payment:${request.id}`));
  return {
    data: { received, calls: payments.calls.set(received, { from, thread, request }) },
    effects: [{ kind: 'startTimer', name: `payment:${received}`, afterMicros, work: true }],
  };
}

function finishPayment({ calls }: PaymentsData, { name, env }: EventOf<PaymentsSpec, 'timer.payment'>): Result {
  const number = parseTimerId(name);
  const { from, thread, request } = calls.get(number)!;
  const isWasted = isAbandoned(request, env.elapsedMicros);
  return {
    data: { calls: calls.delete(number) },
    effects: [
      { kind: 'note', fact: { kind: 'paymentFinished', ...toAttemptFields(request), isWasted } },
      { kind: 'send', to: from, message: { kind: 'answer', thread, request, status: 'ok' } },
    ],
  };
}

const { types, on } = typedMachine<PaymentsSpec>();

const paymentsSetup = setup({
  types,
  actions: { startPayment: on('call').action(startPayment), finishPayment: on('timer.payment').action(finishPayment) },
});

const config: ConfigOf<typeof paymentsSetup> = {
  id: 'payments',
  context: { received: 0, calls: emptyMap(), outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'serving', description: 'starts up' } } },
    serving: {
      description: 'Handles any number of payments at the same time.',
      on: { call: { actions: 'startPayment' }, 'timer.payment': { actions: 'finishPayment' } },
    },
  },
};

/** Another company's service. It never runs out of capacity, but it can hang. */
export const payments = machineProcess<PaymentsData>({
  machine: paymentsSetup.createMachine(config),
  inspect: ({ received, calls }) => ({ received, unanswered: calls.size }),
  keyFacts: ({ received, calls }) => ({ 'Calls received': received, 'Unanswered calls': calls.size }),
});
