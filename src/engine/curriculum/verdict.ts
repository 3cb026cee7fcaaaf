import { getFirstSentence } from '#common/utils/text.ts';
import type { FixText } from '../failures/failureTexts.ts';
import type { WhySubject } from '../narration/why.ts';
import type { FixCode } from '../recipes/fixCode.ts';
import type { Evidence } from '../scene/result/evidence.ts';
import type { PlaygroundId } from '../simulation/scenarios/playgroundPreset.ts';
import type { StackId } from '../vendors/stacks.ts';

/** A fix that a lesson teaches. `createFixLookup` takes it from the catalogue, unless that has no entry for it. */
export type TaughtFix = {
  /** Its id in the catalogue. */
  readonly id?: string;
  /** The change, as an instruction: "Commit after processing." */
  readonly say: string;
  /** What it costs, in a sentence that fits a phone. */
  readonly price: string;
  /** The catalogue's whole price, for the workshop's last page. */
  readonly fullPrice?: string;
  readonly code?: FixCode | undefined;
};

/** The change that prevents what a run has shown. */
export type VerdictFix<Id extends string = string> = TaughtFix & {
  /** The same situation with the change made. */
  readonly preset: Id;
};

/** A verdict has at most one of these, so its code can't belong to another fix than the one that it names. */
type VerdictRemedy<Id extends string> =
  | { readonly fix?: VerdictFix<Id>; readonly ownFix?: undefined; readonly fixCode?: undefined }
  | {
      /** The fix that this run shows, if no other verdict leads to it. The workshop's last page lists it. */
      readonly ownFix: TaughtFix;
      readonly fix?: undefined;
      readonly fixCode?: undefined;
    }
  | {
      /** The code of the fix that this run shows, or that its text advises. */
      readonly fixCode: FixCode;
      readonly fix?: undefined;
      readonly ownFix?: undefined;
    };

/**
 * What a preset's run means, shown once the run has revealed its answer. All text is markup (`markup.ts`). Numbers are
 * placeholders, so that they can't disagree with the run: `{metric.duplicates}`, `{metric.second.lost}` for the second
 * side of a comparison, and the scenario's values such as `{maxPollRecords}`.
 */
export type RunVerdict<Id extends string = string> = VerdictRemedy<Id> & {
  /** What happened, in a few words: "{metric.lost} records lost". */
  readonly result: string;
  readonly tone: 'bad' | 'good' | 'neutral';
  /** The industry's name for it: "At-most-once delivery". */
  readonly concept: string;
  /** The mechanism. */
  readonly say: string;
  /** What *Why?* asks about, if that is neither the first violated guarantee nor the worst harm at the verdict. */
  readonly subject?: WhySubject;
  /** The parameters that decided the run. They are shown by their keys and defaults in the table of vendor keys. */
  readonly settings?: { readonly stack: StackId; readonly names: readonly string[] };
  /** A fact about a real system. How to fix it belongs in a recipe. */
  readonly code?: { readonly vendor: string; readonly say: string };
  /** What the Result view draws. Without it, the verdict keeps the picture. */
  readonly evidence?: Evidence<Id>;
};

/** By preset. They are not part of a scenario, so links and files don't carry them. */
export type Verdicts = { readonly [preset: string]: RunVerdict };

/** A playground and an imported log have no fixed outcome. */
type PresetWithoutVerdict = PlaygroundId | 'your-queue';

/** The verdicts of a world's presets. With `satisfies`, a missing or misspelt one fails `tsc`. */
export type VerdictsOf<Id extends string> = { readonly [id in Exclude<Id, PresetWithoutVerdict>]: RunVerdict<Id> };

/** Looks up a world's fixes by id. A wrong id, or `getCode` for a fix without code, doesn't compile. */
export function createFixLookup<Texts extends { readonly [id in keyof Texts]: FixText }>(texts: Texts) {
  type Id = keyof Texts & string;
  type IdWithCode = { [Key in Id]: Texts[Key] extends FixCode ? Key : never }[Id];

  /** `ownWords` replace a text that is too long for a phone, uses a term that the lesson hasn't introduced, or gives away a bet. */
  function getFix(id: Id, ownWords?: Partial<Pick<TaughtFix, 'say' | 'price'>>): TaughtFix {
    const { name, price, recipe, shows }: FixText = texts[id];
    const code = recipe && { recipe, shows };
    return { id, say: `${name}.`, price: getFirstSentence(price), fullPrice: price, code, ...ownWords };
  }

  return { getFix, getCode: (id: IdWithCode): FixCode => getFix(id).code! };
}

export const getVerdictCode = ({ fix, ownFix, fixCode }: RunVerdict): FixCode | undefined =>
  (fix ?? ownFix)?.code ?? fixCode;

/** The fix that leads to `preset`, among those that follow one another from the verdict of `problem`. */
export function findFix(verdicts: Verdicts, problem: string, preset: string): VerdictFix | undefined {
  const fix = verdicts[problem]?.fix;
  return fix === undefined || fix.preset === preset ? fix : findFix(verdicts, fix.preset, preset);
}
