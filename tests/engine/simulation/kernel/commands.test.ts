import { describe, expect, it } from 'vitest';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import {
  createKernelHarness,
  leave,
  ms,
  note,
  send,
  stubProcess,
  tellCommand,
  timer,
} from '../../../support/kernelHarness.ts';

const fourNodes = () => ({
  'node-1': stubProcess(),
  'node-2': stubProcess(),
  'node-3': stubProcess(),
  'node-10': stubProcess(),
});

const roles = {
  'any-node': (_: string, view: WorldView, random: () => number) => {
    const up = view.addresses().filter((address) => view.process(address)!.status === 'up');
    return up[Math.floor(random() * up.length)];
  },
  oldest: (_: string, view: WorldView) => view.addresses().find((address) => view.process(address)!.status === 'up'),
  stranger: () => 'node-99',
};

/** A script entry's targets are resolved when it runs. */
describe('a command', () => {
  it('is a root entry in the trace, and the cause of its effects', () => {
    const world = createKernelHarness({ processes: fourNodes() }).runFor(5).crash('node-2').runFor(1);
    const [given] = world.trace('commandGiven');
    expect(given).toMatchObject({
      atMs: 5,
      address: 'script',
      causeId: 0,
      command: { do: 'crash', target: 'node-2' },
    });
    expect(world.trace('crashed')[0]!.causeId).toBe(given!.id);
  });

  it('does not cut a link whose ends resolve to the same process', () => {
    const world = createKernelHarness({
      processes: fourNodes(),
      roles,
      script: [[5, { do: 'cut', from: 'oldest', to: 'oldest' }]],
    }).runFor(10);
    expect(world.trace('linkCut')).toEqual([]);
    expect(world.trace('commandMissed')[0]).toMatchObject({
      reason: 'both ends of the link are node-1 at this moment',
    });
  });

  it('runs before other events of the same microsecond, in script order', () => {
    const world = createKernelHarness({
      processes: fourNodes(),
      script: [
        [0, tellCommand('node-1', timer('alarm', 10), send('node-2', 'hello'))],
        [10, tellCommand('node-1', note('first'))],
        [10, { do: 'crash', target: 'node-2' }],
        [10, tellCommand('node-3', note('second'))],
      ],
    }).runFor(50);
    const entries = world.trace('first', 'second', 'crashed', 'timerFired', 'messageDropped');
    expect(entries.map(({ atMs, kind }) => [atMs, kind])).toEqual([
      [10, 'first'],
      [10, 'crashed'],
      [10, 'second'],
      [10, 'timerFired'],
      [10, 'messageDropped'],
    ]);
  });

  it('without a valid target is reported as missed, and the run continues', () => {
    const world = createKernelHarness({ processes: fourNodes(), roles })
      .crash('node-7')
      .crash('nonsense')
      .crash('stranger')
      .cut('node-1', 'node-8')
      .restoreLink('node-8', 'node-1')
      .do({ do: 'dance' })
      .do({ do: 'drop', message: 77 })
      .do({ do: 'delay', message: 78, byMs: 5 })
      .tell('node-1', note('spoke'))
      .runFor(1);
    expect(world.misses()).toEqual([
      'nobody is node-7 at this moment',
      'nobody is nonsense at this moment',
      'nobody is stranger at this moment',
      'nobody is node-8 at this moment',
      'nobody is node-8 at this moment',
      'no such verb: dance',
      'message 77 is not on its way',
      'message 78 is not on its way',
    ]);
    const missed = world.trace('commandMissed');
    expect(missed.map(({ causeId }) => causeId)).toEqual(
      world
        .trace('commandGiven')
        .slice(0, 8)
        .map(({ id }) => id),
    );
    expect(world.trace('spoke')).toHaveLength(1);
  });
});

describe('a role', () => {
  it('is looked up when the entry runs, not when the script was written', () => {
    const world = createKernelHarness({
      processes: fourNodes(),
      roles,
      script: [
        [1, { do: 'crash', target: 'oldest' }],
        [2, { do: 'crash', target: 'oldest' }],
        [3, { do: 'restart', target: 'node-1' }],
        [4, { do: 'crash', target: 'oldest' }],
      ],
    }).runUntil(10);
    expect(world.trace('crashed').map(({ address }) => address)).toEqual(['node-1', 'node-2', 'node-1']);
  });

  it('with a random choice depends only on the seed and the time', () => {
    const chosen = (seed: number, atMs: number) =>
      createKernelHarness({ processes: fourNodes(), roles, seed })
        .runUntil(atMs)
        .crash('any-node')
        .trace('crashed')
        .map(({ address }) => address)
        .join();
    const seeds = Array.from({ length: 40 }, (_, seed) => seed);
    expect(seeds.map((seed) => chosen(seed, 5))).toEqual(seeds.map((seed) => chosen(seed, 5)));
    expect(new Set(seeds.map((seed) => chosen(seed, 5)))).toEqual(new Set(Object.keys(fourNodes())));
    expect(new Set(seeds.map((atMs) => chosen(1, atMs)))).toEqual(new Set(Object.keys(fourNodes())));
  });

  it('with a random choice draws again when reused in the same microsecond', () => {
    const world = createKernelHarness({ processes: fourNodes(), roles })
      .crash('any-node')
      .crash('any-node')
      .crash('any-node')
      .runFor(1);
    expect(new Set(world.trace('crashed').map(({ address }) => address)).size).toBe(3);
  });

  it('is shadowed by an address of the same name', () => {
    const world = createKernelHarness({
      processes: { oldest: stubProcess(), younger: stubProcess() },
      roles: { oldest: () => 'younger' },
    });
    expect(world.crash('oldest').trace('crashed')).toMatchObject([{ address: 'oldest' }]);
  });
});

describe('the sides of a partition', () => {
  it('may name addresses, roles and the rest', () => {
    const world = createKernelHarness({ processes: fourNodes(), roles })
      .crash('node-1')
      .partition(['oldest', 'node-10'], ['rest']);
    expect(world.rules()).toEqual([
      {
        id: 'partition-1',
        kind: 'partition',
        sides: [
          ['node-2', 'node-10'],
          ['node-1', 'node-3'],
        ],
      },
    ]);
    expect(world.trace('partitioned')).toMatchObject([
      {
        sides: [
          ['node-2', 'node-10'],
          ['node-1', 'node-3'],
        ],
      },
    ]);
  });

  it('resolve random roles to distinct processes that are not named explicitly', () => {
    for (let seed = 0; seed < 30; seed++) {
      const world = createKernelHarness({ processes: fourNodes(), roles, seed }).partition(
        ['any-node', 'any-node'],
        ['node-3', 'any-node'],
      );
      const [rule] = world.rules();
      const all = rule!.kind === 'partition' ? rule!.sides.flat() : [];
      expect(all.toSorted()).toEqual(Object.keys(fourNodes()).toSorted());
      expect(rule).toMatchObject({
        sides: [expect.not.arrayContaining(['node-3']), expect.arrayContaining(['node-3'])],
      });
    }
  });

  it('are rejected if a process would be on two of them', () => {
    const world = createKernelHarness({ processes: fourNodes(), roles })
      .partition(['node-1'], ['node-1', 'node-2'])
      .partition(['oldest'], ['node-1'])
      .partition(['node-1', 'any-node', 'any-node', 'any-node'], ['any-node'])
      .partition(['nobody'], ['rest'])
      .runFor(1);
    expect(world.rules()).toEqual([]);
    const misses = world.misses();
    expect(misses.slice(0, 2)).toEqual(['node-1 is named twice', 'oldest is node-1, which is named already']);
    expect(misses[2]).toMatch(/^any-node is node-\d+, which is named already$/);
    expect(misses[3]).toBe('nobody is nobody at this moment');
  });
});

describe('drop and delay', () => {
  const sent = () =>
    createKernelHarness({ processes: fourNodes() }).tell('node-1', send('node-2', 'hello'), send('node-3', 'hello'));
  const idOf = (world: ReturnType<typeof sent>) => world.trace('messageSent')[0]!.id;

  it('affect only the message with the given id', () => {
    const dropped = sent();
    dropped.do({ do: 'drop', message: idOf(dropped) }).runFor(50);
    expect(dropped.trace('messageDropped')).toMatchObject([{ reason: 'byHand', address: 'node-2', from: 'node-1' }]);
    expect(dropped.trace('messageDropped')[0]!.causeId).toBe(dropped.trace('commandGiven').at(-1)!.id);
    expect(dropped.receivedEvents('node-3')).toEqual(['message hello from node-1']);

    const delayed = sent();
    delayed.do({ do: 'delay', message: idOf(delayed), byMs: 25 }).runFor(100);
    expect(delayed.trace('messageDelivered').map(({ atMs, address }) => [atMs, address])).toEqual([
      [10, 'node-3'],
      [35, 'node-2'],
    ]);
    expect(delayed.trace('messageDelayed')).toMatchObject([{ messageId: idOf(delayed), byMicros: ms(25) }]);
  });

  it('can still catch a message in the microsecond of its arrival, since the script comes first', () => {
    const world = createKernelHarness({
      processes: fourNodes(),
      script: [
        [0, tellCommand('node-1', send('node-2', 'hello'))],
        [10, { do: 'drop', message: 11 }],
      ],
    }).runUntil(20);
    expect(world.trace('messageSent')[0]!.id).toBe(11);
    expect(world.receivedEvents('node-2')).toEqual([]);
  });

  it('affect all copies, and miss a message that has arrived at a paused process', () => {
    const world = createKernelHarness({ processes: fourNodes(), duplicationProbability: 1 }).tell(
      'node-1',
      send('node-2', 'twice'),
    );
    const { id } = world.trace('messageSent')[0]!;
    world
      .pause('node-2')
      .runFor(50)
      .do({ do: 'drop', message: id })
      .do({ do: 'delay', message: id, byMs: 5 })
      .runFor(1);
    expect(world.misses()).toEqual([`message ${id} is not on its way`, `message ${id} is not on its way`]);
    const other = createKernelHarness({ processes: fourNodes(), duplicationProbability: 1 }).tell(
      'node-1',
      send('node-2', 'twice'),
    );
    other.do({ do: 'drop', message: id }).runFor(50);
    expect(other.trace('messageDropped')).toHaveLength(2);
    expect(other.receivedEvents('node-2')).toEqual([]);
  });
});

describe('drop and delay of the next message', () => {
  const sendHello = (world: ReturnType<typeof createKernelHarness>, ...to: readonly string[]) =>
    world.tell('node-1', ...to.map((one) => send(one, 'hello'))).runFor(50);

  it('apply once, to the first matching message sent afterwards', () => {
    const world = createKernelHarness({ processes: fourNodes() })
      .tell('node-1', send('node-2', 'hello'))
      .runFor(1)
      .do({ do: 'drop', kind: 'hello', from: 'node-1', to: 'node-2' })
      .tell('node-1', send('node-3', 'hello'), send('node-2', 'goodbye'))
      .tell('node-2', send('node-1', 'hello'))
      .runFor(50);
    expect(world.trace('messageDropped')).toEqual([]);
    expect(world.rules()).toMatchObject([{ id: 'drop-1', messageKind: 'hello', from: 'node-1', to: 'node-2' }]);
    sendHello(world, 'node-2', 'node-2');
    const [, , , , affected] = world.trace('messageSent');
    expect(world.trace('messageDropped')).toMatchObject([
      { reason: 'byHand', rule: 'drop-1', messageId: affected!.id, causeId: affected!.id, address: 'node-2' },
    ]);
    expect(world.receivedEvents('node-2').filter((one) => one === 'message hello from node-1')).toHaveLength(2);
    expect(world.rules()).toEqual([]);
  });

  it('delay every copy, in addition to the link latency', () => {
    const world = createKernelHarness({ processes: fourNodes(), duplicationProbability: 1 }).do({
      do: 'delay',
      to: 'node-2',
      byMs: 25,
    });
    sendHello(world, 'node-3', 'node-2', 'node-2');
    const affected = world.trace('messageSent')[1]!;
    expect(world.trace('messageDelayed')).toMatchObject([
      { messageId: affected.id, byMicros: ms(25), rule: 'delay-1', causeId: affected.id, address: 'node-2' },
    ]);
    expect(world.entryTimesMs('messageDelivered')).toEqual([10, 10, 10, 10, 35, 35]);
  });

  it('apply in the order given, to one message each', () => {
    const world = createKernelHarness({ processes: fourNodes() })
      .do({ do: 'delay', from: 'node-1', byMs: 5 })
      .do({ do: 'drop', kind: 'hello' })
      .do({ do: 'delay', to: 'node-2', byMs: 70 });
    sendHello(world, 'node-2', 'node-2', 'node-2', 'node-2').runFor(50);
    expect(world.trace('messageDropped', 'messageDelayed').map(({ rule }) => rule)).toEqual([
      'delay-1',
      'drop-1',
      'delay-2',
    ]);
    expect(world.entryTimesMs('messageDelivered')).toEqual(
      [10, 15, 80].map((at) => at + world.entryTimesMs('messageSent')[0]!),
    );
  });

  it('resolve roles when the command runs', () => {
    let chief = 'node-2';
    const world = createKernelHarness({ processes: fourNodes(), roles: { chief: () => chief } })
      .do({ do: 'drop', to: 'chief' })
      .runFor(1);
    chief = 'node-3';
    sendHello(world, 'node-3', 'node-2');
    expect(world.trace('messageDropped').map(({ address }) => address)).toEqual(['node-2']);
    expect(world.do({ do: 'drop', from: 'nobody' }).runFor(1).misses()).toEqual(['nobody is nobody at this moment']);
  });

  it('apply even to a message that the link would drop, and do not change the draws of other messages', () => {
    const options = { processes: fourNodes(), latency: { kind: 'uniform', minMicros: 0, maxMicros: ms(40) } } as const;
    const arrivals = (world: ReturnType<typeof createKernelHarness>) => {
      sendHello(world, 'node-2', 'node-2', 'node-2');
      const sent = world.trace('messageSent').map(({ id }) => id);
      return Object.fromEntries(
        world.trace('messageDelivered').map(({ causeId, atMs }) => [sent.indexOf(causeId), atMs]),
      );
    };
    const { 0: _, ...others } = arrivals(createKernelHarness(options).heal());
    expect(arrivals(createKernelHarness(options).do({ do: 'drop', kind: 'hello' }))).toEqual(others);
    const cut = sendHello(
      createKernelHarness({ processes: fourNodes() }).cut('node-1', 'node-2').do({ do: 'drop', kind: 'hello' }),
      'node-2',
    );
    expect(cut.trace('messageDropped').map(({ reason }) => reason)).toEqual(['byHand']);
  });

  it('are included in snapshots, and can be removed by id before they apply', () => {
    const world = createKernelHarness({ processes: fourNodes() }).do({ do: 'drop', to: 'node-2' });
    const snapshot = world.snapshot();
    sendHello(world, 'node-2', 'node-2');
    expect(world.receivedEvents('node-2')).toHaveLength(1);
    // The script replays: both messages are sent again, and one is dropped again.
    world.restore(snapshot).runFor(50);
    expect(world.receivedEvents('node-2')).toHaveLength(1);
    const lifted = createKernelHarness({ processes: fourNodes() })
      .do({ do: 'drop', to: 'node-2' })
      .heal()
      .heal('drop-1');
    expect(sendHello(lifted, 'node-2').receivedEvents('node-2')).toHaveLength(1);
    expect(lifted.trace('messageNotAwaited').map(({ id }) => id)).toEqual(['drop-1']);
    expect(lifted.misses()).toEqual(['there is nothing to lift']);
  });
});

describe('slowLink', () => {
  const measureLatencies = (world: ReturnType<typeof createKernelHarness>) => {
    world.tell('node-1', send('node-2', 'there')).tell('node-2', send('node-1', 'back')).runFor(100);
    return world
      .trace('messageDelivered')
      .slice(-2)
      .map(({ address, atMs, causeId }) => [
        address,
        Math.round(atMs - world.trace('messageSent').find(({ id }) => id === causeId)!.atMs),
      ]);
  };

  it('slows a link in both directions or in one, and accumulates', () => {
    const world = createKernelHarness({ processes: fourNodes() }).do({
      do: 'slowLink',
      from: 'node-1',
      to: 'node-2',
      byMs: 7,
    });
    expect(measureLatencies(world)).toEqual([
      ['node-2', 17],
      ['node-1', 17],
    ]);
    expect(world.trace('linkSlowed')).toMatchObject([
      { id: 'slowLink-1', from: 'node-1', to: 'node-2', byMicros: ms(7), bothWays: true },
    ]);
    world.do({ do: 'slowLink', from: 'node-2', to: 'node-1', byMs: 20, bothWays: false });
    expect(measureLatencies(world)).toEqual([
      ['node-2', 17],
      ['node-1', 37],
    ]);
  });

  it('is removed by `mend` along with cuts, or by its id', () => {
    const slow = () =>
      createKernelHarness({ processes: fourNodes() })
        .do({ do: 'slowLink', from: 'node-1', to: 'node-2', byMs: 7 })
        .do({ do: 'slowLink', from: 'node-1', to: 'node-3', byMs: 7 });
    const restored = slow().cut('node-2', 'node-1').restoreLink('node-2', 'node-1').runFor(1);
    expect(restored.rules().map(({ id }) => id)).toEqual(['slowLink-2']);
    expect(restored.trace('linkMended').map(({ id }) => id)).toEqual(['slowLink-1', 'cut-1']);
    const lifted = slow().heal('slowLink-2').runFor(1);
    expect(lifted.rules().map(({ id }) => id)).toEqual(['slowLink-1']);
    expect(lifted.trace('linkMended', 'healed').map(({ kind }) => kind)).toEqual(['linkMended']);
  });

  it('is missed if both ends are the same, or one does not exist', () => {
    const world = createKernelHarness({ processes: fourNodes() })
      .do({ do: 'slowLink', from: 'node-1', to: 'node-1', byMs: 7 })
      .do({ do: 'slowLink', from: 'node-1', to: 'nobody', byMs: 7 })
      .runFor(1);
    expect(world.misses()).toEqual([
      'both ends of the link are node-1 at this moment',
      'nobody is nobody at this moment',
    ]);
  });
});

describe('set', () => {
  const options = () => ({
    processes: fourNodes(),
    parameters: { rate: 1, latencyMs: 10 },
    parameterSubscribers: { rate: ['node'] },
  });

  it('changes the parameter, and notifies subscribed kinds in natural order', () => {
    const seen: unknown[] = [];
    const processes = {
      ...fourNodes(),
      'node-2': stubProcess({ on: (_, env) => (seen.push(env.parameters.rate) > 0 ? [] : []) }),
    };
    const world = createKernelHarness({ ...options(), processes })
      .set('rate', 5)
      .runFor(1);
    expect(world.trace('parameterChanged')).toMatchObject([{ address: 'script', name: 'rate', value: 5 }]);
    expect(world.trace('parameterHeard').map(({ address }) => address)).toEqual([
      'node-1',
      'node-2',
      'node-3',
      'node-10',
    ]);
    expect(world.trace('parameterHeard')[0]!.causeId).toBe(world.trace('parameterChanged')[0]!.id);
    expect(seen).toEqual([5]);
    expect(world.simulation.view.parameters).toEqual({ rate: 5, latencyMs: 10 });
  });

  it('does not notify other processes, or affect messages in flight', () => {
    const world = createKernelHarness(options()).tell('node-1', send('node-2', 'before')).set('latencyMs', 30);
    world.tell('node-1', send('node-2', 'after')).runFor(100);
    expect(world.trace('parameterHeard')).toEqual([]);
    expect(world.entryTimesMs('messageDelivered')).toEqual([10, 30]);
  });

  it('keeps notifying after a process leaves in response', () => {
    const quitter = stubProcess({ on: (event) => (event.type === 'parameterChanged' ? [leave] : []) });
    const world = createKernelHarness({
      ...options(),
      processes: { 'node-1': stubProcess(), 'node-2': quitter, 'node-3': stubProcess() },
      present: (address, { rate }) => address !== 'node-2' || rate === 1,
    })
      .set('rate', 2)
      .runFor(1);
    expect(world.present()).toEqual(['node-1', 'node-3', 'node-2'].slice(0, 2));
    expect(world.receivedEvents('node-3')).toEqual(['parameterChanged rate']);
  });
});
