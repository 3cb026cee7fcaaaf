import { describe, expect, test } from 'vitest';
import { thumbnails as ofFailures } from '#page/app/thumbnails/failures.prepared.ts';
import { findRun, playToTellingMoment } from '#page/app/thumbnails/renderThumbnails.ts';
import { thumbnails as ofWorlds } from '#page/app/thumbnails/worlds.prepared.ts';
import { isAnswerRevealed } from '#page/state/runProgress.ts';

const pictures = { ...ofWorlds.byPreset, ...ofFailures.byPreset };

/** At this width, 14 px labels are still 6 px high on a card. */
const MAX_CROP_WIDTH_PX = 700;

describe('thumbnails', () => {
  test.each(Object.keys(pictures))('%s shows a detail of its run from before the answer', (preset) => {
    const { crop, marks } = pictures[preset]!;
    expect(marks.length).toBeGreaterThan(5);
    expect(crop.width).toBeLessThanOrEqual(MAX_CROP_WIDTH_PX);
    const scenario = findRun(preset);
    expect(isAnswerRevealed(scenario, playToTellingMoment(scenario))).toBe(false);
  });

  test('no label counts the finished or lost jobs', () => {
    const labels = [...ofWorlds.table, ...ofFailures.table].flatMap(({ text }) => text ?? []);
    expect(labels).toContain('album');
    expect(labels.filter((text) => /\d of \d|\d (done|lost)/.test(text))).toEqual([]);
  });

  test('a queue that fills the picture is part of its detail', () => {
    const labels = ofFailures.byPreset['noisy-tenant']!.marks.map((index) => ofFailures.table[index]!.text);
    expect(labels).toContain('queue');
  });

  test('the error for an unknown preset names it', () => {
    expect(() => findRun('nothing')).toThrow('no scenario "nothing"');
  });
});
