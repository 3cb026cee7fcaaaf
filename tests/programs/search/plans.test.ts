import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { search } from '#worlds/raft/teaching/program/server/search/search.ts';

const SETTINGS = { servers: 3, linkMs: 80, linkJitterMs: 0, messageDuplicationProbability: 0 };
const withMoves = (...moves: unknown[]) => ({ seed: 1, settings: SETTINGS, moves });
const repeat = (count: number, move: unknown) => withMoves(...Array(count).fill(move));
const plans = Array.from({ length: 1_000 }, (_, index) => search.createPlan(7, index + 1));

describe('a created plan', () => {
  test('depends only on its seed and run', () => {
    expect(search.createPlan(7, 3)).toEqual(plans[2]);
    expect(search.createPlan(8, 3)).not.toEqual(plans[2]);
    expect(new Set(plans.map((plan) => JSON.stringify(plan))).size).toBe(plans.length);
  });

  test('is valid in a link', () => {
    expect(plans.filter((plan) => !search.checkPlan(JSON.parse(JSON.stringify(plan))).ok)).toEqual([]);
  });

  test('stays valid when it is simplified', () => {
    const simpler = plans
      .slice(0, 100)
      .flatMap((plan) => [
        ...search.listSimplerSettings(plan),
        { ...plan, moves: plan.moves.map((move) => search.listSimplerMoves(move)[0] ?? move) },
      ]);
    expect(simpler.filter((plan) => !search.checkPlan(plan).ok)).toEqual([]);
  });
});

describe('checkPlan', () => {
  test.each([
    ['plan', null],
    ['plan', []],
    ['plan.seed', { ...withMoves(), seed: 2 ** 32 }],
    ['plan.settings', { seed: 1, moves: [] }],
    ['plan.settings.servers', { ...withMoves(), settings: { ...SETTINGS, servers: 31 } }],
    ['plan.settings.linkMs', { ...withMoves(), settings: { ...SETTINGS, linkMs: 5_000 } }],
    ['a key of plan.settings', { ...withMoves(), settings: { ...SETTINGS, clients: 99 } }],
    ['a key of plan', { ...withMoves(), run: 4 }],
    ['plan.moves[0]', withMoves('heal')],
    ['plan.moves[0].do', withMoves({ do: 'constructor' })],
    ['plan.moves[1].servers[0]', withMoves({ do: 'heal' }, { do: 'crash', servers: [4] })],
    ['plan.moves[0].servers', withMoves({ do: 'cut', servers: [1] })],
    ['plan.moves[0].ms', withMoves({ do: 'wait', ms: -1 })],
    ['plan.moves[0].event', withMoves({ do: 'await', event: 'toString' })],
    ['plan.moves[0].fault', withMoves({ do: 'onWarning', fault: 'wipe', count: 1 })],
    ['plan.moves', repeat(100_000, { do: 'heal' })],
    ['plan.moves', repeat(3, { do: 'wait', ms: 60_000 })],
    ['plan.moves', repeat(3, { do: 'submit', count: 50 })],
    ['plan.moves', repeat(2, { do: 'bareMajority' })],
  ])('refuses a bad %s (%#)', (where, plan) => {
    expect(search.checkPlan(plan)).toMatchObject({ ok: false, problem: { where } });
  });

  test('never throws, whichever part is replaced', async () => {
    const mangled = fc.jsonValue().chain((value) =>
      fc.constantFrom(value, withMoves(value), withMoves({ do: value }), withMoves({ do: 'isolate', servers: value }), {
        ...withMoves({ do: 'crash', servers: [1] }),
        settings: { ...SETTINGS, servers: value },
      }),
    );
    await fc.assert(fc.property(mangled, (plan) => typeof search.checkPlan(plan).ok === 'boolean'));
  });
});
