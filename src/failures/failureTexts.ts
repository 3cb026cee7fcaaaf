import type { RecipeRef } from '../recipes/index.ts';
import type { ParamOverrides, WorldTypes } from '../simulation/kernel/types.ts';
import type { ScenarioEntry } from '../simulation/scenarios/types.ts';

/** A run that shows a failure for which the library has no scenario. Other settings have the world's defaults. */
type FailureCase<W extends WorldTypes = WorldTypes> = {
  readonly untilMs: number;
  readonly parameters: ParamOverrides<W>;
  readonly script?: readonly ScenarioEntry<W>[];
  readonly seed?: number;
  readonly speed?: number;
};

export type FailureText<W extends WorldTypes = WorldTypes> = {
  /** What the industry calls it. */
  readonly name: string;
  /** What somebody sees who doesn't know the cause yet, in their words. */
  readonly symptoms: readonly string[];
  /** The fixed parts of real products' messages. `source` is the page or file that shows the text. */
  readonly errorTexts?: readonly { readonly text: string; readonly source: string }[];
  /** The settings for which it is the best-known failure. A search for their vendors' keys finds it. */
  readonly settings?: readonly (keyof W['params'] & string)[];
  /** The ids of all fixes that its detector may offer, for the reference page. */
  readonly fixes?: readonly string[];
  /** By fix id: code that does the fix only for this failure. The reference page shows it under that fix. */
  readonly recipes?: { readonly [fixId: string]: RecipeRef };
  /** The id of the library scenario that teaches it, or else a case of its own. */
  readonly example: string | FailureCase<W>;
};

export type FixText = {
  /** In the imperative: "Raise the visibility timeout". */
  readonly name: string;
  /** What it costs, and how it goes wrong, in whole sentences. */
  readonly price: string;
  readonly recipe?: RecipeRef;
};

/** The texts of one world's catalogue, by id. They are plain data, so that a page can load them without the simulator. */
export type FailureTexts<W extends WorldTypes = WorldTypes> = {
  readonly failures: { readonly [id: string]: FailureText<W> };
  readonly fixes: { readonly [id: string]: FixText };
};
