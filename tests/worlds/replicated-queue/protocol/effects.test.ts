import { expect, test } from 'vitest';
import { Effects } from '../../../../src/worlds/replicated-queue/protocol/effects.ts';
import type { ServerEffect } from '../../../../src/worlds/replicated-queue/protocol/server.ts';

const some = (count: number, name: string): ServerEffect[] =>
  Array.from({ length: count }, (_, place) => ({
    kind: 'send',
    to: name,
    message: { kind: 'timeoutNow', term: place },
  }));

function collected(list: readonly ServerEffect[]): Effects {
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
