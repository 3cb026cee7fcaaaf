import { getLessonPath } from './lessonPath.ts';
import { getReplacedRuns, isPlayed } from './step.ts';
import type { TaughtFix, Verdicts } from './verdict.ts';
import type { WorkshopContent } from './workshop.ts';

/** A fix on a workshop's last page. Its placeholders refer to `preset`. */
export type ListedFix = TaughtFix & { readonly preset: string };

/** The fix that a preset shows. A run that needs a further fix shows none. */
function findShownFix(verdicts: Verdicts, preset: string, played: readonly string[]): ListedFix | undefined {
  const { ownFix, fix: nextFix } = verdicts[preset] ?? {};
  if (ownFix !== undefined) return { ...ownFix, preset };
  if (nextFix !== undefined) return undefined;
  // A problem on the main path comes first, because the learner has read its words.
  const problem = [...played, ...Object.keys(verdicts)].find((other) => verdicts[other]?.fix?.preset === preset);
  return problem === undefined ? undefined : { ...verdicts[problem]!.fix!, preset: problem };
}

/** The fixes that run on a workshop's main path, in its order, and then those that its last page adds. */
export function getTaughtFixes(content: WorkshopContent): readonly ListedFix[] {
  const steps = getLessonPath(content).main.map(({ step }) => step);
  // A problem that a step has absorbed keeps its fix on the last page.
  const runs = steps.flatMap((step) => [...getReplacedRuns(step), step]);
  const played = runs.filter(isPlayed).map(({ preset }) => preset);
  const shown = played.flatMap((preset) => findShownFix(content.verdicts, preset, played) ?? []);
  const added = steps.flatMap((step) =>
    step.kind === 'read' ? (step.moreFixes ?? []).map((fix) => ({ ...fix, preset: step.preset })) : [],
  );
  const fixes = [...shown, ...added];
  const getKey = ({ id, say }: TaughtFix) => id ?? say;
  return fixes.filter((fix, index) => fixes.findIndex((other) => getKey(other) === getKey(fix)) === index);
}
