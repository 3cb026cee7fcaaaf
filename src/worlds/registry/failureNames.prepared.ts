import type { FailureTexts, PageId } from '#engine/failures/failureTexts.ts';
import { findPageId } from '#engine/failures/pageId.ts';
import { failureTextsByWorld } from './failureTexts.ts';

type FailureNames = { readonly [id: string]: { readonly name: string; readonly pageId: PageId | undefined } };

const getNames = (world: string, { failures }: FailureTexts): FailureNames =>
  Object.fromEntries(
    Object.entries(failures).map(([id, text]) => [id, { name: text.name, pageId: findPageId(world, id, text) }]),
  );

/** Evaluated at build time, so that an answer can name a failure and link to its page without loading the pages. */
export const failureNames: { readonly [world: string]: FailureNames } = Object.fromEntries(
  Object.entries(failureTextsByWorld).map(([world, texts]) => [world, getNames(world, texts)]),
);
