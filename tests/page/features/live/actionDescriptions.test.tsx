import { expect, test } from 'vitest';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { describeParticipantAction, getActionTemplate } from '#page/features/controls/actionDescriptions.ts';
import { worlds } from '#worlds/registry/worlds.ts';

test('every command has a description, which uses only that command’s fields', () => {
  for (const world of worlds)
    for (const { do: verb, fields } of getCommands(world)) {
      const template = getActionTemplate(verb);
      expect(template, `${world.id}: ${verb}`).toBeDefined();
      for (const [, field] of template!.matchAll(/\{(\w+)\}/g)) expect(fields.map(({ name }) => name)).toContain(field);
    }
});

test('uses display names for targets and parameters', () => {
  const world = worlds.find(({ id }) => id === 'work-queue')!;
  expect(describeParticipantAction({ do: 'crash', target: 'worker-2' }, world)).toBe('killed worker 2');
  expect(describeParticipantAction({ do: 'set', parameter: 'failureProbability', value: 0.5 }, world)).toBe(
    'set “Failure rate” to 50%',
  );
});
