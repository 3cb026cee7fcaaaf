import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createDeque, emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { countNewObjects, reachableFrom } from '../../../support/reachability.ts';

const step = fc.oneof(
  { weight: 4, arbitrary: fc.constant({ do: 'pushBack' as const }) },
  { weight: 2, arbitrary: fc.constant({ do: 'pushFront' as const }) },
  { weight: 4, arbitrary: fc.constant({ do: 'popFront' as const }) },
  { weight: 1, arbitrary: fc.integer({ min: 2, max: 5 }).map((divisor) => ({ do: 'filter' as const, divisor })) },
  { weight: 1, arbitrary: fc.integer({ min: 0, max: 90 }).map((count) => ({ do: 'popMany' as const, count })) },
  { weight: 1, arbitrary: fc.integer({ min: 0, max: 90 }).map((count) => ({ do: 'pushMany' as const, count })) },
  { weight: 1, arbitrary: fc.nat().map((which) => ({ do: 'goBack' as const, which })) },
);

describe('PersistentDeque', () => {
  it('behaves like an array under any operations, and never mutates earlier versions', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
        const versions: [PersistentDeque<number>, number[]][] = [[emptyDeque(), []]];
        let [deque, model] = versions[0]!;
        let next = 0;
        const pop = () => {
          const popped = deque.popFront();
          expect(popped?.[0]).toBe(model[0]);
          if (popped === undefined) return;
          deque = popped[1];
          model = model.slice(1);
        };
        const pushBack = () => {
          deque = deque.pushBack(next);
          model = [...model, next];
          next += 1;
        };
        for (const s of steps) {
          if (s.do === 'pushBack') pushBack();
          else if (s.do === 'pushFront') {
            deque = deque.pushFront(next);
            model = [next, ...model];
            next += 1;
          } else if (s.do === 'popFront') pop();
          else if (s.do === 'popMany') for (let i = 0; i < s.count; i += 1) pop();
          else if (s.do === 'pushMany') for (let i = 0; i < s.count; i += 1) pushBack();
          else if (s.do === 'filter') {
            deque = deque.filter((x) => x % s.divisor !== 0);
            model = model.filter((x) => x % s.divisor !== 0);
          } else [deque, model] = versions[s.which % versions.length]!;
          expect(deque.size).toBe(model.length);
          expect(deque.front).toBe(model[0]);
          expect(deque.back).toBe(model.at(-1));
          versions.push([deque, model]);
        }
        for (const [version, content] of versions) {
          expect([...version]).toEqual(content);
          expect(version.toArray()).toEqual(content);
        }
      }),
    );
  });

  it('returns undefined when empty', () => {
    expect(emptyDeque().popFront()).toBeUndefined();
    expect(emptyDeque().front).toBeUndefined();
    expect(createDeque([]).popFront()).toBeUndefined();
    expect(createDeque([1]).popFront()![1].popFront()).toBeUndefined();
  });

  it('can hold undefined items', () => {
    const deque = createDeque([undefined, 2]);
    expect(deque.popFront()?.[0]).toBeUndefined();
    expect(deque.popFront()?.[1].size).toBe(1);
  });

  it('needs little extra memory for a changed version, and releases popped items', () => {
    const item = (n: number) => ({ n });
    let deque = emptyDeque<{ n: number }>();
    for (let i = 0; i < 1_000; i += 1) deque = deque.pushBack(item(i));
    expect(countNewObjects(deque, deque.pushBack(item(1_000)))).toBeLessThan(50);
    expect(countNewObjects(deque, deque.pushFront(item(-1)))).toBeLessThan(50);
    deque = deque.popFront()![1];
    expect(countNewObjects(deque, deque.popFront()![1])).toBeLessThan(50);
    for (let left = 999; left > 1; left -= 1) {
      deque = deque.popFront()![1];
      const held = [...reachableFrom(deque)].filter((object) => 'n' in object).length;
      expect(held).toBeLessThanOrEqual(2 * deque.size + 32);
    }
  });
});
