import type { Program } from '#worlds/common/programs/program.ts';
import { getHistoryEntryId } from '../../state/historyEntries.ts';
import { getProjectorEntry } from '../../state/projectorEntry.ts';
import { openDraft } from '../../state/texts/draft.ts';
import { getProgramTextKey } from '../../state/texts/textKeys.ts';

/** The user's code, or their edits to a link's. Without either, it reads as the starter. */
export function openProgramDraft(program: Program, linkedCode?: string, entry?: string) {
  const draft = openDraft({
    key: getProgramTextKey(program.id),
    provided: [program.starter, ...program.levels.flatMap((level) => [level.solution, ...level.wrongEdits])],
    link: linkedCode === undefined ? undefined : { code: linkedCode, entry: entry ?? getHistoryEntryId() },
  });
  return { ...draft, read: () => draft.read() ?? program.starter };
}

/** A projector's edits are kept like a link's, but last through all steps of a workshop. */
export const openProjectorDraft = (program: Program, code: string) =>
  openProgramDraft(program, code, getProjectorEntry());
