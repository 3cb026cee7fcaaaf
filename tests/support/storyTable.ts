import { examine, tellStory } from '#runs/stories/draftStory.ts';
import { helps } from '#runs/stories/effects.ts';
import type { StoryRequest } from '#runs/stories/storyRequest.ts';
import type { Row } from '#runs/stories/table/fixTable.ts';
import { tabulate } from '#runs/stories/table/tabulate.ts';

/** A story with its table. Each of `rows` has its cell for the story's own meter, and `cures` are those that it recommends. */
export function draftWithTable(request: StoryRequest) {
  const { replays, findings } = examine(request);
  const story = tellStory(replays, findings);
  const table = tabulate(replays, findings);
  const column = table.columns.findIndex(({ outcomeId }) => outcomeId === story.outcomeId);
  const rows = table.rows.map((row: Row) => ({ ...row, ...row.cells[column]! }));
  const helpful = findings.kind === 'harm' ? (findings.failure?.cures.filter(helps) ?? []) : [];
  const cures = rows.filter(({ id }) => helpful.some(({ fix }) => id === `fix:${fix.id}`));
  return { ...story, table, rows, cures };
}
