import { describe, expect, it } from 'vitest';
import { setup } from 'xstate';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { createStatechart, type Statechart } from '#engine/simulation/machines/statechart.ts';
import { typedMachine } from '#engine/simulation/machines/typedMachine.ts';

type Params = { hasLock: boolean; hasAlarm: boolean };

type DoorSpec = {
  data: object;
  params: Params;
  receives: { kind: 'push' } | { kind: 'pull' } | { kind: 'kick' } | { kind: 'knock' } | { kind: 'wait' };
  sends: never;
  facts: never;
  commands: never;
  timers: never;
  disk: never;
};

const { types, paramGuard } = typedMachine<DoorSpec>();

const door = setup({ types, guards: { hasLock: paramGuard(({ hasLock }) => hasLock) } }).createMachine({
  id: 'door',
  context: { outbox: [] },
  initial: 'off',
  on: { kick: { target: '.brokenOpen', description: 'is kicked', meta: { isRare: true } } },
  states: {
    off: { on: { boot: { target: 'closed', description: 'starts up' } } },
    closed: {
      on: {
        push: [
          { guard: 'hasLock', target: 'unlocking', description: 'is unlocked' },
          { target: 'open', description: 'is pushed' },
        ],
        pull: { target: 'open', description: 'is pulled', meta: { showIf: ({ hasLock }) => !hasLock } },
        knock: { target: 'closed', reenter: true, description: 'hears a knock' },
        wait: { target: 'closed', reenter: true },
      },
    },
    unlocking: { always: { target: 'open', description: 'swings open' } },
    open: {
      initial: 'quiet',
      on: { pull: { target: 'closed', description: 'is pulled' } },
      states: {
        quiet: { on: { wait: { target: 'ringing', description: 'stays open' } } },
        ringing: { meta: { label: 'alarm', showIf: ({ hasAlarm }) => hasAlarm } },
      },
    },
    brokenOpen: {},
  },
});

const PLAIN: Params = { hasLock: false, hasAlarm: false };
const listArrows = ({ arrows }: Statechart) => arrows.map(({ id, causes }) => `${id}: ${causes.join(', ')}`);

describe('a statechart', () => {
  it('has one arrow for each pair of states, and only the described self-transitions', () => {
    expect(listArrows(createStatechart(door, PLAIN))).toEqual([
      'off>closed: starts up',
      'closed>open.quiet: is pushed, is pulled',
      'closed>closed: hears a knock',
      'open.quiet>closed: is pulled',
    ]);
  });

  it('follows the parameters, and has eventless and inherited transitions', () => {
    const chart = createStatechart(door, { hasLock: true, hasAlarm: true });
    expect(listArrows(chart).toSorted()).toEqual([
      'closed>closed: hears a knock',
      'closed>unlocking: is unlocked',
      'off>closed: starts up',
      'open.quiet>closed: is pulled',
      'open.quiet>open.ringing: stays open',
      'open.ringing>closed: is pulled',
      'unlocking>open.quiet: swings open',
    ]);
    expect(chart.states.map(({ label, parent, isTransient }) => [label, parent, isTransient])).toEqual([
      ['down', undefined, false],
      ['closed', undefined, false],
      ['unlocking', undefined, true],
      ['quiet', 'open', false],
      ['alarm', 'open', false],
    ]);
  });

  it('adds a hidden arrow, with its states, once it has been taken', () => {
    const chart = createStatechart(door, PLAIN, ['closed>brokenOpen']);
    expect(listArrows(chart)).toContain('closed>brokenOpen: is kicked');
    expect(listArrows(chart)).not.toContain('open.quiet>brokenOpen: is kicked');
    expect(chart.states.at(-1)?.label).toBe('broken open');
  });
});

it('a process reports the transitions of its latest event only', () => {
  const process = machineProcess({ machine: door });
  const parameters = { ...PLAIN, hasLock: true };
  const env = {
    address: 'door',
    nowMicros: 0,
    elapsedMicros: 0,
    parameters,
    initialParameters: parameters,
    random: () => 0,
    fate: () => 0,
  };
  let { state } = process.boot(undefined, env);
  const send = (kind: string) => {
    ({ state } = process.handle(state, { type: 'message', from: 'guest', message: { kind } }, env));
    return process.lastTransitions?.(state)?.map(({ description }) => description);
  };
  expect(send('knock')).toEqual(['hears a knock']);
  expect(send('wait')).toBeUndefined();
  expect(send('push')).toEqual(['is unlocked', 'swings open']);
  expect(send('push')).toBeUndefined();
});
