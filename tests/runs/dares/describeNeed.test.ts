import { expect, it } from 'vitest';
import { describeNeed } from '#runs/dares/describeNeed.ts';
import { type DareStage, typedConditions } from '#worlds/common/picture/dare.ts';
import { getPlayground, SETUP_IDS } from '../../support/playground/driver.ts';

const { level, count } = typedConditions();
const read = () => 0;

const describeAt = (stage: DareStage, values: readonly number[], heldMs = 0) =>
  describeNeed(stage, { metCount: 0, stageMicros: 0, window: [], values, heldMs })?.replaceAll('\u00a0', ' ');

const stage = {
  say: '',
  hint: '',
  when: [
    level('apps', read, { min: 2 }),
    count(({ window }) => `lost ${window?.left}`, read, { max: 0 }),
    count(({ missing, window }) => `done ${missing} ${window?.length}`, read, { min: 3 }),
  ],
};

it.each([
  { name: 'only the first unmet condition', values: [1, 1, 0], forMs: 8_000, heldMs: 0, need: 'apps' },
  { name: 'the seconds that are left, rounded up', values: [2, 1, 0], forMs: 8_000, heldMs: 7_500, need: 'lost 1 s' },
  { name: 'a short window in milliseconds', values: [2, 1, 0], forMs: 400, heldMs: 150, need: 'lost 250 ms' },
  { name: 'what a count lacks', values: [2, 0, 1], forMs: 8_000, heldMs: 0, need: 'done 2 8 s' },
  { name: 'a fractional count in whole numbers', values: [2, 0, 2.5], forMs: 8_000, heldMs: 0, need: 'done 1 8 s' },
  { name: 'a negative count as zero', values: [2, 0, -4], forMs: 8_000, heldMs: 0, need: 'done 3 8 s' },
])('describes $name', ({ values, forMs, heldMs, need }) => {
  expect(describeAt({ ...stage, forMs }, values, heldMs)).toBe(need);
});

it('asks only for time once all conditions are met', () => {
  expect(describeAt({ ...stage, forMs: 8_000 }, [2, 0, 3], 3_000)).toContain('5 s');
  expect(describeAt(stage, [2, 0, 3])).toBeUndefined();
});

/** A narrow phone has one line for it, and for a pointer to a notice. */
const MAX_NEED_LENGTH = 48;

it.each(SETUP_IDS)('%s has a short sentence for each way to miss each condition', (preset) => {
  for (const { when, ...rest } of getPlayground(preset).dares.flatMap(({ stages }) => stages))
    for (const condition of when) {
      const { min, max } = condition;
      const misses = [...(min === undefined ? [] : [0, min / 2]), ...(max === undefined ? [] : [max + 1])];
      for (const value of misses) {
        const need = describeAt({ ...rest, when: [condition] }, [value])!;
        expect(need).not.toMatch(/undefined|NaN|Infinity/);
        expect(need.length, need).toBeLessThanOrEqual(MAX_NEED_LENGTH);
      }
    }
});
