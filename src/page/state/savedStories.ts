import { tryParseJson } from '#common/utils/values.ts';
import { ENGINE_VERSION } from '#engine/simulation/scenarios/engine.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Json, Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import { getWorldIdFromInput } from '#worlds/registry/inputWorld.ts';
import { readFileView } from './fileView.ts';
import type { OpenLinkResult } from './openLink.ts';
import { SAVED_STORY_KEY } from './route.ts';
import { getDraft } from './texts/draft.ts';
import { listTextKeys } from './texts/savedText.ts';
import { STORY_PREFIX } from './texts/textKeys.ts';
import { getWorldModule } from './worldModules.ts';

/* The user's own stories are drafts, with versions. A story's text is its scenario file. */

export const getStoryDraft = (key: string) => getDraft(STORY_PREFIX + key);

/** Newest first, including the deleted ones. */
export const listStoryKeys = (): readonly string[] =>
  listTextKeys(STORY_PREFIX)
    .map((key) => key.slice(STORY_PREFIX.length))
    .sort()
    .reverse();

/** All of the author's words, which can be read without loading the story's world. */
export function listWords({ title, question, answers, stops, story }: Partial<Scenario>): readonly string[] {
  const steps = Array.isArray(stops) ? stops.map((stop) => !stop?.drafted && stop?.why) : [];
  const bet = Array.isArray(answers) ? answers.flatMap((answer) => [answer?.text, answer?.because]) : [];
  return [title, story?.why?.text, story?.help?.text, ...steps, question, ...bet].filter(
    (words) => typeof words === 'string',
  );
}

/** Undefined unless the text is a story's file. Only `openSavedStory` validates the rest. */
export function parseStory(text: string | undefined): (Partial<Scenario> & Pick<Scenario, 'title'>) | undefined {
  const content = tryParseJson(text ?? '') as Json | undefined;
  const isStory = isJsonObject(content) && typeof content.title === 'string' && isJsonObject(content.story);
  return isStory ? (content as unknown as Scenario) : undefined;
}

export function openSavedStory(text: string | undefined): OpenLinkResult {
  const content = parseStory(text) as Json | undefined;
  if (content === undefined)
    return refuse(SAVED_STORY_KEY, 'this story isn’t saved in this browser, so ask its author for its file');
  const worldId = getWorldIdFromInput(content);
  if (!worldId.ok) return worldId;
  const module = getWorldModule(worldId.value);
  const catalogue = module.get()?.catalogue;
  if (catalogue === undefined) return { missingWorld: module };
  const scenario = checkScenario(content, catalogue);
  if (!scenario.ok) return scenario;
  const world = catalogue.worlds.find(({ id }) => id === worldId.value)!;
  const view = readFileView(content, { world, untilMs: scenario.value.untilMs });
  return view.ok ? accept({ scenario: scenario.value, view: view.value ?? {}, engine: ENGINE_VERSION }) : view;
}
