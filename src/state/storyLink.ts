import { microsToMs } from '../simulation/kernel/time.ts';
import type { LinkView } from '../simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '../simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { toStoryRequest } from '../stories/storyRequest.ts';
import { PLAYGROUND_PANEL_ID } from './panelIds.ts';
import { toStoryLink } from './route.ts';

type StoryView = { readonly [key in 'viewMs' | 'tried' | 'theme' | 'ui']?: LinkView[key] | undefined };

/**
 * The link to the story of a playground's run. `write` makes a `#/play?…` link. A story has no card, view or dare, and
 * its link always names a moment: the view's, or else the story's end.
 */
export function writeStoryLink(
  scenario: Scenario,
  { viewMs, tried, theme, ui }: StoryView,
  write: (scenario: Scenario, view: LinkView) => string | undefined,
): string | undefined {
  const request = toStoryRequest(scenario, viewMs);
  const momentMs = viewMs ?? microsToMs(request.endMicros);
  const link = write(momentMs > scenario.untilMs ? request.scenario : scenario, {
    viewMs: momentMs,
    ...(tried && { tried }),
    ...(!isPlaygroundPreset(scenario) && { panel: PLAYGROUND_PANEL_ID }),
    ...(theme && { theme }),
    ...(ui && { ui }),
  });
  return link && toStoryLink(link);
}
