import type { Subject } from '../narration/why.ts';
import type { RecipeRef } from '../recipes/index.ts';
import type { Evidence } from '../scene/result/evidence.ts';
import type { StackId } from '../vendors/stacks.ts';

/** The change that prevents what a run has shown. */
export type Fix = {
  /** The same situation with the change made. */
  readonly preset: string;
  /** The change, as an instruction: "Commit after processing." */
  readonly say: string;
  /** What it costs. It follows "The price: ", so it starts in lower case. */
  readonly price: string;
};

/**
 * What a preset's run means, shown once the run has revealed its answer. All text is markup (`markup.ts`). Numbers are
 * placeholders, so that they can't disagree with the run: `{metric.duplicates}`, `{metric.second.lost}` for the second
 * side of a comparison, and the scenario's values such as `{maxPollRecords}`.
 */
export type RunVerdict = {
  /** What happened, in a few words: "{metric.lost} records lost". */
  readonly result: string;
  readonly tone: 'bad' | 'good' | 'neutral';
  /** The industry's name for it: "At-most-once delivery". */
  readonly concept: string;
  /** The mechanism. */
  readonly say: string;
  /** What *Why?* asks about, if that is neither the first violated guarantee nor the worst harm at the verdict. */
  readonly subject?: Subject;
  /** The parameters that decided the run. They are shown by their keys and defaults in the table of vendor keys. */
  readonly settings?: { readonly stack: StackId; readonly names: readonly string[] };
  /** A fact about a real system. How to fix it belongs in a recipe. */
  readonly code?: { readonly vendor: string; readonly say: string };
  readonly fix?: Fix;
  /** The fix that this run shows, if no other verdict leads to it. The workshop's last page lists it. */
  readonly ownFix?: Pick<Fix, 'say' | 'price'>;
  /** The code of the fix that this run shows, or needs. */
  readonly recipe?: RecipeRef;
  /** What the Result view draws. Without it, the verdict keeps the picture. */
  readonly evidence?: Evidence;
};

/** By preset. They are not part of a scenario, so links and files don't carry them. */
export type Verdicts = { readonly [preset: string]: RunVerdict };

/** The fix that leads to `preset`, among those that follow one another from the verdict of `problem`. */
export function findFix(verdicts: Verdicts, problem: string, preset: string): Fix | undefined {
  const fix = verdicts[problem]?.fix;
  return fix === undefined || fix.preset === preset ? fix : findFix(verdicts, fix.preset, preset);
}

export const withEvidence = (verdicts: Verdicts, evidenceByPreset: { readonly [preset: string]: Evidence }): Verdicts =>
  Object.fromEntries(
    Object.entries(verdicts).map(([preset, verdict]) => {
      const evidence = evidenceByPreset[preset];
      return [preset, evidence === undefined ? verdict : { ...verdict, evidence }];
    }),
  );
