import { expect, test } from 'vitest';
import { deedOf, deedWords } from '../../../src/features/live/deedWords.ts';
import { getCommands } from '../../../src/simulation/scenarios/commands.ts';
import { worlds } from '../../../src/worlds/index.ts';

test('there are words for all that somebody can do, and each names only what the command has', () => {
  for (const world of worlds)
    for (const { do: verb, fields } of getCommands(world)) {
      const deed = deedOf(verb);
      expect(deed, `${world.id}: ${verb}`).toBeDefined();
      for (const [, field] of deed!.matchAll(/\{(\w+)\}/g)) expect(fields.map(({ name }) => name)).toContain(field);
    }
});

test('names people’s own words for who and what', () => {
  const world = worlds.find(({ id }) => id === 'work-queue')!;
  expect(deedWords({ do: 'crash', target: 'worker-2' }, world)).toBe('crashed worker 2');
  expect(deedWords({ do: 'set', parameter: 'failureProbability', value: 0.5 }, world)).toBe('set failure rate to 50%');
});
