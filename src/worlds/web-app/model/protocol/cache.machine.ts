import { setup } from 'xstate';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import {
  type BaseEvent,
  type ConfigOf,
  type EventOf,
  type ResultOf,
  typedMachine,
} from '#engine/simulation/machines/typedMachine.ts';
import type { Params } from '../parameters.ts';
import { type CacheFact, toAttemptFields } from './facts.ts';
import type { AnswerMessage, CallMessage, FillMessage, RestartCacheCommand } from './messages.ts';

export type CacheData = {
  /** By photo, when its key expires. */
  readonly expiries: readonly Micros[];
};

export type CacheSpec = {
  data: CacheData;
  params: Params;
  receives: CallMessage | FillMessage;
  sends: AnswerMessage;
  facts: CacheFact;
  commands: RestartCacheCommand;
  timers: never;
  disk: never;
};

type Result = ResultOf<CacheSpec>;

/** A run begins on a normal day, so its cache is warm. After a restart, it's empty. */
function boot(_: CacheData, { env }: BaseEvent<CacheSpec>): Result {
  const { photos, cacheTtlMs } = env.parameters;
  const getExpiry = (photo: number) =>
    env.elapsedMicros === 0 ? msToMicros(cacheTtlMs * env.fate(`warm:${photo}`)) : 0;
  return { data: { expiries: Array.from({ length: photos }, (_, photo) => getExpiry(photo)) } };
}

function read({ expiries }: CacheData, { from, message, env }: EventOf<CacheSpec, 'call'>): Result {
  const { thread, request } = message;
  const isHit = expiries[request.photo]! > env.elapsedMicros;
  return {
    effects: [
      { kind: 'note', fact: { kind: 'cacheRead', ...toAttemptFields(request), isHit } },
      { kind: 'send', to: from, message: { kind: 'answer', thread, request, status: isHit ? 'ok' : 'miss' } },
    ],
  };
}

function fill({ expiries }: CacheData, { message, env }: EventOf<CacheSpec, 'fill'>): Result {
  const ttlMicros = msToMicros(env.parameters.cacheTtlMs * (0.75 + 0.5 * env.random('ttl')));
  return { data: { expiries: expiries.with(message.photo, env.elapsedMicros + ttlMicros) } };
}

const { types, action, on } = typedMachine<CacheSpec>();

const cacheSetup = setup({
  types,
  actions: {
    boot: action(boot),
    read: on('call').action(read),
    fill: on('fill').action(fill),
    restart: on('command.restartCache').action(
      (_, { command }): Result => ({ effects: [{ kind: 'crash', restartAfterMicros: msToMicros(command.forMs) }] }),
    ),
  },
});

const config: ConfigOf<typeof cacheSetup> = {
  id: 'cache',
  context: { expiries: [], outbox: [] },
  initial: 'off',
  states: {
    off: { on: { boot: { target: 'serving', actions: 'boot', description: 'starts up' } } },
    serving: {
      description: 'Answers page views from memory. Only an answer from the database fills a key.',
      on: { call: { actions: 'read' }, fill: { actions: 'fill' }, 'command.restartCache': { actions: 'restart' } },
    },
  },
};

export const cache = machineProcess<CacheData>({ machine: cacheSetup.createMachine(config) });
