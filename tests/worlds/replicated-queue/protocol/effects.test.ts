import { expect, test } from 'vitest';
import type { Effect } from '../../../../src/kernel/types.ts';
import { Effects } from '../../../../src/worlds/replicated-queue/protocol/effects.ts';

const some = (count: number, name: string): Effect[] =>
  Array.from({ length: count }, (_, place) => ({ kind: 'cancelTimer', name: `${name}${place}` }));

function collected(list: readonly Effect[]): Effects {
  const effects = new Effects();
  for (const effect of list) effects.push(effect);
  return effects;
}

test('effects keep their order, however many follow however many', () => {
  for (let first = 0; first <= 4; first++)
    for (let second = 0; second <= 4; second++) {
      const effects = collected(some(first, 'a'));
      effects.pushAll(collected(some(second, 'b')));
      expect(effects.list()).toEqual([...some(first, 'a'), ...some(second, 'b')]);
      expect(effects.isEmpty).toBe(first + second === 0);
    }
});
