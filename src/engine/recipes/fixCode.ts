import { getStackRecipe, type RecipeRef, type StackRecipe } from './index.ts';
import { TECH_STACKS, type TechStack } from './techStack.ts';

/** The code under a fix. A recipe covers a topic, so its id alone doesn't show that a stack's block does the fix. */
export type FixCode = {
  readonly recipe: RecipeRef;
  /** Quotes the code that does the fix. A stack gets the recipe only if its main blocks contain one of these. */
  readonly shows: readonly [string, ...string[]];
};

/** What a stack sees under a fix: the recipe if its code does the fix, and otherwise no code. */
export function getFixRecipe({ recipe: reference, shows }: FixCode, stack: TechStack): StackRecipe {
  const recipe = getStackRecipe(reference, stack);
  const doesFix = recipe.main.some(({ code }) => shows.some((quotation) => code.includes(quotation)));
  // The note of a stack without blocks says what to do instead. Any other note is about the code that is left out.
  const hasNoteInstead = recipe.main.length === 0 && recipe.note !== undefined;
  if (doesFix || hasNoteInstead) return recipe;
  return { title: recipe.title, main: [], more: [], related: [], note: undefined };
}

export const getStacksWithCode = (code: FixCode): readonly TechStack[] =>
  TECH_STACKS.filter((stack) => getFixRecipe(code, stack).main.length > 0);
