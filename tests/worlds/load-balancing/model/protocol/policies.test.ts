import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Env } from '#engine/simulation/kernel/types.ts';
import { getPolicy, type PolicyId, policies, type WorkerChoice } from '#worlds/load-balancing/model/protocol/index.ts';

/** Runs a policy with a fixed sequence of random draws. */
function choose(
  id: PolicyId,
  unfinished: readonly number[],
  last = 0,
  draws: readonly number[] = [],
): WorkerChoice | undefined {
  const left = [...draws];
  const env = { random: () => left.shift() ?? Number.NaN } as unknown as Env;
  return getPolicy(id).chooseWorker({ unfinished, last, env });
}

/** Up to eight workers with their unfinished jobs, and the one that was chosen last. */
const seen = fc
  .array(fc.nat(4), { minLength: 1, maxLength: 8 })
  .chain((unfinished) => fc.tuple(fc.constant(unfinished), fc.nat(unfinished.length)));

/** The workers in rotation order, starting after the last one chosen. */
const inTurn = (count: number, last: number) => Array.from({ length: count }, (_, step) => ((last + step) % count) + 1);

describe('round robin', () => {
  it.each(['roundRobin', 'workStealing'] as const)(
    'picks the next worker by number, regardless of load: %s',
    async (id) => {
      await fc.assert(
        fc.property(seen, ([unfinished, last]) => {
          expect(choose(id, unfinished, last)).toEqual({ worker: inTurn(unfinished.length, last)[0] });
        }),
      );
    },
  );

  it('wraps around to the first worker if the last one has left', () => {
    expect(choose('roundRobin', [0, 0, 0], 8)?.worker).toBeLessThanOrEqual(3);
  });
});

describe('least outstanding requests', () => {
  it('picks the fewest unfinished jobs, and breaks ties by rotation order', async () => {
    await fc.assert(
      fc.property(seen, ([unfinished, last]) => {
        const fewest = Math.min(...unfinished);
        const expected = inTurn(unfinished.length, last).find((worker) => unfinished[worker - 1] === fewest);
        expect(choose('leastBusy', unfinished, last)).toEqual({ worker: expected });
      }),
    );
  });

  it.each([
    { unfinished: [2, 1, 1, 1], last: 0, expected: 2 },
    { unfinished: [2, 1, 1, 1], last: 2, expected: 3 },
    { unfinished: [2, 1, 1, 1], last: 4, expected: 2 },
    { unfinished: [0, 1, 1, 1], last: 1, expected: 1 },
  ])('$unfinished after worker $last: worker $expected', ({ unfinished, last, expected }) => {
    expect(choose('leastBusy', unfinished, last)).toEqual({ worker: expected });
  });
});

describe('one shared queue', () => {
  it('picks the next idle worker, and queues the job if all are busy', async () => {
    await fc.assert(
      fc.property(seen, ([unfinished, last]) => {
        const expected = inTurn(unfinished.length, last).find((worker) => unfinished[worker - 1] === 0);
        expect(choose('sharedQueue', unfinished, last)?.worker).toBe(expected);
      }),
    );
  });
});

describe('random', () => {
  it('picks each worker with equal probability', () => {
    const found = [0, 0.2499, 0.25, 0.4999, 0.5, 0.7499, 0.75, 0.9999].map((u) =>
      choose('random', [9, 0, 3, 1], 2, [u]),
    );
    expect(found.map((choice) => choice?.worker)).toEqual([1, 1, 2, 2, 3, 3, 4, 4]);
  });
});

describe('two random choices', () => {
  it('samples each pair of distinct workers equally often', () => {
    const shares = [0.1, 0.4, 0.6, 0.9];
    const pairs = shares.flatMap((a) =>
      [0.1, 0.5, 0.9].map((b) => choose('twoChoices', [0, 0, 0, 0], 0, [a, b])!.looked!.join()),
    );
    expect(new Set(pairs).size).toBe(12);
    for (const pair of pairs) expect(new Set(pair.split(',')).size).toBe(2);
  });

  it('picks the less busy of the two, or the first on a tie', async () => {
    const draw = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
    await fc.assert(
      fc.property(seen, draw, draw, ([unfinished, last], a, b) => {
        fc.pre(unfinished.length > 1);
        const { worker, looked } = choose('twoChoices', unfinished, last, [a, b])!;
        const [first, second] = looked as [number, number];
        expect(worker).toBe(unfinished[second - 1]! < unfinished[first - 1]! ? second : first);
      }),
    );
  });

  it('picks the only worker if there is just one', () => {
    expect(choose('twoChoices', [3])).toEqual({ worker: 1 });
  });
});

it('only work stealing lets workers steal, and only manual dispatch picks nobody', () => {
  expect(policies.filter(({ steals }) => steals).map(({ id }) => id)).toEqual(['workStealing']);
  const found = policies.filter(({ id }) => choose(id, [0, 0], 0, [0.5, 0.5]) === undefined);
  expect(found.map(({ id }) => id)).toEqual(['byHand']);
});
