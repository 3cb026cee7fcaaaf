import { expect, it } from 'vitest';
import type { Command, KernelWorld, WorldView } from '#engine/simulation/kernel/types.ts';
import { CommandTranslator } from '#runs/forks/counterfactual/commandTranslator.ts';

/** The servers are a, b and c. `faults` apply to a. */
type Cluster = { leader?: string; extra?: string; faults?: object; rules?: object[]; messages?: object[] };

function toView({ leader, extra, faults, rules = [], messages = [] }: Cluster): WorldView {
  const processes = ['a', 'b', 'c', ...(extra ? [extra] : [])].map((address) => ({
    address,
    kind: address === 'relay' ? 'relay' : 'server',
    status: 'up',
    slowFactor: 1,
    clock: { ratePpm: 1 },
    ...(address === 'a' && faults),
  }));
  return {
    parameters: { leader },
    addresses: () => processes.map(({ address }) => address),
    process: (name: string) => processes.find(({ address }) => address === name),
    rules: () => rules,
    inFlight: () => messages,
  } as unknown as WorldView;
}

const WORLD = { resolveRole: (role: string, view: WorldView) => view.parameters[role] } as unknown as KernelWorld;
const translate = (
  command: Command,
  own: Cluster,
  counterfactual: Cluster,
  translator = new CommandTranslator(WORLD),
) => translator.translate(command, toView(own), toView(counterfactual));

const crash = (target: string) => ({ do: 'crash', target });
const cut = (from: string, to: string) => ({ do: 'cut', from, to });
const partition = (...sides: string[]) => ({ do: 'partition', sides: sides.map((side) => side.split(' ')) });

it.each<[Command, Command]>([
  [crash('a'), crash('b')],
  [crash('b'), crash('a')],
  [crash('c'), crash('c')],
  [crash('leader'), crash('b')],
  [cut('a', 'b'), cut('b', 'a')],
  [partition('a c', 'b'), partition('b c', 'a')],
  [partition('leader', 'rest'), partition('b', 'rest')],
  [{ do: 'outage' }, { do: 'outage' }],
])('if a leads the run and b the counterfactual, %j becomes %j', (command, expected) => {
  expect(translate(command, { leader: 'a' }, { leader: 'b' })).toEqual({ command: expected });
});

it.each<[Cluster, string]>([
  [{ leader: undefined }, 'a'],
  [{ faults: { status: 'paused' } }, 'a'],
  [{ faults: { slowFactor: 4 } }, 'a'],
  [{ faults: { clock: { ratePpm: 2 } } }, 'a'],
  [{ rules: [{ id: 1, kind: 'cut', from: 'a', to: 'c' }] }, 'a'],
  [{ rules: [{ id: 1, kind: 'cut', from: 'c', to: 'a' }] }, 'a'],
  [{ rules: [{ id: 1, kind: 'partition', sides: [['a'], ['b', 'c']] }] }, 'a'],
  [{ rules: [{ id: 1, kind: 'partition', sides: [['a', 'b'], ['c']] }] }, 'b'],
  [{ rules: [{ id: 1, kind: 'awaitedMessage', from: 'a' }] }, 'b'],
])('pairs only leaders that suffer the same faults: %j', (counterfactual, target) => {
  expect(translate(crash('a'), { leader: 'a' }, { leader: 'b', ...counterfactual })).toEqual({
    command: crash(target),
  });
});

it('leaves the role to the counterfactual if the run has no leader', () => {
  expect(translate(crash('leader'), {}, { leader: 'b' })).toEqual({ command: crash('leader') });
});

it('keeps a pair through the next election, so that a repair follows its fault', () => {
  const translator = new CommandTranslator(WORLD);
  translate(crash('a'), { leader: 'a' }, { leader: 'b' }, translator);
  const translation = translate(partition('a', 'b', 'c'), { leader: 'c' }, { leader: 'a' }, translator);
  expect(translation).toEqual({ command: partition('b', 'c', 'a') });
});

it.each<[Command, string, object]>([
  [crash('d'), 'd', { missing: { kind: 'process', address: 'd' } }],
  [crash('relay'), 'relay', { command: crash('relay') }],
  [partition('relay', 'rest'), 'relay', { missing: { kind: 'process', address: 'relay' } }],
])('translates %j for a counterfactual without %s', (command, extra, expected) => {
  expect(translate(command, { extra }, {})).toEqual(expected);
});

it.each([
  ['c', { command: crash('c') }],
  ['d', { missing: { kind: 'process', address: 'd' } }],
])('translates a kill of %s if the counterfactual lacks the run’s leader', (target, expected) => {
  expect(translate(crash(target), { leader: 'd', extra: 'd' }, { leader: 'b' })).toEqual(expected);
});

it('finds a network fault by its position', () => {
  const withCuts = (...ids: number[]) => ({ rules: ids.map((id) => ({ id, kind: 'cut' })) });
  expect(translate({ do: 'heal', id: 2 }, withCuts(1, 2), withCuts(7, 8))).toEqual({ command: { do: 'heal', id: 8 } });
});

const MISSING = { missing: { kind: 'message' } };

it.each([
  [{}, { command: { do: 'drop', message: 9 } }],
  [{ from: 'c' }, MISSING],
  [{ to: 'c' }, MISSING],
  [{ sentMicros: 6 }, MISSING],
  [{ message: 'pong' }, MISSING],
])('finds a message by everything but its id: %j', (change, expected) => {
  const sent = { id: 2, from: 'a', to: 'b', sentMicros: 5, message: 'ping' };
  const counterfactual = { messages: [{ ...sent, id: 9, ...change }] };
  expect(translate({ do: 'drop', message: 2 }, { messages: [{ id: 1 }, sent] }, counterfactual)).toEqual(expected);
});
