import { describe, expect, test } from 'vitest';
import type { EdgeFlow } from '#engine/scene/scene.ts';
import { createFlowTracker } from '#page/features/stage/flows.ts';

/** A flow of messages with a latency of 60 ms. */
const flow = (count: number): EdgeFlow => ({ key: 'a>b', d: 'M0 0', count, latencyMicros: 60_000 });

/** Samples 600 frames, about ten seconds. `countAt` gives the number of messages in flight. */
function sampleFlows(countAt: (ms: number) => number) {
  const flows = createFlowTracker();
  return Array.from({ length: 600 }, (_, frame) => {
    const ms = frame * 16;
    const count = countAt(ms);
    return { ms, shown: flows.update(count === 0 ? [] : [flow(count)], ms) };
  });
}

describe('an edge with too many messages to draw one by one', () => {
  test('shows the rate per second', () => {
    // One every 62.5 ms, so one is nearly always in flight.
    const rates = sampleFlows((ms) => (ms % 62.5 < 60 ? 1 : 0))
      .filter(({ ms }) => ms > 5_000)
      .map(({ shown }) => shown[0]!.perSecond!);
    expect(Math.min(...rates)).toBeGreaterThan(14);
    expect(Math.max(...rates)).toBeLessThan(18);
  });

  test('shows no rate for occasional messages', () => {
    const rates = sampleFlows((ms) => (ms % 5_000 < 60 ? 1 : 0)).flatMap(({ shown }) =>
      shown.map((one) => one.perSecond),
    );
    expect(rates.length).toBeGreaterThan(0);
    expect(rates.filter((rate) => rate !== undefined)).toEqual([]);
  });

  test('clears half a second after the last message, and immediately for another run', () => {
    const all = sampleFlows((ms) => (ms < 4_000 ? 3 : 0));
    expect(all.find(({ ms }) => ms > 4_200)!.shown).toHaveLength(1);
    expect(all.filter(({ ms, shown }) => ms > 4_520 && shown.length > 0)).toEqual([]);
    const flows = createFlowTracker();
    flows.update([flow(3)], 0);
    flows.clear();
    expect(flows.update([], 16)).toEqual([]);
  });
});
