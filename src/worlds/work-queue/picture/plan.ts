import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import type { Params } from '../model/parameters.ts';
import { getDispatchLimit } from '../model/protocol/tokenBucket.ts';
import type { WorkQueue } from '../model/types.ts';

type Context = Pick<SceneContext<WorkQueue>, 'view' | 'script' | 'preset' | 'isPlayground'>;

/** Which parts of the picture get the room. It follows from the scenario, so it is stable during a run. */
export type PicturePlan = {
  /** `tenants` shows every job of a bulk import, and how long the others wait. */
  readonly lane: 'short' | 'long' | 'tenants';
  readonly workers: 'full' | 'named' | 'narrow' | 'pool' | 'prefetching';
  /** The queue has a dispatch rate. */
  readonly hasBucket: boolean;
  /** The photo store has a rate limit. */
  readonly hasQuota: boolean;
  /** An `album` shows each result. A `tally` also replaces the floor. */
  readonly results: 'pile' | 'album' | 'tally';
};

/** With this many workers, their links would hide everything else. */
const MIN_POOL_SIZE = 7;
/** Links to a photo store cross those to the album, so fewer workers suffice. */
const MIN_POOL_SIZE_WITH_STORE = 6;
/** The stage shows a visibility timeout that is at most this many times as long as the work. */
const MAX_SHOWN_TIMEOUT_FACTOR = 2;
/** The scenarios that are about what the album holds. */
const ALBUM_PRESETS = ['idempotent', 'twilio-2013'];

export const hasBulkImport = ({ script = [] }: Context): boolean => script.some((entry) => entry.do === 'bulkImport');

export const showsVisibilityTimeout = ({
  retryStrategy,
  visibilityTimeoutMs,
  processingMs,
  fetchCount,
}: Params): boolean =>
  retryStrategy !== 'none' && visibilityTimeoutMs <= MAX_SHOWN_TIMEOUT_FACTOR * processingMs * fetchCount;

export function planPicture(context: Context): PicturePlan {
  const { parameters } = context.view;
  const hasImport = hasBulkImport(context);
  const isAboutAlbum = ALBUM_PRESETS.includes(context.preset ?? '');
  const hasBucket = getDispatchLimit(parameters) !== undefined;
  const hasQuota = parameters.dependencyConcurrency > 0 && parameters.dependencyRatePerSecond > 0;
  const isRateLimited = hasBucket || hasQuota;
  // Workers that prefetch have lanes of their own, which need the width as much.
  const needsWidth = parameters.fetchCount === 1 && !isAboutAlbum;
  return {
    lane: hasImport ? 'tenants' : needsWidth ? 'long' : 'short',
    workers: chooseWorkers(context, { hasImport, isRateLimited }),
    hasBucket,
    hasQuota,
    results: hasImport || hasQuota ? 'tally' : isAboutAlbum ? 'album' : 'pile',
  };
}

function chooseWorkers(
  { view: { parameters }, isPlayground }: Context,
  { hasImport, isRateLimited }: { readonly hasImport: boolean; readonly isRateLimited: boolean },
): PicturePlan['workers'] {
  if (parameters.fetchCount > 1) return 'prefetching';
  if (isRateLimited) return 'pool';
  // The playground's tools pick single workers and their links.
  if (isPlayground) return 'named';
  const minPoolSize = parameters.dependencyConcurrency > 0 ? MIN_POOL_SIZE_WITH_STORE : MIN_POOL_SIZE;
  if (parameters.workers >= minPoolSize) return 'pool';
  return hasImport ? 'narrow' : 'full';
}
