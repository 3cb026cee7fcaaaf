import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { endingAt } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { readFileView } from '#page/state/fileView.ts';
import { opensAsPlayground } from '#page/state/storyLink.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import type { ScenarioInput } from './input.ts';

/** A playground's run goes on for ever, but a story's link or file ends where the story does. */
export function endingWithStory({ scenario, view, fileContent, isStory }: ScenarioInput, world: World): Scenario {
  const fileView = readFileView(fileContent ?? null, { world, untilMs: scenario.untilMs });
  const shown = (fileView.ok && fileView.value) || view;
  if (!(isStory || scenario.story) || !opensAsPlayground(scenario, shown)) return scenario;
  const request = toStoryRequest(scenario, shown.viewMs);
  return endingAt(request.scenario, Math.ceil(microsToMs(request.endMicros)));
}
