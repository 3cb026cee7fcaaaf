import type { Step } from '#engine/curriculum/step.ts';
import { spellInCSharp } from '#runs/grader/programs/csharpNames.ts';
import { listProgramIds } from '#worlds/registry/programIds.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';
import { usePlan } from './planContext.ts';

/** A step's markup with the C# names of its program, or else of its workshop's. */
export function spellStepInCSharp(step: Step, markup: string): string {
  const programId = step.kind === 'program' ? step.program : listProgramIds(getWorldIdOfPreset(step.preset) ?? '')[0];
  return programId === undefined ? markup : spellInCSharp(programId, markup);
}

/** A step's markup with the names of the plan's language. */
export function useSpelledMarkup(step: Step, markup: string): string {
  return usePlan().language === 'csharp' ? spellStepInCSharp(step, markup) : markup;
}
