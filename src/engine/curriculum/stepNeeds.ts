import { getLessonPath, type LessonPath, type PlacedStep } from './lessonPath.ts';
import { buildsProgram, isChoiceAfter, type Step } from './step.ts';
import type { WorkshopContent } from './workshop.ts';

/** A workshop's steps in their fixed order. Optional ones follow the step that offers them, but never part a run from its fix. */
export function listPlannableSteps(content: WorkshopContent): readonly PlacedStep[] {
  const { main, all } = getLessonPath(content);
  const optional = [...all.values()].filter(({ detour }) => detour !== undefined);

  function listDetours({ step, fix }: PlacedStep): readonly (readonly PlacedStep[])[] {
    const own = optional.filter(({ detour }) => detour!.from === step.id);
    const detours = [...new Set(own.map(({ detour }) => detour))].map((one) =>
      own.filter(({ detour }) => detour === one),
    );
    const playsFix = ([first]: readonly PlacedStep[]) => first!.step.id === fix || isChoiceAfter(step, first!.step);
    return [...detours.filter(playsFix), ...detours.filter((detour) => !playsFix(detour))];
  }

  function flatten(steps: readonly PlacedStep[]): readonly PlacedStep[] {
    const flat: PlacedStep[] = [];
    const pending: PlacedStep[] = [];
    for (const [index, placed] of steps.entries()) {
      if (!continues(steps[index - 1]?.step, placed.step)) flat.push(...pending.splice(0));
      flat.push(placed);
      pending.push(...listDetours(placed).flatMap(flatten));
    }
    return [...flat, ...pending];
  }
  return flatten(main);
}

/** Whether a step makes sense only right after the one before it. */
const continues = (previous: Step | undefined, step: Step): boolean =>
  previous !== undefined && (step.kind === 'fix' || 'isContinuation' in step);

/** The main path's last step before this one that builds the same program. */
export function findEarlierBuild({ main }: LessonPath, { step, index }: PlacedStep): PlacedStep | undefined {
  if (step.kind !== 'program' || step.task === 'watch') return undefined;
  return main.slice(0, index).findLast((other) => buildsProgram(other.step, step.program));
}

/** The ids of the steps that a plan must bring along with this one. */
export function getNeeds(path: LessonPath, placed: PlacedStep): readonly string[] {
  const { all } = path;
  const { step, previous, detour } = placed;
  if (step.kind === 'program' && step.needs !== undefined) return step.needs;
  if (step.needs?.length === 0) return [];
  const followsPrevious = detour !== undefined || continues(all.get(previous ?? '')?.step, step);
  const recalled =
    step.kind === 'ask' && step.recalls !== undefined
      ? [...all.values()].find((other) => other.step.kind === 'ask' && other.step.field === step.recalls)
      : undefined;
  const earlierBuild = findEarlierBuild(path, placed);
  const implied = [followsPrevious ? (previous ?? detour?.from) : undefined, recalled?.step.id, earlierBuild?.step.id];
  return [...new Set([...implied.filter((id) => id !== undefined), ...(step.needs ?? [])])];
}

/** The steps that need this one, directly or through others. */
export function listDependants(path: LessonPath, id: string): readonly Step[] {
  const ids = new Set([id]);
  // The loop also visits the ids that it adds.
  for (const needed of ids)
    for (const placed of path.all.values()) if (getNeeds(path, placed).includes(needed)) ids.add(placed.step.id);
  return [...ids].slice(1).map((dependant) => path.all.get(dependant)!.step);
}
