import { type TriedSituation, tryVersion, type Wish } from './tries.ts';

/* Web Worker that grades the built-in versions of a rule off the main thread. */

/** The worker posts one result per situation, then `undefined`. */
export type FromTries = { readonly id: number; readonly tried: TriedSituation | undefined };

self.addEventListener('message', ({ data: { id, ...request } }: MessageEvent<Wish & { readonly id: number }>) => {
  for (const tried of tryVersion(request)) self.postMessage({ id, tried } satisfies FromTries);
  self.postMessage({ id, tried: undefined } satisfies FromTries);
});
