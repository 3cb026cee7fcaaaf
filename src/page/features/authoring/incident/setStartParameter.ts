import type { Json } from '#engine/simulation/kernel/types.ts';
import { EMPTY_STORY } from '#engine/simulation/scenarios/authorsText.ts';
import { type EditableScenario, fromAllEntries, getAllEntries } from '#runs/playback/editableScenario.ts';
import type { Session } from '#runs/playback/session.ts';

/** Changes a number of the story's normal day, and starts the run again with the same actions. */
export const setStartParameter = (session: Session, name: string, value: Json): void =>
  session.getState().editFromStart((state) => withStartParameter(state, name, value));

/** Only a story has a normal day. The entries that bring the old number back follow. */
function withStartParameter(state: EditableScenario, name: string, value: Json): EditableScenario {
  const { scenario } = state;
  const all = getAllEntries(state);
  const changes = all.filter(({ entry }) => entry.do === 'set' && entry.parameter === name);
  const returns = changes.slice(1).filter(({ entry }) => entry.value === scenario.parameters[name]);
  const parameters = { ...scenario.parameters, [name]: value };
  return fromAllEntries(
    { ...state, scenario: { ...scenario, parameters, story: scenario.story ?? EMPTY_STORY }, tried: undefined },
    all.map((item) => (returns.includes(item) ? { ...item, entry: { ...item.entry, value } } : item)),
  );
}
