import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { createAddress } from '../../state/links.ts';
import { openAfresh } from '../../state/navigation.ts';
import { SAVED_STORY_KEY } from '../../state/route.ts';
import { type ToldRun, writeStoryLink } from '../../state/storyLink.ts';
import { readScreenState } from '../screens/screenHistory.ts';

/* The editor has the story's own address, so its history entry holds what only the author's browser should know. */

export const EDITOR_STATE_KEY = 'storyEditor';

export const isEditorEntry = (query: URLSearchParams): boolean =>
  readScreenState(EDITOR_STATE_KEY) !== undefined || query.has(SAVED_STORY_KEY);

/** Opens the editor with its picture at `atMs`. */
export function editStory(run: ToldRun, view: LinkView, atMs = view.viewMs): void {
  const link = writeStoryLink(run, view, createAddress);
  if (link !== undefined) openAfresh(link, { [EDITOR_STATE_KEY]: { atMs } });
}
