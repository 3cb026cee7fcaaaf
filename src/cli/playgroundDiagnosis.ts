import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { opensAsPlayground } from '#page/state/storyLink.ts';
import type { LeadingDiagnosis } from '#runs/analysis/fixes/findFixes.ts';
import { diagnoseStory } from '#runs/stories/diagnosis.ts';
import { toWhyRequest } from '#runs/stories/storyRequest.ts';
import type { LoadedScenario } from './context.ts';

/** What the story of a playground's run says up to a moment. Undefined for any other run. */
export function diagnosePlayground(
  { link }: LoadedScenario,
  scenario: Scenario,
  endMicros: Micros,
): LeadingDiagnosis | undefined {
  if (!opensAsPlayground(scenario, link.view)) return undefined;
  return diagnoseStory(toWhyRequest(scenario, endMicros, scenario.story?.outcomeId));
}
