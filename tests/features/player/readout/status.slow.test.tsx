import { readFileSync } from 'node:fs';
import { beforeAll, expect, it, vi } from 'vitest';
import { playToVerdict } from '../../../../src/features/panels/playToVerdict.ts';
import { harmFinders, readStatus } from '../../../../src/features/player/readout/status.ts';
import { isSwitch } from '../../../../src/simulation/scenarios/fixRows.ts';
import { loadCatalogue } from '../../../../src/state/catalogues.ts';
import { WORLD_IDS } from '../../../../src/worlds/registry/ids.ts';
import { openPlayground } from '../../../support/playground/driver.ts';
import { createTestSession } from '../../panels/testSession.tsx';

/** Moments at which only the alarms, or only the harm rules, found a harm in 1.5.0. */
const cases = readFileSync('tests/features/player/readout/statusLine.tsv', 'utf8')
  .trim()
  .split('\n')
  .slice(1)
  .map((line) => line.split('\t'));

beforeAll(() => Promise.all([...harmFinders].flatMap(([worldId, { load }]) => [loadCatalogue(worldId), load()])));

it.each([...new Set(cases.map(([preset]) => preset!))])('names the harms of %s', (preset) => {
  const session = createTestSession(preset);
  for (const [, atMs, source, text] of cases.filter(([id]) => id === preset)) {
    session.getState().seek(Number(atMs) * 1_000);
    const status = readStatus(session, false);
    // The table doesn't count a fix's intended effect as an alarm. The line names it first, in the alarm's words.
    if (status.kind === 'alarm' && status.alarm.isIntended) expect(text).toMatch(/dead letter|rejected/);
    else expect(status, `at ${atMs} ms`).toMatchObject({ kind: source === 'alarm' ? 'alarm' : 'harm', text });
  }
});

it.each(WORLD_IDS)('finds no harm in the untouched playground of %s', (worldId) => {
  const player = openPlayground(worldId, 0);
  for (let sample = 0; sample < 100; sample++)
    expect(readStatus(player.wait(0.73).session, false)).toEqual({ kind: 'calm' });
});

it.each(WORLD_IDS)('needs the harm rules of %s only after the first action', (worldId) => {
  const getRules = vi.spyOn(harmFinders.get(worldId)!, 'get').mockReturnValue(undefined);
  const player = openPlayground(worldId);
  const before = readStatus(player.session, false);
  const after = readStatus(player.flip(player.playground.fixes.findLast(isSwitch)!.id).session, false);
  getRules.mockRestore();
  expect([before.kind, after.kind]).toEqual(['calm', 'loading']);
});

it('draws a total cumulatively, so that its line stays up after the harm has ended', () => {
  const player = openPlayground('sandbox-queue');
  const failureRate = player.playground.sliders[0]!.id;
  const { line, value } = player.slide(failureRate, 1).wait(5).slide(failureRate, 0).wait(10).read().meters[0]!;
  expect(value).toBeGreaterThan(0);
  expect(line.at(-1)).toBe(value);
  expect(line).toEqual(line.toSorted((a, b) => a - b));
});

it.each(['poison', 'slow-disk', 'six-consumers', 'lock-convoy'])(
  'never calls %s harmless, whose verdict is bad',
  (preset) => {
    const session = createTestSession(preset);
    const { world, scenario, seek } = session.getState();
    seek(playToVerdict(world, scenario, undefined).atMicros);
    expect(readStatus(session, false).kind).toBe('unmeasured');
  },
);
