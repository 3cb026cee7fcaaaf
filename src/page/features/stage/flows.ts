import type { EdgeFlow } from '#engine/scene/scene.ts';

/** A flow as drawn: the smoothed number of messages on the edge, and their rate per second if it is known. */
export type SmoothedFlow = Pick<EdgeFlow, 'key' | 'd' | 'at'> & {
  readonly load: number;
  readonly perSecond: number | undefined;
};

type FlowState = { readonly flow: EdgeFlow; readonly sinceMs: number; readonly lastMs: number; readonly load: number };

/** Time constant of the load's exponential moving average. Without smoothing, single messages would make it flicker. */
const SMOOTHING_MS = 800;
/** A flow is removed this long after its last message. */
const IDLE_TIMEOUT_MS = 500;
/** A rate is shown only once the flow has lasted this long, and only if it is at least `MIN_RATE` per second. */
const MIN_RATE_WINDOW_MS = 1_000;
const MIN_RATE = 1;

/**
 * Tracks traffic that is too fast to draw as individual messages. It is sampled in every frame, so that idle time
 * counts towards the average.
 */
export function createFlowTracker() {
  const states = new Map<string, FlowState>();
  let lastMs: number | undefined;
  return {
    /** Takes a sample at a wall-clock time, and returns the flows to draw. */
    update(flows: readonly EdgeFlow[], nowMs: number): readonly SmoothedFlow[] {
      const alpha = 1 - Math.exp((lastMs === undefined ? 0 : lastMs - nowMs) / SMOOTHING_MS);
      lastMs = nowMs;
      for (const flow of flows) {
        const previous = states.get(flow.key);
        states.set(flow.key, { flow, sinceMs: previous?.sinceMs ?? nowMs, lastMs: nowMs, load: previous?.load ?? 0 });
      }
      const counts = new Map(flows.map(({ key, count }) => [key, count]));
      for (const [key, state] of states) {
        if (nowMs - state.lastMs > IDLE_TIMEOUT_MS) states.delete(key);
        else states.set(key, { ...state, load: state.load + ((counts.get(key) ?? 0) - state.load) * alpha });
      }
      return [...states.values()].map(({ flow: { key, d, at, latencyMicros }, sinceMs, load }) => {
        const rate = (load * 1_000_000) / Math.max(1, latencyMicros);
        const isKnown = nowMs - sinceMs >= MIN_RATE_WINDOW_MS && rate >= MIN_RATE;
        return { key, d, at, load, perSecond: isKnown ? rate : undefined };
      });
    },
    clear(): void {
      states.clear();
      lastMs = undefined;
    },
  };
}
