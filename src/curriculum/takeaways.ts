import type { RecipeRef } from '../recipes/index.ts';
import { getLessonPath } from './lessonPath.ts';
import { isPlayed } from './step.ts';
import type { Fix } from './verdict.ts';
import type { WorkshopContent } from './workshop.ts';

/** A fix that a workshop teaches. Its placeholders refer to `preset`. */
type TaughtFix = Pick<Fix, 'say' | 'price' | 'preset'>;

/** The fixes that share a recipe, or one fix that has none. */
export type FixGroup = { readonly recipe: RecipeRef | undefined; readonly fixes: readonly TaughtFix[] };

/** The fixes that run on a workshop's main path, in its order. */
export function getFixGroups(content: WorkshopContent): readonly FixGroup[] {
  const { verdicts } = content;
  const played = getLessonPath(content).main.flatMap(({ step }) => (isPlayed(step) ? step.preset : []));
  const findProblem = (presets: readonly string[], fixed: string) =>
    presets.find((preset) => verdicts[preset]?.fix?.preset === fixed);
  const groups: { recipe: RecipeRef | undefined; fixes: TaughtFix[] }[] = [];
  for (const preset of new Set(played)) {
    const { recipe, ownFix, fix: nextFix } = verdicts[preset] ?? {};
    const group = groups.find((other) => recipe !== undefined && other.recipe === recipe);
    // A problem outside the main path only lends its words to a recipe that has none yet.
    const problem = findProblem(played, preset) ?? (group ? undefined : findProblem(Object.keys(verdicts), preset));
    const fix = ownFix ? { ...ownFix, preset } : problem && !nextFix && { ...verdicts[problem]!.fix!, preset: problem };
    if (!fix) continue;
    if (group) group.fixes.push(fix);
    else groups.push({ recipe, fixes: [fix] });
  }
  return groups;
}
