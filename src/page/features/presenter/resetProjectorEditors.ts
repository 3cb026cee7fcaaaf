import { resetProjectorEntry } from '../../state/projectorEntry.ts';
import { getRuleDraft } from '../exercises/savedRule.ts';

/** Returns the programs and these rules to their starters, so that the room doesn't see a rehearsal. The code stays under *Versions*. */
export function resetProjectorEditors(exerciseIds: readonly string[]): void {
  resetProjectorEntry();
  for (const id of exerciseIds) getRuleDraft({ id }).replace(undefined);
}
