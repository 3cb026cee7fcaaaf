import type { FailureText, PageId } from './failureTexts.ts';

/** The page of an entry: its own, or the one that it is merged into. Undefined if it only explains runs. */
export function findPageId(world: string, id: string, { page }: FailureText): PageId | undefined {
  return typeof page === 'object' ? `${world}/${id}` : page;
}

export const getPageAddress = (id: PageId): string => `#/failures/${id}`;
