import { describe, expect, it } from 'vitest';
import { FoldRunner } from '#engine/simulation/kernel/fold.ts';
import type { Fold, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';

const VIEW = {} as WorldView;
const ENTRY_KINDS = ['crashed'];
const crashed: TraceEntry = { id: 1, atMicros: 5, kind: 'crashed', address: 'worker-1', causeId: 0, data: {} };

function feed(runner: FoldRunner, entry: TraceEntry): void {
  runner.step(runner.listeners(entry.kind), entry, VIEW);
}

describe('folds over a trace', () => {
  it('gives folds that differ only in id the same state, and counts each entry once', () => {
    const shared: Omit<Fold, 'id'> = { entryKinds: ENTRY_KINDS, start: 0, step: (count) => (count as number) + 1 };
    const runner = new FoldRunner([{ id: 'first', ...shared } as Fold, { id: 'second', ...shared } as Fold]);
    feed(runner, crashed);
    expect([runner.state('first'), runner.state('second')]).toEqual([1, 1]);
  });

  it('keeps folds separate if their start states or entry kinds differ', () => {
    const step = (count: unknown) => (count as number) + 1;
    const runner = new FoldRunner([
      { id: 'fromZero', entryKinds: ENTRY_KINDS, start: 0, step } as Fold,
      { id: 'fromTen', entryKinds: ENTRY_KINDS, start: 10, step } as Fold,
      { id: 'deaf', entryKinds: ['restarted'], start: 0, step } as Fold,
      { id: 'everything', entryKinds: 'everything', start: 0, step } as Fold,
    ]);
    feed(runner, crashed);
    feed(runner, { ...crashed, id: 2, kind: 'paused' });
    const states = ['fromZero', 'fromTen', 'deaf', 'everything'].map((id) => runner.state(id));
    expect(states).toEqual([1, 11, 0, 2]);
  });
});
