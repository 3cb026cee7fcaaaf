import type { StageId } from '#engine/curriculum/lesson.ts';
import type { Plan } from '#engine/curriculum/plan.ts';
import type { Workshop } from '#worlds/registry/workshops/workshops.prepared.ts';
import { isString, readStored } from '../storage.ts';
import { hasWorkshopWork } from './outsideWork.ts';
import { stageStorageKeys } from './workshopStages.prepared.ts';

type StoredPlace = {
  readonly stage: StageId;
  readonly step?: string;
  readonly plan?: Plan | undefined;
  readonly isFinished: boolean;
  readonly savedAtMs: number;
};

/** Releases up to 1.3.0 stored a stage at most. Returns the furthest one that is recorded, or has work from the workshop. */
export function inferPlace({ lesson, stages }: Workshop): StoredPlace | undefined {
  const recorded = readStored(`lockstep.progress.${lesson}`, isString);
  const keys = stageStorageKeys[lesson]!;
  const stage = stages.findLast(({ id }, index) => id === recorded || keys[index]!.some(hasWorkshopWork));
  return stage && { stage: stage.id, isFinished: stage === stages.at(-1), savedAtMs: 0 };
}

/**
 * The step at which a learner continues. Undefined for the start of their stage: following a step that a release has
 * since moved to another stage, or to the workshop's end, would skip the steps between, or repeat them.
 */
export function getResumeStep(
  { stages, finalStepIds, buildStepIds }: Workshop,
  place: StoredPlace | undefined,
): string | undefined {
  if (place?.step === undefined) return undefined;
  const { stage, step, isFinished, plan } = place;
  // A plan may have the step in another stage, or end with it.
  if (plan !== undefined) return step;
  // This step has moved back to the program, and its old stage would test code that the learner hasn't written.
  if (stage === 'test' && buildStepIds.includes(step)) return step;
  const isInStage = stages.some(({ id, stepIds }) => id === stage && stepIds.includes(step));
  const hasMovedToEnd = !isFinished && finalStepIds.includes(step);
  return isInStage && !hasMovedToEnd ? step : undefined;
}
