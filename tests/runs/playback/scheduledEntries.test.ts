import { expect, it } from 'vitest';
import { type EditableScenario, withActions, withEntriesReplaced } from '#runs/playback/editableScenario.ts';

it('keeps an edited end before a new action, even after the edit state was stored', () => {
  const outage = { atMs: 1_000, do: 'outage' };
  const state = { scenario: { script: [outage] }, own: [true], off: [] } as unknown as EditableScenario;
  const edited = withEntriesReplaced(state, [0], [outage, { atMs: 9_000, do: 'recover' }]);
  const { scenario } = withActions(JSON.parse(JSON.stringify(edited)), 2_000_000, [{ do: 'submit' }]);
  expect(scenario.script.map((entry) => entry.do)).toEqual(['outage', 'submit', 'recover']);
});
