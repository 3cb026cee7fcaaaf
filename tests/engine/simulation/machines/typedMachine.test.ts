import { describe, expect, expectTypeOf, it } from 'vitest';
import { setup } from 'xstate';
import type { Env } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { type ConfigOf, type EffectOf, type EventOf, typedMachine } from '#engine/simulation/machines/typedMachine.ts';
import { choice, count, group, numbers, off, type ParamsOf } from '#engine/simulation/scenarios/parameterBuilder.ts';
import { compareWithXState } from '../../../support/compareWithXState.ts';

const definitions = [
  ...group('A', { limit: count('', '', 1), mode: choice('', '', { fast: ['', ''], safe: ['', ''] }) }),
  ...group('B', {
    verbose: off('', ''),
    ids: numbers('', '', { min: 1, max: 9, noun: 'job', verb: 'Poison', most: 3 }),
  }),
];

type Counter = {
  data: { readonly total: number };
  params: ParamsOf<typeof definitions>;
  receives: { kind: 'add'; amount: number } | { kind: 'read' };
  sends: { kind: 'total'; total: number };
  facts: { kind: 'wasReset' };
  commands: { do: 'reset'; to: number };
  timers: 'expire';
  disk: number;
};

const { types, on } = typedMachine<Counter>();

const counter = setup({
  types,
  guards: { isSmall: on('add').guard((_, { message, env }) => message.amount <= env.parameters.limit) },
  actions: {
    restore: on('boot').action((_, { disk }) => ({ data: { total: disk ?? 0 } })),
    add: on('add').action(({ total }, { message }) => ({ data: { total: total + message.amount } })),
    reset: on('command.reset').action((_, { command }) => ({ data: { total: command.to } })),
    expire: on('timer.expire').action((_, { name }) => ({ data: { total: name.length } })),
  },
});

type Open = NonNullable<ConfigOf<typeof counter>['states']>[string];

const processWith = (open: Open) =>
  machineProcess({
    machine: counter.createMachine({
      context: { total: 0, outbox: [] },
      initial: 'off',
      states: { off: { on: { boot: { target: 'open', actions: 'restore' } } }, open },
    }),
  });

describe('a typed machine', () => {
  it('receives the events that its types describe, in both interpreters', () => {
    const own = processWith({
      on: {
        add: { guard: 'isSmall', actions: 'add' },
        'command.reset': { actions: 'reset' },
        'timer.expire': { actions: 'expire' },
      },
    });
    const process = compareWithXState(own, own.machine);
    const env: Env = {
      ...{ address: 'counter', nowMicros: 0, elapsedMicros: 0 },
      ...{ parameters: { limit: 2 }, initialParameters: { limit: 2 }, random: () => 0, fate: () => 0 },
    };
    const { state } = process.boot(5, env);
    const after = (event: Parameters<typeof process.handle>[1]) =>
      process.inspect(process.handle(state, event, env).state);
    expect(after({ type: 'message', from: 'a', message: { kind: 'add', amount: 2 } })).toEqual({ total: 7 });
    expect(after({ type: 'message', from: 'a', message: { kind: 'add', amount: 3 } })).toEqual({ total: 5 });
    expect(after({ type: 'commanded', command: { do: 'reset', to: 1 } })).toEqual({ total: 1 });
    expect(after({ type: 'timer', name: 'expire:12' })).toEqual({ total: 9 });
  });

  it.each<[string, Open]>([
    ['add on read', { on: { read: { actions: 'add' } } }],
    ['add on read', { on: { read: { guard: 'isSmall' } } }],
    ['add on always', { always: { guard: 'isSmall' } }],
    ['add on boot', { entry: 'add' }],
  ])('is rejected if it uses a handler for %s', (words, open) => {
    expect(() => processWith(open)).toThrow(`uses a handler for ${words}`);
  });

  // Checked by tsc.
  it('has exact types', () => {
    expectTypeOf<Counter['params']>().toEqualTypeOf<{
      readonly limit: number;
      readonly mode: 'fast' | 'safe';
      readonly verbose: boolean;
      readonly ids: readonly number[];
    }>();
    expectTypeOf<EventOf<Counter, 'add'>['message']>().toEqualTypeOf<{ kind: 'add'; amount: number }>();
    expectTypeOf<{ kind: 'note'; fact: { kind: 'wasReset' } }>().toExtend<EffectOf<Counter>>();
    expectTypeOf<{ kind: 'note'; fact: { kind: 'wasRest' } }>().not.toExtend<EffectOf<Counter>>();
    // @ts-expect-error: a misspelled event beside a correct one
    processWith({ on: { add: { actions: 'add' }, reed: {} } });
    // @ts-expect-error: only one of the two messages has an amount
    on('add', 'read').guard((_, { message }) => message.amount > 0);
  });
});
