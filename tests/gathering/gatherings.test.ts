import { expect, test } from 'vitest';
import { CAPS } from '../../src/gathering/caps.ts';
import type { Listener } from '../../src/gathering/gathering.ts';
import { Gatherings } from '../../src/gathering/gatherings.ts';

const createListener = (): Listener => ({ role: 'phone', heard: 0, tell: () => true });

test('deletes only sessions that have been empty for half an hour', () => {
  const registry = new Gatherings();
  const leave = registry.begin('left', 'first', 0)!.listen(createListener(), 'a', 0)!;
  registry.begin('used', 'first', 0)!.listen(createListener(), 'a', 0);
  leave(0);
  registry.count(CAPS.emptyMs);
  expect(registry.find('left')).toBeDefined();
  registry.count(CAPS.emptyMs + 1);
  expect(registry.find('left')).toBeUndefined();
  expect(registry.find('used')).toBeDefined();
});

test('evicts empty sessions to make space, and keeps those with participants', () => {
  const registry = new Gatherings();
  registry.begin('with people', 'first', 0)!.listen(createListener(), 'a', 0);
  // Flood the server with sessions.
  for (let one = 0; one < CAPS.gatherings * 2; one++) registry.begin(`${one}`, 'first', 0);
  expect(registry.find('with people')).toBeDefined();
  expect(registry.find('0')).toBeUndefined();
  expect(registry.begin('another', 'first', 0)).toBe(registry.find('another'));
});

test('has capacity until every session has participants', () => {
  const registry = new Gatherings();
  const leave = Array.from({ length: CAPS.gatherings }, (_, one) => {
    expect(registry.hasPlace()).toBe(true);
    return registry.begin(`${one}`, 'first', 0)!.listen(createListener(), 'a', 0)!;
  });
  expect(registry.hasPlace()).toBe(false);
  expect(registry.begin('another', 'first', 0)).toBeUndefined();
  leave[7]!(0);
  expect(registry.begin('another', 'first', 0)).toBeDefined();
  expect(registry.find('7')).toBeUndefined();
});
