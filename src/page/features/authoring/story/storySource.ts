import { EMPTY_STORY, getStoryText, withholdExplanations } from '#engine/simulation/scenarios/authorsText.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { withStaleTextsMarked } from '#runs/playback/staleTexts.ts';
import { getLoadedPreset, getLoadedWorld } from '../../../state/catalogues.ts';
import { createRunKey } from '../../../state/drafts.ts';
import type { OpenLinkResult } from '../../../state/openLink.ts';
import { SAVED_STORY_KEY } from '../../../state/route.ts';
import { getStoryDraft, openSavedStory } from '../../../state/savedStories.ts';
import { readScreenState } from '../../screens/screenHistory.ts';
import { withholdRightAnswer, withholdSteps } from '../../story/openedStory.ts';
import { EDITOR_STATE_KEY } from '../../story/stateKeys.ts';
import { openAddress } from '../../story/WithWorld.tsx';

/** Where the editor's story comes from: its saved `text`, or else the address. */
export type StorySource = {
  readonly key: string;
  readonly text: string | undefined;
  /** The address has the run for the saved words, because the author comes from the player. */
  readonly hasNewRun: boolean;
};

export function findStorySource(query: URLSearchParams): StorySource {
  const state = readScreenState(EDITOR_STATE_KEY);
  const given = query.get(SAVED_STORY_KEY) ?? state?.key;
  const key = typeof given === 'string' ? given : createRunKey();
  const text = getStoryDraft(key).read();
  return { key, text, hasNewRun: text !== undefined && state?.isFromPlayer === true };
}

/** The player may have an earlier wording, so only its run counts, with the names and the end that its form can change. */
function withSavedWords(run: Scenario, saved: Scenario): Scenario {
  const { shownWhen, watch, untilMs } = saved;
  const names = (run.names ?? saved.names) && { ...saved.names, ...run.names };
  const merged = withStaleTextsMarked(
    { ...run, ...getStoryText(saved), names, shownWhen, watch, untilMs: Math.max(untilMs, run.untilMs) },
    { opened: saved, preset: getLoadedPreset(run.preset), world: getLoadedWorld(run.world)! },
  );
  const endMs = run.story?.stale ? run.story.endMs : EMPTY_STORY.endMs;
  if (merged.story === undefined || endMs === EMPTY_STORY.endMs || endMs === merged.story.endMs) return merged;
  return withStoryEnd(merged, endMs);
}

/** Another end makes another run, so all of the author's words need a review. */
const withStoryEnd = ({ story, stops, answers, ...run }: Scenario, endMs: number): Scenario => ({
  ...run,
  story: { ...withholdExplanations(story!), endMs, stale: true },
  ...(stops && { stops: withholdSteps(stops) }),
  ...(answers && { answers: withholdRightAnswer(answers) }),
});

export function openStorySource({ text, hasNewRun }: StorySource, query: URLSearchParams): OpenLinkResult {
  if (text === undefined && !query.has(SAVED_STORY_KEY)) return openAddress(query);
  const saved = openSavedStory(text);
  if (!hasNewRun || !saved.ok) return saved;
  const linked = openAddress(query);
  if (!linked.ok) return linked;
  return accept({ ...linked.value, scenario: withSavedWords(linked.value.scenario, saved.value.scenario) });
}
