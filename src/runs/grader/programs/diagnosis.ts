import { withDisplayNamesCapitalised } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { describeFailure, getEvidence } from './evidenceCards.ts';
import type { ProgramRun } from './levels.ts';
import { isSameCode } from './sameCode.ts';

/** Introduces a level's brief and rules when they follow a diagnosis. */
export const ABOUT_LEVEL = 'About this level (not based on your code)';

/**
 * What a failed level leads with, on the page and in the terminal. Undefined if the run passes, or if its code is still
 * the starter. A level's brief then leads, whereas any other code may not have the bug that the brief describes.
 */
export function findDiagnosis(world: World, starter: string, run: ProgramRun): string | undefined {
  const harm = run.harms.find(Boolean);
  const { code = '' } = run.scenario;
  if (harm === undefined || isSameCode(code, starter)) return undefined;
  const { crash } = getEvidence(run.calls, harm, (address) => withDisplayNamesCapitalised(world, address), code);
  return describeFailure(harm.sentence, crash);
}
