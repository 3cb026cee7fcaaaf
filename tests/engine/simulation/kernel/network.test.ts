import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decideDelivery, findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { hashSubject } from '#engine/simulation/kernel/random.ts';
import type { Rule } from '#engine/simulation/kernel/types.ts';
import { createKernelHarness, ms, send, stubProcess } from '../../../support/kernelHarness.ts';

const SUBJECT = hashSubject('a message');
const trio = () => ({ a: stubProcess(), b: stubProcess(), c: stubProcess() });
const reliable = {
  latency: { kind: 'constant', micros: ms(10) },
  lossProbability: 0,
  duplicationProbability: 0,
} as const;
const unreliable = {
  latency: { kind: 'exponential', meanMicros: ms(10) },
  lossProbability: 0.3,
  duplicationProbability: 0.3,
} as const;

describe('the network model', () => {
  const apart: Rule = { id: 'fire', kind: 'partition', sides: [['a'], ['b']] };
  const cut: Rule = { id: 'cable', kind: 'cut', from: 'a', to: 'b', bothWays: false };
  const slowed = (id: string, by: number): Rule => ({
    id,
    kind: 'slowLink',
    from: 'a',
    to: 'b',
    byMicros: ms(by),
    bothWays: false,
  });

  it('applies cuts, then loss, then duplication, and reports the first cause of a drop', () => {
    const certain = { ...reliable, lossProbability: 1, duplicationProbability: 1 };
    expect(decideDelivery([apart, cut], certain, 'a', 'b', 1, SUBJECT, 0)).toEqual({
      dropped: 'partitioned',
      rule: 'fire',
    });
    expect(decideDelivery([cut, apart], certain, 'a', 'b', 1, SUBJECT, 0)).toEqual({ dropped: 'cut', rule: 'cable' });
    expect(decideDelivery([], certain, 'a', 'b', 1, SUBJECT, 0)).toEqual({ dropped: 'lost' });
    expect(decideDelivery([], { ...certain, lossProbability: 0 }, 'a', 'b', 1, SUBJECT, 0)).toEqual({
      delaysMicros: [ms(10), ms(10)],
    });
  });

  it('adds every slowdown in that direction to the latency of each copy', () => {
    const rules = [
      slowed('x', 5),
      slowed('y', 7),
      { ...slowed('z', 100), from: 'b', to: 'a' } as Rule,
      { ...slowed('w', 200), from: 'c' } as Rule,
    ];
    expect(decideDelivery(rules, { ...reliable, duplicationProbability: 1 }, 'a', 'b', 1, SUBJECT, 0)).toEqual({
      delaysMicros: [ms(22), ms(22)],
    });
  });

  it('gives a message the same outcome regardless of rules on other links', async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.string(), fc.nat(1_000), (seed, name, counter) => {
        const subject = hashSubject(name);
        const elsewhere: Rule[] = [
          { id: 'other', kind: 'partition', sides: [['a', 'b'], ['c']] },
          { ...slowed('x', 9), to: 'c' } as Rule,
          { ...cut, from: 'b', to: 'c' },
        ];
        expect(decideDelivery(elsewhere, unreliable, 'a', 'b', seed, subject, counter)).toEqual(
          decideDelivery([], unreliable, 'a', 'b', seed, subject, counter),
        );
      }),
    );
  });

  it('draws loss, duplication and latency independently', () => {
    for (let counter = 0; counter < 500; counter++) {
      const base = decideDelivery([], unreliable, 'a', 'b', 7, SUBJECT, counter);
      const neverLost = decideDelivery([], { ...unreliable, lossProbability: 0 }, 'a', 'b', 7, SUBJECT, counter);
      if (!('dropped' in base)) expect(neverLost).toEqual(base);
      const single = decideDelivery(
        [],
        { ...unreliable, lossProbability: 0, duplicationProbability: 0 },
        'a',
        'b',
        7,
        SUBJECT,
        counter,
      );
      if ('delaysMicros' in neverLost && 'delaysMicros' in single)
        expect(single.delaysMicros[0]).toBe(neverLost.delaysMicros[0]);
    }
  });

  it('shares no draws between consecutive messages', () => {
    const certain = { ...unreliable, latency: { kind: 'uniform', minMicros: 0, maxMicros: 2 ** 40 } } as const;
    const seen = new Set<number>();
    let expected = 0;
    for (let counter = 0; counter < 300; counter++) {
      const fate = decideDelivery([], { ...certain, lossProbability: 0 }, 'a', 'b', 5, SUBJECT, counter);
      if ('dropped' in fate) continue;
      for (const delay of fate.delaysMicros) seen.add(delay);
      expected += fate.delaysMicros.length;
      // Recover the loss draw by bisecting on the loss probability.
      let [low, high] = [0, 1];
      for (let halving = 0; halving < 45; halving++) {
        const middle = (low + high) / 2;
        if ('dropped' in decideDelivery([], { ...certain, lossProbability: middle }, 'a', 'b', 5, SUBJECT, counter))
          high = middle;
        else low = middle;
      }
      seen.add(Math.round(high * 2 ** 40));
      expected++;
    }
    expect(seen.size).toBe(expected);
  });

  it('loses and duplicates at the configured rates, with a separate delay for each copy', () => {
    const n = 20_000;
    let lost = 0;
    let duplicated = 0;
    let alike = 0;
    for (let counter = 0; counter < n; counter++) {
      const fate = decideDelivery([], unreliable, 'a', 'b', 3, SUBJECT, counter);
      if ('dropped' in fate) lost++;
      else if (fate.delaysMicros.length === 2) {
        duplicated++;
        if (fate.delaysMicros[0] === fate.delaysMicros[1]) alike++;
      }
    }
    // Four standard errors of a binomial share.
    const within = (p: number, of: number) => 4 * Math.sqrt((p * (1 - p)) / of);
    expect(Math.abs(lost / n - 0.3)).toBeLessThan(within(0.3, n));
    expect(Math.abs(duplicated / (n - lost) - 0.3)).toBeLessThan(within(0.3, n - lost));
    expect(alike / duplicated).toBeLessThan(0.01);
  });

  it('blocks only processes on different sides, and none that is on no side', () => {
    expect(findBlockingRule([apart], 'a', 'b')).toBe(apart);
    expect(findBlockingRule([apart], 'b', 'a')).toBe(apart);
    expect(findBlockingRule([apart], 'a', 'c')).toBeUndefined();
    expect(findBlockingRule([apart], 'a', 'a')).toBeUndefined();
    expect(findBlockingRule([cut], 'b', 'a')).toBeUndefined();
    expect(findBlockingRule([{ ...cut, bothWays: true }], 'b', 'a')).toMatchObject({ id: 'cable' });
  });
});

describe('a partition', () => {
  it('drops messages across it with its id, and lets others through', () => {
    const world = createKernelHarness({ processes: trio() })
      .do({ do: 'partition', sides: [['a'], ['b']], id: 'fire' })
      .tell('a', send('b', 'across'), send('c', 'around'))
      .runFor(50);
    expect(world.trace('messageDropped')).toMatchObject([
      { address: 'b', from: 'a', reason: 'partitioned', rule: 'fire', causeId: world.trace('messageSent')[0]!.id },
    ]);
    expect(world.receivedEvents('c')).toEqual(['message around from a']);
  });

  it('drops messages that were already in flight across it', () => {
    const world = createKernelHarness({ processes: trio() })
      .tell('a', send('b', 'across'), send('c', 'around'))
      .runFor(5)
      .partition(['a', 'c'], ['b'])
      .runFor(50);
    expect(world.trace('messageDropped')).toMatchObject([
      { atMs: 10, reason: 'cutWhileInFlight', rule: 'partition-1', address: 'b' },
    ]);
    expect(world.receivedEvents('c')).toEqual(['message around from a']);
  });

  it('does not drop a message if it heals before the arrival', () => {
    const world = createKernelHarness({ processes: trio() })
      .tell('a', send('b', 'across'))
      .runFor(2)
      .partition(['a'], ['b'])
      .runFor(2)
      .heal()
      .runFor(50);
    expect(world.receivedEvents('b')).toEqual(['message across from a']);
  });

  it('does not drop messages that had already reached a paused process', () => {
    const world = createKernelHarness({ processes: trio() })
      .pause('b')
      .tell('a', send('b', 'in time'))
      .runFor(20)
      .partition(['a'], ['b'])
      .tell('a', send('b', 'too late'))
      .runFor(20)
      .resume('b')
      .runFor(20);
    expect(world.receivedEvents('b')).toEqual(['message in time from a']);
  });

  it('is healed by its id, or with all others if no id is given', () => {
    const world = createKernelHarness({ processes: trio() })
      .do({ do: 'partition', sides: [['a'], ['b']], id: 'one' })
      .partition(['a'], ['c'])
      .partition(['b'], ['c'])
      .cut('a', 'b')
      .runFor(1);
    expect(world.rules().map(({ id }) => id)).toEqual(['one', 'partition-1', 'partition-2', 'cut-1']);
    expect(
      world
        .heal('partition-1')
        .rules()
        .map(({ id }) => id),
    ).toEqual(['one', 'partition-2', 'cut-1']);
    expect(world.heal('partition-1').runFor(1).misses()).toHaveLength(1);
    expect(
      world
        .heal()
        .rules()
        .map(({ id }) => id),
    ).toEqual(['cut-1']);
    expect(world.trace('healed').map(({ id }) => id)).toEqual(['partition-1', 'one', 'partition-2']);
    // `heal` with an id removes any rule. For a cut, the trace says `linkMended`.
    expect(world.heal('cut-1').rules()).toEqual([]);
    expect(world.trace('linkMended').map(({ id }) => id)).toEqual(['cut-1']);
  });

  it('replaces a partition with the same id, but no other kind of rule', () => {
    const world = createKernelHarness({ processes: trio() })
      .do({ do: 'partition', sides: [['a'], ['b']], id: 'one' })
      .do({ do: 'partition', sides: [['a'], ['c']], id: 'one' })
      .cut('a', 'b')
      .do({ do: 'partition', sides: [['a'], ['c']], id: 'cut-1' })
      .runFor(1);
    expect(world.misses()).toEqual(['there is a rule cut-1 already']);
    expect(world.rules()).toMatchObject([
      { id: 'one', sides: [['a'], ['c']] },
      { id: 'cut-1', kind: 'cut' },
    ]);
  });
});

describe('a cut', () => {
  it('is bidirectional by default or one-way on request, and so is `mend`', () => {
    const chatter = (world: ReturnType<typeof createKernelHarness>) =>
      world.tell('a', send('b', 'there')).tell('b', send('a', 'back')).runFor(20);
    const both = chatter(createKernelHarness({ processes: trio() }).cut('a', 'b'));
    expect(both.trace('messageDropped').map(({ reason, rule }) => [reason, rule])).toEqual([
      ['cut', 'cut-1'],
      ['cut', 'cut-1'],
    ]);
    const oneWay = chatter(createKernelHarness({ processes: trio() }).cut('a', 'b', false));
    expect(oneWay.receivedEvents('b')).toEqual(['commanded']);
    expect(oneWay.receivedEvents('a')).toEqual(['commanded', 'message back from b']);
    // The opposite direction is a different cut.
    expect(oneWay.restoreLink('b', 'a', false).runFor(1).misses()).toEqual(['there is nothing to lift']);
    expect(chatter(oneWay.restoreLink('b', 'a')).receivedEvents('b').at(-1)).toBe('message there from a');
    expect(oneWay.trace('linkMended').map(({ id }) => id)).toEqual(['cut-1']);
  });

  it('drops in-flight messages in its direction', () => {
    const world = createKernelHarness({ processes: trio() })
      .tell('a', send('b', 'there'))
      .tell('b', send('a', 'back'))
      .runFor(5)
      .cut('a', 'b', false)
      .runFor(20);
    expect(world.trace('messageDropped')).toMatchObject([{ reason: 'cutWhileInFlight', rule: 'cut-1', from: 'a' }]);
    expect(world.receivedEvents('a').at(-1)).toBe('message back from b');
  });
});

describe('messages', () => {
  it('that are duplicated travel independently', () => {
    const world = createKernelHarness({
      processes: trio(),
      latency: { kind: 'uniform', minMicros: ms(10), maxMicros: ms(100) },
      duplicationProbability: 1,
    }).tell('a', send('b', 'twice'));
    const [first, second] = world
      .inFlight()
      .map(({ dueMicros }) => dueMicros)
      .sort((x, y) => x - y);
    expect(world.trace('messageDuplicated').map(({ causeId }) => causeId)).toEqual([world.trace('messageSent')[0]!.id]);
    world
      .runUntil((first! + second!) / 2000)
      .cut('a', 'b')
      .runFor(200);
    expect(world.entryTimesMs('messageDelivered')).toEqual([first! / 1000]);
    expect(world.entryTimesMs('messageDropped')).toEqual([second! / 1000]);
  });

  it('may overtake one another where latency varies', () => {
    const world = createKernelHarness({
      processes: trio(),
      latency: { kind: 'uniform', minMicros: 0, maxMicros: ms(100) },
    })
      .tell('a', ...Array.from({ length: 20 }, (_, n) => send('b', `n${n}`)))
      .runFor(200);
    const order = world.trace('messageDelivered').map(({ message }) => (message as { kind: string }).kind);
    expect(order.toSorted()).toEqual(Array.from({ length: 20 }, (_, n) => `n${n}`).toSorted());
    expect(order).not.toEqual(Array.from({ length: 20 }, (_, n) => `n${n}`));
  });

  it('get their latency from their key, or without one from their count per kind', () => {
    const latencies = (...kinds: (readonly [string, string | undefined])[]) =>
      createKernelHarness({ processes: trio(), latency: { kind: 'uniform', minMicros: 0, maxMicros: ms(100) } })
        .tell('a', ...kinds.map(([kind, key]) => send('b', kind, { key })))
        .inFlight()
        .map(({ dueMicros }) => dueMicros);
    const [alone] = latencies(['job', '7']);
    const [other, , , among] = latencies(['job', '6'], ['job', undefined], ['ping', undefined], ['job', '7']);
    expect(among).toBe(alone);
    expect(other).not.toBe(alone);
    const [first, second] = latencies(['ping', undefined], ['ping', undefined]);
    expect(second).not.toBe(first);
    const [job, later, last] = latencies(['job', undefined], ['ping', undefined], ['ping', undefined]);
    expect([later, last]).toEqual([first, second]);
    expect(job).not.toBe(first);
  });

  it('to an unknown address are dropped with a reason', () => {
    const world = createKernelHarness({ processes: trio() }).tell('a', send('nobody', 'hello')).runFor(20);
    expect(world.trace('messageDropped')).toMatchObject([{ atMs: 10, reason: 'noSuchRecipient', address: 'nobody' }]);
  });

  it('to oneself go through the network like any other', () => {
    expect(
      createKernelHarness({ processes: trio() }).tell('a', send('a', 'note')).runFor(10).receivedEvents('a'),
    ).toEqual(['commanded', 'message note from a']);
  });
});
