import { describe, expect, it } from 'vitest';
import { EventQueue } from '#engine/simulation/kernel/eventQueue.ts';
import type { Fold, Process, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import {
  createKernelHarness,
  ms,
  note,
  persist,
  type StubProcessState,
  send,
  stubProcess,
  tellCommand,
  timer,
} from '../../../support/kernelHarness.ts';

const pair = () => ({ a: stubProcess(), b: stubProcess() });

describe('time', () => {
  it('advances to the requested time, and never goes back', () => {
    const { simulation } = createKernelHarness({ processes: pair() }).tell('a', timer('alarm', 5));
    simulation.runUntil(ms(3));
    expect([simulation.nowMicros, simulation.lastEventMicros]).toEqual([ms(3), 0]);
    simulation.runUntil(ms(9));
    expect([simulation.nowMicros, simulation.lastEventMicros]).toEqual([ms(9), ms(5)]);
    simulation.runUntil(ms(2));
    expect(simulation.nowMicros).toBe(ms(9));
    expect(simulation.nextAtMicros()).toBeUndefined();
    expect(simulation.step()).toBe(false);
  });

  it('includes the end instant of runUntil', () => {
    const world = createKernelHarness({ processes: pair() }).tell('a', timer('alarm', 5)).runUntil(4.999);
    expect(world.trace('timerFired')).toHaveLength(0);
    expect(world.runUntil(5).trace('timerFired')).toHaveLength(1);
  });

  it('reports the next event time, skipping cancelled events', () => {
    const { simulation } = createKernelHarness({ processes: pair(), script: [[30, { do: 'crash', target: 'b' }]] })
      .tell('a', timer('alarm', 5), timer('alarm', 20))
      .runFor(1);
    expect(simulation.nextAtMicros()).toBe(ms(20));
    simulation.step();
    expect(simulation.nextAtMicros()).toBe(ms(30));
  });

  it('rejects actions in the past, or at the time of the last event', () => {
    const { simulation } = createKernelHarness({ processes: pair() }).tell('a', timer('alarm', 5)).runUntil(9);
    const action = (atMs: number) => () =>
      simulation.schedule({ atMicros: ms(atMs), command: { do: 'crash', target: 'a' } });
    expect(action(5)).toThrow(/must come after/);
    expect(action(8)).toThrow(/must come after/);
    expect(action(9)).not.toThrow();
  });

  it('throws on an endless zero-delay loop', () => {
    const again = (afterMs: number) => ({ state: undefined, effects: [timer('again', afterMs)] });
    const restless = (afterMs: number): Process => ({
      boot: () => again(afterMs),
      handle: () => again(afterMs),
      stateName: () => 'restless',
      getData: () => undefined,
      inspect: () => null,
    });
    const run = (afterMs: number) => () =>
      createKernelHarness({ processes: { a: restless(afterMs) } }).simulation.runUntil(ms(250));
    expect(run(0)).toThrow(/time stands still at 0 ms/);
    expect(run(0.001)).not.toThrow();
  });

  it('rejects seeds that are out of range', () => {
    for (const seed of [-1, 0.5, 2 ** 32, Number.NaN])
      expect(() => createKernelHarness({ processes: pair(), seed })).toThrow(/seed/);
    for (const seed of [0, 2 ** 32 - 1]) expect(() => createKernelHarness({ processes: pair(), seed })).not.toThrow();
  });
});

describe('the event queue', () => {
  it('rarely asks for a compaction that would remove nothing', () => {
    const queue = new EventQueue<{ at: number; seq: number }>();
    let compactions = 0;
    for (let seq = 1; seq <= 5_000; seq++) {
      queue.add({ at: seq, seq });
      if (!queue.needsCompaction) continue;
      compactions++;
      queue.retain(() => true);
    }
    expect(compactions).toBeLessThan(20);
  });

  it('pops by time, then by sequence number, regardless of insertion order', () => {
    const due = Array.from({ length: 300 }, (_, i) => ({ at: (i * 7919) % 40, seq: (i * 104729) % 300 }));
    const queue = new EventQueue<{ at: number; seq: number }>();
    for (const one of due) queue.add(one);
    queue.retain(({ seq }) => seq % 3 !== 0);
    queue.add({ at: 20, seq: 1_000 });
    const popped = Array.from({ length: queue.size }, () => queue.pop()!);
    const expected = [...due.filter(({ seq }) => seq % 3 !== 0), { at: 20, seq: 1_000 }];
    expect(popped).toEqual(expected.sort((x, y) => x.at - y.at || x.seq - y.seq));
    expect(queue.pop()).toBeUndefined();
  });
});

describe('the trace', () => {
  it('gives folds the process state after the event', () => {
    const seen: unknown[] = [];
    const watch: Fold = {
      id: 'watch',
      entryKinds: ['messageDelivered', 'crashed', 'diskSynced', 'paused'],
      start: 0,
      step(count, entry, view) {
        const { status, data, disk, pausedUntilMicros } = view.process(entry.address)!;
        seen.push([
          entry.kind,
          status,
          (data as StubProcessState | undefined)?.received.length,
          disk,
          pausedUntilMicros,
        ]);
        return (count as number) + 1;
      },
    };
    const world = createKernelHarness({ processes: pair(), folds: [watch] })
      .tell('a', send('b', 'hello'))
      .runFor(20)
      .tell('b', persist('kept'))
      .pause('b', 5)
      .runFor(20)
      .crash('b')
      .runFor(1);
    expect(seen).toEqual([
      ['messageDelivered', 'up', 1, undefined, undefined],
      ['diskSynced', 'up', 2, 'kept', undefined],
      ['paused', 'paused', 2, 'kept', ms(25)],
      ['crashed', 'crashed', undefined, 'kept', undefined],
    ]);
    expect(world.simulation.foldState('watch')).toBe(4);
  });

  it('records the new and previous state once for each change', () => {
    const a = stubProcess({ stateName: ({ received }) => (received.length < 2 ? 'young' : 'old') });
    const world = createKernelHarness({ processes: { a } }).tell('a').tell('a').tell('a').runFor(1);
    expect(world.trace('stateEntered').map(({ state, from }) => [state, from])).toEqual([
      ['young', ''],
      ['old', 'young'],
    ]);
    expect(world.getProcess('a').state).toBe('old');
    expect(world.crash('a').getProcess('a').state).toBe('old');
  });

  it('carries facts under their own kind, with their fields', () => {
    expect(
      createKernelHarness({ processes: pair() })
        .tell('a', note('workFailed', { item: 7 }))
        .trace('workFailed'),
    ).toMatchObject([{ address: 'a', item: 7 }]);
  });
});

describe('the environment', () => {
  it('keeps a separate random stream for each purpose', () => {
    const drawing = (purposes: readonly string[]) => {
      const drawn: { [purpose: string]: number[] } = {};
      const a = stubProcess({
        on: (_, env) => {
          for (const purpose of purposes) {
            drawn[purpose] ??= [];
            drawn[purpose].push(env.random(purpose));
          }
          return [];
        },
      });
      createKernelHarness({ processes: { a } }).tell('a').tell('a').tell('a').runFor(1);
      return drawn;
    };
    const { jitter } = drawing(['jitter']);
    const both = drawing(['victim', 'jitter', 'victim']);
    expect(both.jitter).toEqual(jitter);
    expect(new Set([...jitter!, ...both.victim!]).size).toBe(9);
  });

  it('gives every caller the same fate for a subject, depending on the seed', () => {
    const fates = (seed: number) => {
      const seen: number[] = [];
      const asking = stubProcess({
        on: (_, env) => {
          seen.push(env.fate('job:7:attempt:2'));
          return [];
        },
      });
      createKernelHarness({ processes: { a: asking, b: asking }, seed })
        .tell('a')
        .tell('a')
        .tell('b')
        .runFor(1);
      return seen;
    };
    expect(new Set(fates(1)).size).toBe(1);
    expect(fates(1)).toHaveLength(3);
    expect(fates(1)[0]).not.toBe(fates(2)[0]);
  });
});

describe('a snapshot', () => {
  const createBusyRun = () =>
    createKernelHarness({
      processes: { a: stubProcess({ receivesDiskSynced: true }), b: stubProcess(), c: stubProcess() },
      diskSyncMs: 7,
      hash: true,
      latency: { kind: 'uniform', minMicros: 0, maxMicros: ms(50) },
      lossProbability: 0.1,
      duplicationProbability: 0.2,
      folds: [
        {
          id: 'kinds',
          entryKinds: 'everything',
          start: '',
          step: (seen, { kind }: TraceEntry) => `${seen as string} ${kind}`,
        },
      ],
    })
      .tell('a', timer('work', 40), persist(1, note('durable')), ...['b', 'c'].map((to) => send(to, 'hello')))
      .pause('b')
      .skew('c', { ratePpm: 1_200_000, offsetMs: 3 })
      .slow('a', 2, 30)
      .cut('a', 'c')
      .runFor(6);

  const captureView = (view: WorldView) => ({
    now: view.nowMicros,
    processes: view.addresses().map((address) => {
      const { status, state, data, disk, clock, timers, heldCount, slowFactor } = view.process(address)!;
      return { address, status, state, data, disk, clock, timers, heldCount, slowFactor };
    }),
    inFlight: view.inFlight(),
    rules: view.rules(),
  });

  it('is unaffected by later events, and can be restored repeatedly', () => {
    const world = createBusyRun();
    const snapshot = world.snapshot();
    const at = captureView(world.simulation.view);
    const ends = Array.from({ length: 3 }, () => {
      world.simulation.runUntil(ms(500));
      const end = [world.simulation.hash(), world.simulation.foldState('kinds'), captureView(world.simulation.view)];
      world.simulation.restore(snapshot);
      expect(captureView(world.simulation.view)).toEqual(at);
      return end;
    });
    expect(ends[1]).toEqual(ends[0]);
    expect(ends[2]).toEqual(ends[0]);
  });

  it('can be restored with another script, to branch the run', () => {
    const world = createKernelHarness({ processes: pair(), hash: true, script: [[20, { do: 'crash', target: 'b' }]] })
      .tell('a', timer('alarm', 5))
      .runFor(10);
    const snapshot = world.snapshot();
    const actions = [
      { atMicros: 0, command: tellCommand('a', timer('alarm', 5)) },
      { atMicros: ms(15), command: { do: 'crash', target: 'a' } },
    ];
    world.restore(snapshot, actions).runUntil(50);
    expect(world.trace('crashed').map(({ address }) => address)).toEqual(['a']);
    const fresh = createKernelHarness({
      processes: pair(),
      hash: true,
      script: actions.map((d) => [d.atMicros / 1000, d.command] as const),
    });
    expect(world.simulation.hash()).toBe(fresh.runUntil(50).simulation.hash());
  });
});
