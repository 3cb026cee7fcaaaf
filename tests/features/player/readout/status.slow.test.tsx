import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { playToVerdict } from '../../../../src/features/panels/playToVerdict.ts';
import { harmFinders, readStatus } from '../../../../src/features/player/readout/status.ts';
import { loadCatalogue } from '../../../../src/state/catalogues.ts';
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

it('draws a total cumulatively, so that its line stays up after the harm has ended', () => {
  const player = openPlayground('sandbox-queue');
  const failureRate = player.playground.sliders[0]!.id;
  const { meters } = player.slide(failureRate, 1).wait(5).slide(failureRate, 0).wait(10).read();
  const line = meters.find(({ outcome }) => outcome.id === 'lost')!.line.map(([, value]) => value);
  expect(line.at(-1)).toBeGreaterThan(0);
  expect(line.at(-1)).toBe(player.metric('lost'));
  expect(line).toEqual(line.toSorted((a, b) => a - b));
});

it.each(['poison', 'slow-disk', 'six-consumers', 'lock-convoy'])(
  'never calls %s harmless, whose verdict is bad',
  (preset) => {
    const session = createTestSession(preset);
    const { world, scenario, seek } = session.getState();
    seek(playToVerdict(world, scenario, undefined).atMicros);
    expect(readStatus(session, false)).toEqual({
      kind: 'calm',
      text: expect.stringMatching(/^(No|\d+) \w+ \w+ in the last /),
    });
  },
);

it('counts a scenario’s recent work, and leaves an idle run to its headline', () => {
  const session = createTestSession('sandbox-stream');
  const [before, after] = [10_000_000, 20_000_000].map((micros) => {
    session.getState().seek(micros);
    return session.getState().frame.metrics.get('completions')!.value!;
  });
  expect(readStatus(session, false)).toMatchObject({
    text: expect.stringMatching(`^${after! - before!} records done in the last 10 s`),
  });
  const idle = createTestSession('herd');
  idle.getState().seek(idle.getState().untilMicros);
  expect(readStatus(idle, false)).toEqual({ kind: 'calm', text: '' });
});
