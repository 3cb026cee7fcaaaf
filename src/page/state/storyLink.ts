import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { canBePlayground } from '#runs/playback/playground.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import { PLAYGROUND_PANEL_ID } from './panelIds.ts';
import { toStoryLink } from './route.ts';

export type ToldRun = { readonly scenario: Scenario; readonly isPlayground: boolean };

type StoryView = { readonly [key in 'viewMs' | 'tried' | 'theme' | 'ui']?: LinkView[key] | undefined };

export const opensAsPlayground = (scenario: Scenario, { panel }: LinkView): boolean =>
  (isPlaygroundPreset(scenario) || panel === PLAYGROUND_PANEL_ID) && canBePlayground(scenario);

/** We draft the story of a playground's run. Any other run needs its author's words. */
export const hasStory = ({ scenario: { story, stops = [] }, isPlayground }: ToldRun): boolean =>
  isPlayground || story !== undefined || stops.length > 0;

/**
 * The link to a run's story. `write` makes a `#/play?…` link. A story has no card, view or dare, and a playground's
 * link always names a moment: the view's, or else the story's end.
 */
export function writeStoryLink(
  { scenario, isPlayground }: ToldRun,
  { viewMs, tried, theme, ui }: StoryView,
  write: (scenario: Scenario, view: LinkView) => string | undefined,
): string | undefined {
  const request = toStoryRequest(scenario, viewMs);
  const momentMs = viewMs ?? microsToMs(request.endMicros);
  const link = write(isPlayground && momentMs > scenario.untilMs ? request.scenario : scenario, {
    ...(isPlayground && { viewMs: momentMs, ...(tried && { tried }) }),
    ...(isPlayground && !isPlaygroundPreset(scenario) && { panel: PLAYGROUND_PANEL_ID }),
    ...(theme && { theme }),
    ...(ui && { ui }),
  });
  return link && toStoryLink(link);
}
