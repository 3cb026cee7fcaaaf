import { describe, expect, it } from 'vitest';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { createRungScenario, ladder } from '#worlds/work-queue/teaching/ladder.ts';
import { getPreset } from '../../../engine/curriculum/support/library.ts';
import { run } from './run.ts';

describe('the ladder', () => {
  const results = ladder.rungs.map((_, index) => run(createRungScenario(getPreset(ladder.preset), index)));
  const column = (figure: MetricId) => results.map((result) => Number(result.measures[figure]));

  it('has a numeric value in every column', () => {
    for (const { figure } of ladder.columns) for (const value of column(figure)) expect(value).not.toBeNaN();
  });

  it('loses fewer jobs on each rung, and none once there is a dead-letter queue', () => {
    const lost = column('lost');
    expect([...lost].sort((a, b) => b - a)).toEqual(lost);
    const [naive, immediate, requeue, backoff] = lost as [number, number, number, number];
    expect(naive).toBeGreaterThan(immediate);
    expect(immediate).toBeGreaterThan(requeue);
    expect(requeue).toBeGreaterThan(backoff);
    // Backoff can't save the poison job.
    expect(backoff).toBe(1);
    const deadLetterRung = ladder.rungs.findIndex((rung) => rung.id === 'dead-letters');
    expect(lost.slice(deadLetterRung)).toEqual([0, 0]);
    expect(column('deadLetters').slice(deadLetterRung)).toEqual([1, 1]);
  });

  it('has duplicates on every at-least-once rung until the effect is idempotent', () => {
    const twice = column('duplicates');
    expect(twice[0]).toBe(0);
    for (const count of twice.slice(1, -1)) expect(count).toBeGreaterThan(0);
    expect(twice.at(-1)).toBe(0);
  });
});
