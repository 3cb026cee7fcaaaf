import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { opensAsPlayground } from '#page/state/storyLink.ts';
import type { LeadingDiagnosis } from '#runs/analysis/fixes/findFixes.ts';
import { diagnoseStory } from '#runs/stories/diagnosis.ts';
import { examine } from '#runs/stories/draftStory.ts';
import { toWhyRequest } from '#runs/stories/storyRequest.ts';
import { describePeriod, listNotes, toGrid } from '#runs/stories/table/tableText.ts';
import { tabulate } from '#runs/stories/table/tabulate.ts';
import type { LoadedScenario } from './context.ts';
import { formatTable } from './output.ts';

type PlaygroundDiagnosis = {
  readonly lead: LeadingDiagnosis | undefined;
  /** Replays the table of fixes. No lines if it has only the run as it happened. */
  getTableLines(): readonly string[];
};

/** What the story of a playground's run says up to a moment. Undefined for any other run. */
export function diagnosePlayground(
  { link }: LoadedScenario,
  scenario: Scenario,
  endMicros: Micros,
): PlaygroundDiagnosis | undefined {
  if (!opensAsPlayground(scenario, link.view)) return undefined;
  const request = toWhyRequest(scenario, endMicros, scenario.story?.outcomeId);
  const examination = examine(request);
  function getTableLines(): readonly string[] {
    const table = tabulate(examination.replays, examination.findings);
    if (table.rows.length + table.skipped.length < 2) return [];
    const grid = formatTable(toGrid(table)).trimEnd().split('\n');
    return ['', describePeriod(table), ...grid, ...listNotes(table).map((note) => `- ${note}`)];
  }
  return { lead: diagnoseStory(request, examination), getTableLines };
}
