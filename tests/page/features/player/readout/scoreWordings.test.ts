import { expect, test } from 'vitest';
import { listWordings } from '#page/features/player/readout/scoreWordings.ts';
import type { Win } from '#page/features/session/score/win.ts';

const toWin = (kind: Win['kind']) =>
  ({ kind, headline: 'headline', brief: 'brief', detail: 'detail' }) as unknown as Win;

/** Each wording as its sentences, in reading order. */
const list = (kind: Win['kind'] | undefined, tone: 'alarm' | 'open', hasNews = true) =>
  listWordings({ now: 'now', hasNews, tone, win: kind && toWin(kind) }).map((lines) =>
    lines.flat().map(({ text }) => text),
  );

test('without a change, there is one sentence', () => {
  expect(list(undefined, 'alarm')).toEqual([['now']]);
});

test('without news, the win stands alone', () => {
  expect(list('helped', 'open', false)[0]).toEqual(['headline', 'detail']);
});

test.each(['alarm', 'open'] as const)('no wording of the tone %s shows a gain without its cost', (tone) => {
  const withGain = list('helped', tone).filter((texts) => texts.includes('headline') || texts.includes('brief'));
  expect(withGain.length).toBeGreaterThan(1);
  for (const texts of withGain) expect(texts).toContain('detail');
});

test('a warning outlasts a gain', () => {
  for (const texts of list('helped', 'alarm')) expect(texts[0]).toBe('now');
});

test('a change that has backfired always comes first', () => {
  for (const texts of list('hurt', 'alarm')) expect(['headline', 'brief']).toContain(texts[0]);
});
