import { failurePages } from '../failurePages.prepared.ts';
import { renderThumbnails } from './renderThumbnails.ts';

const presets = failurePages.flatMap(({ run }) => (run.showsFailure && run.scenario ? run.scenario.preset : []));

/** The pictures of the library scenarios that show a failure. Evaluated at build time (`scripts/site/prepared.ts`). */
export const thumbnails = renderThumbnails([...new Set(presets)]);
