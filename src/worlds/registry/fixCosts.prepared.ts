import { getFirstSentence } from '#common/utils/text.ts';
import { explanationsByWorld } from './explanations.ts';

/** The main cost of each fix and procedure, by world and id. Evaluated at build time, so that *Why?* doesn't load the pages. */
export const fixCosts: { readonly [world: string]: { readonly [id: string]: string } } = Object.fromEntries(
  Object.entries(explanationsByWorld).map(([world, { fixTexts, procedures }]) => [
    world,
    Object.fromEntries(
      Object.entries({ ...procedures, ...fixTexts }).map(([id, { price }]) => [id, getFirstSentence(price)]),
    ),
  ]),
);
