import { setup } from 'xstate';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { MICROS_PER_SECOND, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import {
  type BaseEvent,
  type ConfigOf,
  type EffectOf,
  type EventOf,
  type ResultOf,
  typedMachine,
} from '#engine/simulation/machines/typedMachine.ts';
import { decideRetry } from '../../../common/model/retries.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import type { Params } from '../parameters.ts';
import { toAttemptFields, type UsersFact } from './facts.ts';
import { BALANCER, type Request, type RequestMessage, type ResponseMessage, type Route } from './messages.ts';

/** A request whose user is still waiting. During a backoff, `request` is the attempt that failed. */
type Pending = { readonly request: Request; readonly sinceMicros: Micros; readonly isBackingOff?: true };

/** All users together, as one process. */
export type UsersData = {
  readonly made: number;
  readonly pending: PersistentMap<number, Pending>;
  /** The tokens left in the retry budget. */
  readonly retryTokens: number;
};

export type UsersSpec = {
  data: UsersData;
  params: Params;
  receives: ResponseMessage;
  sends: RequestMessage;
  facts: UsersFact;
  commands: never;
  timers: 'arrival' | 'timeout' | 'backoff';
  disk: Pick<UsersData, 'made'>;
};

type Env = BaseEvent<UsersSpec>['env'];
type Effect = EffectOf<UsersSpec>;
type Result = ResultOf<UsersSpec>;

/** The retry budget is a token bucket of this size. It starts full. */
const MAX_RETRY_TOKENS = 3;

const NEW_USERS: UsersData = { made: 0, pending: emptyMap(), retryTokens: MAX_RETRY_TOKENS };

/** The gap is between 0.3 and 1.7 times its mean. */
function scheduleArrival(made: number, env: Env): Effect {
  const rate = env.parameters.arrivalRatePerSecond;
  if (rate === 0) return { kind: 'cancelTimer', name: 'arrival' };
  const afterMicros = Math.round((MICROS_PER_SECOND / rate) * (0.3 + 1.4 * env.fate(`gap:${made + 1}`)));
  return { kind: 'startTimer', name: 'arrival', afterMicros };
}

function drawRoute(id: number, env: Env): Route {
  const { buyProbability, uploadProbability } = env.parameters;
  const draw = 1 - env.fate(`route:${id}`);
  if (draw <= buyProbability) return 'buy';
  return draw <= buyProbability + uploadProbability ? 'upload' : 'view';
}

const getDeadline = (env: Env): Micros => env.elapsedMicros + msToMicros(env.parameters.clientTimeoutMs);

const sendAttempt = (request: Request, env: Env): Effect[] => [
  {
    kind: 'note',
    fact: { kind: request.attempt === 1 ? 'itemCreated' : 'requestRetried', ...toAttemptFields(request) },
  },
  { kind: 'send', to: BALANCER, message: { kind: 'request', request } },
  { kind: 'startTimer', name: `timeout:${request.id}`, afterMicros: request.deadlineMicros - env.elapsedMicros },
];

function boot(_: UsersData, { env, disk }: EventOf<UsersSpec, 'boot'>): Result {
  const data = { ...NEW_USERS, ...disk };
  return { data, effects: [scheduleArrival(data.made, env)] };
}

/** Each new request adds to the retry budget. */
function createRequest(users: UsersData, { env }: BaseEvent<UsersSpec>): Result {
  const id = users.made + 1;
  const photo = Math.floor(env.fate(`photo:${id}`) * env.parameters.photos);
  const request = { id, attempt: 1, route: drawRoute(id, env), photo, deadlineMicros: getDeadline(env) };
  return {
    data: {
      made: id,
      pending: users.pending.set(id, { request, sinceMicros: env.elapsedMicros }),
      retryTokens: Math.min(MAX_RETRY_TOKENS, users.retryTokens + env.parameters.retryBudget),
    },
    effects: [...sendAttempt(request, env), scheduleArrival(id, env)],
  };
}

const end = (users: UsersData, fact: UsersFact): Result => ({
  data: { pending: users.pending.delete(fact.itemId) },
  effects: [
    { kind: 'cancelTimer', name: `timeout:${fact.itemId}` },
    { kind: 'note', fact },
  ],
});

function retry(users: UsersData, { request: last, sinceMicros }: Pending, env: Env) {
  const request = { ...last, attempt: last.attempt + 1, deadlineMicros: getDeadline(env) };
  return {
    data: { pending: users.pending.set(request.id, { request, sinceMicros }) },
    effects: sendAttempt(request, env),
  };
}

function failAttempt(users: UsersData, pending: Pending, reason: 'error' | 'timeout', env: Env): Result {
  const fields = toAttemptFields(pending.request);
  const { itemId, attempt } = fields;
  const decision = decideRetry(itemId, attempt, users.retryTokens, env);
  if (decision.do === 'giveUp') {
    const kind = reason === 'error' ? 'requestFailed' : 'requestAbandoned';
    return end(users, { kind, ...fields, isOverBudget: decision.isOverBudget });
  }
  const { afterMicros } = decision;
  const retryTokens = users.retryTokens - Number(env.parameters.retryBudget > 0);
  const note: Effect = { kind: 'note', fact: { kind: 'attemptFailed', ...fields, reason, afterMicros } };
  if (afterMicros === 0) {
    const { data, effects } = retry(users, pending, env);
    return { data: { pending: data.pending, retryTokens }, effects: [note, ...effects] };
  }
  return {
    data: { pending: users.pending.set(itemId, { ...pending, isBackingOff: true }), retryTokens },
    effects: [
      note,
      { kind: 'cancelTimer', name: `timeout:${itemId}` },
      { kind: 'startTimer', name: `backoff:${itemId}`, afterMicros },
    ],
  };
}

function handleResponse(users: UsersData, { message, env }: EventOf<UsersSpec, 'response'>): Result {
  const { request, status } = message;
  const pending = users.pending.get(request.id);
  // Nobody listens for the response to an attempt that has timed out.
  if (pending?.request.attempt !== request.attempt || pending.isBackingOff) return {};
  if (status === 'error') return failAttempt(users, pending, status, env);
  const fields = toAttemptFields(request);
  if (status === 'rejected') return end(users, { kind: 'requestRejected', ...fields });
  return end(users, { kind: 'requestAnswered', ...fields, tookMicros: env.elapsedMicros - pending.sinceMicros });
}

const { types, action, on } = typedMachine<UsersSpec>();

const getPending = (users: UsersData, timerName: string): Pending => users.pending.get(parseTimerId(timerName))!;

const usersSetup = setup({
  types,
  actions: {
    boot: on('boot').action(boot),
    scheduleArrival: action(({ made }, { env }): Result => ({ effects: [scheduleArrival(made, env)] })),
    createRequest: action(createRequest),
    handleResponse: on('response').action(handleResponse),
    handleTimeout: on('timer.timeout').action((users, { name, env }) =>
      failAttempt(users, getPending(users, name), 'timeout', env),
    ),
    retry: on('timer.backoff').action((users, { name, env }) => retry(users, getPending(users, name), env)),
  },
});

const config: ConfigOf<typeof usersSetup> = {
  id: 'users',
  context: { ...NEW_USERS, outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'sending', actions: 'boot', description: 'starts up' } } },
    sending: {
      description: 'Browse, upload and buy, and try again if a request fails.',
      on: {
        'timer.arrival': { actions: 'createRequest' },
        'timer.timeout': { actions: 'handleTimeout' },
        'timer.backoff': { actions: 'retry' },
        response: { actions: 'handleResponse' },
        parameterChanged: { actions: 'scheduleArrival' },
      },
    },
  },
};

/** The users send requests at a set rate, however the earlier ones fare. */
export const users = machineProcess<UsersData>({
  machine: usersSetup.createMachine(config),
  getIdCounters: ({ made }): UsersSpec['disk'] => ({ made }),
  inspect: ({ made, pending, retryTokens }) => ({ made, pending: pending.size, retryTokens }),
  keyFacts: ({ made, pending }) => ({ Requests: made, 'Still waiting': pending.size }),
});
