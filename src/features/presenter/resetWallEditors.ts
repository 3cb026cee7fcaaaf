import { resetWallEntry } from '../../state/wallEntry.ts';
import { resetRuleCode } from '../exercises/savedRule.ts';

/** Returns the programs and these rules to their starters, so that the room doesn't see a rehearsal. Each keeps a backup. */
export function resetWallEditors(exerciseIds: readonly string[]): void {
  resetWallEntry();
  for (const id of exerciseIds) resetRuleCode({ id });
}
