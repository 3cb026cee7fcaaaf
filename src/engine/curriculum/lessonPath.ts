import { PLAYGROUND_STEP_ID, type StageId, stageIds } from './lesson.ts';
import { isShift } from './shiftStep.ts';
import { type Detour, type FixStep, getStepIds, isChoiceAfter, isPlayed, type Step } from './step.ts';
import type { VerdictFix } from './verdict.ts';
import type { WorkshopContent } from './workshop.ts';

/** A step with its neighbours. */
export type PlacedStep = {
  readonly step: Step;
  readonly stage: StageId;
  /** The index in the main path. An optional step has that of the step it branches from. */
  readonly index: number;
  /** Set for an optional step: the step that links to it, and the link's label. */
  readonly detour?: { readonly from: string; readonly label: string };
  /** Undefined at the ends of the main path or of a detour. */
  readonly previous?: string | undefined;
  readonly next?: string | undefined;
  /** The step that plays the fix of this step's verdict: the next one, or an optional one. */
  readonly fix?: string | undefined;
  /** The first step of each detour. */
  readonly links: readonly (Pick<Detour, 'label' | 'isInVerdict' | 'isButton'> & { readonly step: string })[];
};

export type LessonPath = {
  readonly main: readonly PlacedStep[];
  /** By id: the main path first, then the optional steps. */
  readonly all: ReadonlyMap<string, PlacedStep>;
};

type Content = Pick<WorkshopContent, 'stages' | 'verdicts'>;

export const FIX_LABEL = 'Try the fix';
const FIX_MINUTES = 2;

/** A step with its own text after the run doesn't show the preset's fix. */
const getFix = (step: Step, { verdicts }: Content): VerdictFix | undefined =>
  isPlayed(step) && step.after === undefined ? verdicts[step.preset]?.fix : undefined;

const playsFix = (step: Step | undefined, fix: VerdictFix): boolean =>
  step !== undefined && isPlayed(step) && step.preset === fix.preset;

const createFixStep = ({ id }: Step, { preset }: VerdictFix): FixStep => ({
  kind: 'fix',
  id: `${id}-fix`,
  title: 'The fix',
  preset,
  minutes: FIX_MINUTES,
});

const cache = new WeakMap<Content, LessonPath>();

/** Links a lesson's steps. A verdict's fix can always be tried: if the next step doesn't play it, an optional one does. */
export function getLessonPath(content: Content): LessonPath {
  const cached = cache.get(content);
  if (cached !== undefined) return cached;
  const optional: PlacedStep[] = [];

  function place(
    steps: readonly Step[],
    at: number,
    where: Pick<PlacedStep, 'stage' | 'index' | 'detour'>,
  ): PlacedStep {
    const step = steps[at]!;
    const next = steps[at + 1];
    const addDetour = ({ label, steps: detourSteps }: Detour): string => {
      const detour = { from: step.id, label };
      const start = optional.length;
      optional.splice(start, 0, ...detourSteps.map((_, index) => place(detourSteps, index, { ...where, detour })));
      return detourSteps[0]!.id;
    };
    // A choice comes to its fix in its own way.
    const isChoiceNext = isChoiceAfter(step, next);
    const fix = getFix(step, content);
    const { more = [] } = step;
    // The verdict hides its fix before an optional choice too, so that choice needs an ordinary link.
    const choiceDetour = more.find(({ steps: [first] }) => isChoiceAfter(step, first));
    const fixDetour = fix && more.find(({ steps: [first] }) => first?.kind === 'fix' || playsFix(first, fix));
    return {
      ...where,
      step,
      previous: steps[at - 1]?.id,
      next: next?.id,
      fix:
        fix &&
        (isChoiceNext || playsFix(next, fix)
          ? next!.id
          : (choiceDetour?.steps[0]?.id ??
            addDetour(fixDetour ?? { label: FIX_LABEL, steps: [createFixStep(step, fix)] }))),
      links: more
        .filter((detour) => detour === choiceDetour || detour !== fixDetour)
        .flatMap((detour) => {
          const { steps: _, isPlanOnly, ...link } = detour;
          const first = addDetour(detour);
          return isPlanOnly ? [] : { ...link, step: first };
        }),
    };
  }

  const steps = stageIds.flatMap((stage) => content.stages[stage]);
  const stages = stageIds.flatMap((stage) => content.stages[stage].map(() => stage));
  const main = steps.map((_, index) => place(steps, index, { stage: stages[index]!, index }));
  const path = { main, all: new Map([...main, ...optional].map((placed) => [placed.step.id, placed])) };
  cache.set(content, path);
  return path;
}

/** The step that an id from a link or from storage opens: the one that has it, or the one that has replaced that. */
export function findStep({ all }: LessonPath, id: string | undefined): PlacedStep | undefined {
  if (id === undefined) return undefined;
  return all.get(id) ?? [...all.values()].find(({ step }) => getStepIds(step).includes(id));
}

/** Whether a learner at this step has finished the workshop: at most the shift and the playground follow. */
export const isFinalStep = ({ main }: LessonPath, { index }: PlacedStep): boolean =>
  main.slice(index + 1).every(({ step }) => isShift(step) || step.id === PLAYGROUND_STEP_ID);
