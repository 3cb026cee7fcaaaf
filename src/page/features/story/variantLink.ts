import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { EMPTY_STORY, withoutStory } from '#engine/simulation/scenarios/authorsText.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { findReplacedSettings } from '#runs/playback/editableScenario.ts';
import type { RowRun } from '#runs/stories/table/fixTable.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { createLink, isTooLongForLink } from '../../state/links.ts';
import { hasOwnStart } from './openedStory.ts';

/** The link that plays another version of a story's run in the playground. Undefined if it would be too long. */
export function createVariantLink(
  scenario: Scenario,
  { panel, theme }: LinkView,
  { parameters, script, fixMicros, watchMicros }: RowRun,
): string | undefined {
  if (isTooLongForLink(scenario)) return undefined;
  const tried = fixMicros !== undefined && {
    atMs: microsToMs(fixMicros),
    keptUntilMs: script.at(-1)!.atMs,
    replaced: findReplacedSettings(scenario.script, script, fixMicros),
  };
  const untilMs = Math.max(scenario.untilMs, script.at(-1)?.atMs ?? 0);
  const variant = { ...scenario, parameters: parameters ?? scenario.parameters, script, untilMs };
  // Only in a story do the meters treat the starting numbers as normal.
  const normalDay = scenario.story && hasOwnStart(variant) && { story: EMPTY_STORY };
  return createLink(
    { ...withoutStory(variant, getLoadedPreset(scenario.preset)), ...normalDay },
    {
      panel,
      theme,
      ...(tried && { tried }),
      viewMs: microsToMs(watchMicros),
    },
  );
}
