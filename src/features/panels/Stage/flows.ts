import type { EdgeFlow } from '../../../scene/scene.ts';

/** A way as it is drawn: how many are on it, and how many a second, where that can be said. */
export type ShownFlow = Pick<EdgeFlow, 'key' | 'd' | 'at'> & {
  readonly load: number;
  readonly perSecond: number | undefined;
};

type Seen = { readonly flow: EdgeFlow; readonly sinceMs: number; readonly lastMs: number; readonly load: number };

/** The load follows what is there within about this long; single messages would make it flicker. */
const FOLLOWS_MS = 800;
/** So long after the last message a way is empty. */
const EMPTY_MS = 500;
/** A rate needs some time, and less than one a second is no flow. */
const RATED_MS = 1_000;
const RATE_LEAST = 1;

/**
 * What passes too quickly to be followed with the eye. It is looked at in each frame, so that the time in which nothing is on a way
 * counts as much as the moments in which something is.
 */
export function createFlows() {
  const seen = new Map<string, Seen>();
  let lastMs: number | undefined;
  return {
    /** How the ways look now, at a moment of wall time. */
    look(flows: readonly EdgeFlow[], nowMs: number): readonly ShownFlow[] {
      const share = 1 - Math.exp((lastMs === undefined ? 0 : lastMs - nowMs) / FOLLOWS_MS);
      lastMs = nowMs;
      for (const flow of flows) {
        const known = seen.get(flow.key);
        seen.set(flow.key, { flow, sinceMs: known?.sinceMs ?? nowMs, lastMs: nowMs, load: known?.load ?? 0 });
      }
      const here = new Map(flows.map(({ key, count }) => [key, count]));
      for (const [key, one] of seen) {
        if (nowMs - one.lastMs > EMPTY_MS) seen.delete(key);
        else seen.set(key, { ...one, load: one.load + ((here.get(key) ?? 0) - one.load) * share });
      }
      return [...seen.values()].map(({ flow: { key, d, at, latencyMicros }, sinceMs, load }) => {
        const rate = (load * 1_000_000) / Math.max(1, latencyMicros);
        const isKnown = nowMs - sinceMs >= RATED_MS && rate >= RATE_LEAST;
        return { key, d, at, load, perSecond: isKnown ? rate : undefined };
      });
    },
    clear(): void {
      seen.clear();
      lastMs = undefined;
    },
  };
}
