import { expect, test } from 'vitest';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import type { Listener } from '#runs/live-protocol/liveSession.ts';
import { LiveSessionRegistry } from '#runs/live-protocol/liveSessionRegistry.ts';

const createListener = (): Listener => ({ role: 'phone', lastVersion: 0, send: () => true });

test('deletes only sessions that have been empty for half an hour', () => {
  const registry = new LiveSessionRegistry();
  const leave = registry.create('left', 'first', 0)!.subscribe(createListener(), 'a', 0)!;
  registry.create('used', 'first', 0)!.subscribe(createListener(), 'a', 0);
  leave(0);
  registry.tick(LIVE_LIMITS.emptySessionTtlMs);
  expect(registry.find('left')).toBeDefined();
  registry.tick(LIVE_LIMITS.emptySessionTtlMs + 1);
  expect(registry.find('left')).toBeUndefined();
  expect(registry.find('used')).toBeDefined();
});

test('evicts empty sessions to make space, and keeps those with participants', () => {
  const registry = new LiveSessionRegistry();
  registry.create('with people', 'first', 0)!.subscribe(createListener(), 'a', 0);
  // Flood the server with sessions.
  for (let one = 0; one < LIVE_LIMITS.maxSessions * 2; one++) registry.create(`${one}`, 'first', 0);
  expect(registry.find('with people')).toBeDefined();
  expect(registry.find('0')).toBeUndefined();
  expect(registry.create('another', 'first', 0)).toBe(registry.find('another'));
});

test('has capacity until every session has participants', () => {
  const registry = new LiveSessionRegistry();
  const leave = Array.from({ length: LIVE_LIMITS.maxSessions }, (_, one) => {
    expect(registry.hasCapacity()).toBe(true);
    return registry.create(`${one}`, 'first', 0)!.subscribe(createListener(), 'a', 0)!;
  });
  expect(registry.hasCapacity()).toBe(false);
  expect(registry.create('another', 'first', 0)).toBeUndefined();
  leave[7]!(0);
  registry.tick(LIVE_LIMITS.participantGraceMs);
  expect(registry.create('another', 'first', 0)).toBeDefined();
  expect(registry.find('7')).toBeUndefined();
});
