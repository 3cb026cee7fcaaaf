import { expect, it } from 'vitest';
import { readStatus } from '#page/features/player/readout/status.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { openPlayground } from '../../../../support/playground/driver.ts';
import { createTestSession } from '../../session/testSession.tsx';

it.each([
  ['broker-dies', { kind: 'alarm' }],
  ['naive', { kind: 'violation', id: 'noJobLost' }],
  ['figure-8', { kind: 'violation' }],
  ['exponential', { kind: 'calm' }],
])('at the verdict of %s, the status is %j', async (preset, expected) => {
  const session = createTestSession(preset);
  const { world, scenario, seek } = session.getState();
  await loadCatalogue(world.id);
  seek(playToVerdict(world, scenario, undefined).atMicros);
  expect(readStatus(session, false)).toMatchObject(expected);
});

it('draws a total cumulatively, so that its line stays up after the harm has ended', () => {
  const player = openPlayground('sandbox-queue');
  const failureRate = player.playground.sliders[0]!.id;
  const { meters } = player.slide(failureRate, 1).wait(5).slide(failureRate, 0).wait(10).read();
  const line = meters.find(({ outcome }) => outcome.id === 'lost')!.line.map(([, value]) => value);
  expect(line.at(-1)).toBeGreaterThan(0);
  expect(line.at(-1)).toBe(player.metric('lost'));
  expect(line).toEqual(line.toSorted((a, b) => a - b));
});
