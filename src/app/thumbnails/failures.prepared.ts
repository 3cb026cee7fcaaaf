import { failureIndex } from '../failureIndex.prepared.ts';
import { renderThumbnails } from './renderThumbnails.ts';

/** The pictures of the library scenarios that show a failure. Evaluated at build time (`scripts/prepared.ts`). */
export const thumbnails = renderThumbnails([...new Set(failureIndex.flatMap(({ preset }) => preset ?? []))]);
