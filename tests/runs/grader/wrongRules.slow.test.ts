import { describe, expect, it } from 'vitest';
import { getEntriesOfKind } from '#engine/narration/entries.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { gradeVersion } from '#runs/grader/gradeVersion.ts';
import { world } from '#worlds/leader-election/world.ts';
import { getFailures } from '../../support/gradeRule.ts';
import { WRONG_RULES } from '../../support/wrongRules.ts';

/** A link to a failure stores its explanation, and the scenario format limits that. */
const MAX_STOP_TEXT_LENGTH = 300;

describe.each(WRONG_RULES)('$id', ({ exercise, rules }) => {
  it.each(rules)('names the mistake of $name, and no other', ({ check, says, rule }) => {
    const failures = getFailures<never>(exercise, rule);
    expect(failures[check]).toMatch(says);
    const otherMistakes = rules.filter((other) => other.says.source !== says.source);
    for (const other of otherMistakes) expect(failures[check]).not.toMatch(other.says);
    for (const text of Object.values(failures)) expect(text.length).toBeLessThanOrEqual(MAX_STOP_TEXT_LENGTH);
    expect(Object.values(failures).join()).not.toMatch(/undefined|NaN|fencing/);
  });
});

it('shows no fencing in the lease exercise, because the workshop teaches it later', () => {
  for (const { scenario } of gradeVersion({ exercise: 'may-still-act', version: 'starter' }))
    expect(getEntriesOfKind(recordRun(scenario, world), 'writeRefused')).toEqual([]);
});
