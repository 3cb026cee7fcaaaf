import { describe, expect, it } from 'vitest';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { gossipWorld } from '../../../support/gossip.ts';
import { createKernelHarness, ms, note, persist, stubProcess } from '../../../support/kernelHarness.ts';

/** A process that records the disk that it boots from. */
const reader = () =>
  stubProcess({ onBoot: (disk) => [note('booted', { disk: (disk as string | undefined) ?? 'empty' })] });
const pair = () => ({ a: reader(), b: reader() });
const disks = (world: ReturnType<typeof createKernelHarness>) =>
  world.trace('booted').map(({ address, disk }) => [address, disk]);

describe('a start state', () => {
  it('provides the initial disks, and other processes boot with an empty one', () => {
    const world = createKernelHarness({ processes: pair(), start: { b: 'term 7' } });
    expect(disks(world)).toEqual([
      ['a', 'empty'],
      ['b', 'term 7'],
    ]);
    expect(world.trace('started', 'restarted').map(({ kind, causeId }) => [kind, causeId])).toEqual([
      ['started', 0],
      ['started', 0],
    ]);
    expect(world.disk('b')).toBe('term 7');
  });

  it('is durable like any other disk: a restart boots from it, a write replaces it', () => {
    const world = createKernelHarness({ processes: pair(), start: { b: 'term 7' } })
      .crash('b')
      .restart('b')
      .tell('b', persist('term 8'))
      .crash('b')
      .restart('b')
      .runFor(1);
    expect(disks(world).slice(2)).toEqual([
      ['b', 'term 7'],
      ['b', 'term 8'],
    ]);
  });

  it('does not apply to processes that join or rejoin later', () => {
    const world = createKernelHarness({
      processes: { ...pair(), c: reader() },
      start: { b: 'term 7', c: 'term 9' },
      parameters: { late: false, gone: false },
      present: (address, { late, gone }) => (address === 'c' ? late === true : address !== 'b' || gone === false),
    })
      .set('late', true)
      .crash('b')
      .set('gone', true)
      .set('gone', false)
      .runFor(1);
    expect(disks(world).slice(2)).toEqual([
      ['c', 'empty'],
      ['b', 'empty'],
    ]);
  });

  it('is overridden by a restored snapshot', () => {
    const world = createKernelHarness({ processes: pair(), start: { b: 'term 7' } }).tell('b', persist('term 8'));
    const snapshot = world.snapshot();
    const other = createKernelHarness({ processes: pair(), start: { b: 'term 1' } }).restore(snapshot);
    expect(other.disk('b')).toBe('term 8');
  });

  it('can depend on the initial parameters', () => {
    const world = {
      ...gossipWorld(),
      startDisks: (start: unknown, { nodes }: { [name: string]: unknown }) =>
        new Map([['node-1', { known: (start as number) + (nodes as number) }]]),
    };
    const parameters = { nodes: 3, chatterMs: 20 };
    const simulation = createSimulation({ world, parameters, seed: 1, script: [], start: 100 });
    expect(simulation.view.process('node-1')?.data).toMatchObject({ known: 103 });
  });

  it('is rejected if the world does not support one', () => {
    const { startDisks: _, ...world } = gossipWorld();
    const options = { world, parameters: { nodes: 3, chatterMs: 20 }, seed: 1, script: [] };
    expect(() => createSimulation({ ...options, start: {} })).toThrow(/the world gossip takes no given state/);
    expect(() => createSimulation(options).runUntil(ms(1))).not.toThrow();
  });
});
