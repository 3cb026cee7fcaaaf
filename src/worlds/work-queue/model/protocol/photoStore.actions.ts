import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { PhotoStoreReply } from './messages.ts';
import { type Call, NEW_PHOTO_STORE, type PhotoStoreData, type PhotoStoreSpec } from './photoStore.ts';
import { getTimerId } from './timers.ts';
import { applyLimit, getStoreLimit, getTokenWaitMicros, takeToken } from './tokenBucket.ts';

type CallEvent = EventOf<PhotoStoreSpec, 'call'>;
type Effect = EffectOf<PhotoStoreSpec>;
type Result = ResultOf<PhotoStoreSpec>;

export function boot(): Result {
  return { data: NEW_PHOTO_STORE };
}

export function shutDown(): Result {
  return { effects: [{ kind: 'leave' }] };
}

// ————— calls —————

function createCall(store: PhotoStoreData, { from, message }: CallEvent): Call {
  return { id: store.calls + 1, from, about: message.key, itemId: message.itemId };
}

function noteArrival({ itemId, from }: Call, serves: boolean, isOverRate = false): Effect {
  return { kind: 'note', fact: { kind: 'callArrived', itemId, from, serves, ...(isOverRate && { isOverRate }) } };
}

export function exceedsRateLimit({ bucket }: PhotoStoreData, { env }: CallEvent): boolean {
  const limit = getStoreLimit(env.parameters);
  return limit !== undefined && getTokenWaitMicros(bucket, limit, env.elapsedMicros) > 0;
}

export function startServing(store: PhotoStoreData, event: CallEvent): Result {
  const call = createCall(store, event);
  const afterMicros = msToMicros(event.env.parameters.dependencyMs);
  const limit = getStoreLimit(event.env.parameters);
  return {
    data: {
      calls: call.id,
      serving: [...store.serving, call],
      ...(limit && { bucket: takeToken(store.bucket, limit, event.env.elapsedMicros) }),
    },
    effects: [noteArrival(call, true), { kind: 'startTimer', name: `serve:${call.id}`, afterMicros, work: true }],
  };
}

/** A refusal takes time too, but no token. */
export function startRefusing(store: PhotoStoreData, event: CallEvent, isOverRate = false): Result {
  const call = createCall(store, event);
  const afterMicros = msToMicros(event.env.parameters.dependencyRefuseMs);
  const limit = getStoreLimit(event.env.parameters);
  return {
    data: {
      calls: call.id,
      refusing: [...store.refusing, call],
      ...(limit && { bucket: applyLimit(store.bucket, limit, event.env.elapsedMicros) }),
    },
    effects: [noteArrival(call, false, isOverRate), { kind: 'startTimer', name: `refuse:${call.id}`, afterMicros }],
  };
}

function reply(kind: PhotoStoreReply['kind'], { from, about, itemId }: Call): Effect {
  return { kind: 'send', to: from, message: { kind, key: about, about, itemId } };
}

function refusalEffects(call: Call): readonly Effect[] {
  return [
    { kind: 'note', fact: { kind: 'callRefused', itemId: call.itemId, from: call.from } },
    reply('callRefused', call),
  ];
}

export function completeCall(store: PhotoStoreData, { name }: EventOf<PhotoStoreSpec, 'timer.serve'>): Result {
  const callId = getTimerId(name);
  const call = store.serving.find(({ id }) => id === callId);
  if (call === undefined) return {};
  return { data: { serving: store.serving.filter((other) => other !== call) }, effects: [reply('callDone', call)] };
}

export function refuseCall(store: PhotoStoreData, { name }: EventOf<PhotoStoreSpec, 'timer.refuse'>): Result {
  const callId = getTimerId(name);
  const call = store.refusing.find(({ id }) => id === callId);
  if (call === undefined) return {};
  return {
    data: { refusing: store.refusing.filter((other) => other !== call), refused: store.refused + 1 },
    effects: refusalEffects(call),
  };
}

// ————— outages —————

/** Calls in progress fail at once. */
export function beginOutage({ serving, refused }: PhotoStoreData): Result {
  const effects: Effect[] = [{ kind: 'note', fact: { kind: 'outageBegan' } }];
  for (const call of serving) effects.push({ kind: 'cancelTimer', name: `serve:${call.id}` }, ...refusalEffects(call));
  return { data: { serving: [], refused: refused + serving.length }, effects };
}

export function endOutage(): Result {
  return { effects: [{ kind: 'note', fact: { kind: 'outageEnded' } }] };
}
