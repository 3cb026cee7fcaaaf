import { expect, test } from 'vitest';
import { createSession } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getPlaygroundPreset } from '../../support/playground/driver.ts';

test('a session that skips its event log has the same run, and no rows', () => {
  const scenario = getPlaygroundPreset('sandbox-retries');
  const options = { world: getWorld(scenario.world)!, scenario, viewMicros: 10_000_000, now: () => 0, hash: true };
  const [whole, skipped] = [createSession(options), createSession({ ...options, skipsEventLog: true })];
  expect(skipped.history().frontier.hash()).toBe(whole.history().frontier.hash());
  expect(whole.getState().queryEventLog({})).not.toEqual([]);
  expect(skipped.getState().queryEventLog({})).toEqual([]);
});
