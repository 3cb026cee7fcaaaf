import { isPlaygroundId } from '#engine/simulation/scenarios/playgroundPreset.ts';

type ListedRun = { readonly key: string; readonly isAutomatic?: true };

/**
 * Releases up to 1.5.0 listed drafts and copies together, unmarked. Only a playground's key proves a draft there, so
 * every other unmarked run is a copy.
 */
export function splitDraftList<Run extends ListedRun>(list: readonly Run[]): { drafts: Run[]; copies: Run[] } {
  const drafts: Run[] = [];
  const copies: Run[] = [];
  for (const run of list) {
    if (run.isAutomatic === true || isPlaygroundId(run.key)) drafts.push({ ...run, isAutomatic: true });
    else copies.push(run);
  }
  return { drafts, copies };
}
