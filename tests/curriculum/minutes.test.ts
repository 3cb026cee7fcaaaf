import { describe, expect, it } from 'vitest';
import type { RunSheetRow } from '../../src/curriculum/lesson.ts';
import { lessonData } from './support/lessonData.ts';
import { getPreset } from './support/library.ts';
import { readStage } from './support/readStage.ts';

/** The speed of careful reading. */
const WORDS_PER_MINUTE = 200;
/** Minutes to bet, and to look at the final picture. */
const MINUTES_PER_BET = 0.75;
/** Minutes to write an answer, and to hear two or three. */
const MINUTES_PER_QUESTION = 4;
/** Spare minutes per row of the run sheet. */
const MARGIN_MINUTES = 1;

function playbackMinutes(presets: readonly string[]): number {
  return presets.reduce((sum, id) => {
    const { untilMs, opensAtMs = 0, speed } = getPreset(id);
    return sum + (untilMs - opensAtMs) / speed / 60_000;
  }, 0);
}

const requiredMinutes = ({ presets, questions = [] }: RunSheetRow): number =>
  playbackMinutes(presets) +
  MINUTES_PER_BET * presets.length +
  MINUTES_PER_QUESTION * questions.length +
  MARGIN_MINUTES;

const unique = <Item>(items: readonly Item[]): readonly Item[] => [...new Set(items)];

describe.each(lessonData)('the schedule of $lesson.title', ({ lesson, runSheet, shortSheets }) => {
  it('gives each row time for its runs, its questions and a margin', () => {
    const tight = [runSheet, ...shortSheets]
      .flat()
      .filter((row) => row.presets.length + (row.questions ?? []).length > 0 && requiredMinutes(row) > row.minutes)
      .map((row) => `minute ${row.fromMinute}: ${requiredMinutes(row).toFixed(1)} of ${row.minutes}`);
    expect(tight).toEqual([]);
  });

  it('gives each stage time for its runs, text and questions', async () => {
    for (const stage of lesson.stages) {
      const { core } = await readStage(stage);
      const needed =
        core.words / WORDS_PER_MINUTE + playbackMinutes(core.presets) + MINUTES_PER_QUESTION * core.questions.length;
      expect(needed, stage.title).toBeLessThanOrEqual(stage.minutes);
    }
  });

  it('has a core path of six to eight runs and four questions', () => {
    const runs = unique(runSheet.flatMap(({ presets }) => presets));
    expect(runs.length).toBeGreaterThanOrEqual(6);
    expect(runs.length).toBeLessThanOrEqual(8);
    expect(unique(runSheet.flatMap(({ questions = [] }) => questions))).toHaveLength(4);
  });

  it('follows the cards that are not collapsed, in order', async () => {
    for (const stage of lesson.stages) {
      const rows = runSheet.filter((row) => row.stage === stage.id);
      const { core } = await readStage(stage);
      expect(core.presets, stage.title).toEqual(unique(rows.flatMap(({ presets }) => presets)));
      expect(stage.opens, stage.title).toBe(core.presets[0] ?? stage.opens);
      expect(core.questions, stage.title).toEqual(rows.flatMap(({ questions = [] }) => questions));
    }
  });
});
