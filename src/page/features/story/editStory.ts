import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { createAddress } from '../../state/links.ts';
import { NEW_STORY_STATE, openAfresh } from '../../state/navigation.ts';
import { parseRoute, SAVED_STORY_KEY } from '../../state/route.ts';
import { type ToldRun, writeStoryLink } from '../../state/storyLink.ts';
import { readScreenState } from '../screens/screenHistory.ts';
import { EDITOR_STATE_KEY, STORY_STATE_KEY } from './stateKeys.ts';

/*
 * The editor has the story's own address, so history entries hold what only the author's browser should know. A saved
 * story's key travels in them between the editor, the reader's page and the player.
 */

export const isEditorEntry = (query: URLSearchParams): boolean =>
  readScreenState(EDITOR_STATE_KEY) !== undefined || query.has(SAVED_STORY_KEY);

/** The key of the user's own story, if the editor has led to this history entry. */
export function readOwnStoryKey(): string | undefined {
  const key = readScreenState(STORY_STATE_KEY)?.key;
  return typeof key === 'string' ? key : undefined;
}

/** Opens the user's own story in the player or on the reader's page. With `hasForm`, the player has the form of *Tell your incident*. */
export const openOwnStory = (address: string, key: string, hasForm = false): void =>
  openAfresh(address, { [STORY_STATE_KEY]: { key }, ...(hasForm && NEW_STORY_STATE) });

/** Opens the editor with its picture at `atMs`. */
export function editStory(run: ToldRun, view: LinkView, atMs = view.viewMs): void {
  const link = writeStoryLink(run, view, createAddress);
  const key = run.scenario.story && readOwnStoryKey();
  const isFromPlayer = parseRoute(location.hash).page !== 'story';
  if (link !== undefined) openAfresh(link, { [EDITOR_STATE_KEY]: { atMs, key, isFromPlayer } });
}
