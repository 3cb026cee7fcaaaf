import { describe, expect, test } from 'vitest';
import { createFlows } from '../../../../src/features/panels/Stage/flows.ts';
import type { EdgeFlow } from '../../../../src/scene/scene.ts';

/** Messages that need 60 ms for their way. */
const flow = (count: number): EdgeFlow => ({ key: 'a>b', d: 'M0 0', count, latencyMicros: 60_000 });

/** Looks at every frame of ten seconds; `countAt` says how many messages are on their way. */
function watched(countAt: (ms: number) => number) {
  const flows = createFlows();
  return Array.from({ length: 600 }, (_, frame) => {
    const ms = frame * 16;
    const count = countAt(ms);
    return { ms, shown: flows.look(count === 0 ? [] : [flow(count)], ms) };
  });
}

describe('a way with more than can be followed', () => {
  test('says how many pass it in a second', () => {
    // One every 62.5 ms, so that there is nearly always one on its way.
    const rates = watched((ms) => (ms % 62.5 < 60 ? 1 : 0))
      .filter(({ ms }) => ms > 5_000)
      .map(({ shown }) => shown[0]!.perSecond!);
    expect(Math.min(...rates)).toBeGreaterThan(14);
    expect(Math.max(...rates)).toBeLessThan(18);
  });

  test('claims no rate for one message now and then', () => {
    const rates = watched((ms) => (ms % 5_000 < 60 ? 1 : 0)).flatMap(({ shown }) => shown.map((one) => one.perSecond));
    expect(rates.length).toBeGreaterThan(0);
    expect(rates.filter((rate) => rate !== undefined)).toEqual([]);
  });

  test('is empty half a second after the last message, and at once in another run', () => {
    const all = watched((ms) => (ms < 4_000 ? 3 : 0));
    expect(all.find(({ ms }) => ms > 4_200)!.shown).toHaveLength(1);
    expect(all.filter(({ ms, shown }) => ms > 4_520 && shown.length > 0)).toEqual([]);
    const flows = createFlows();
    flows.look([flow(3)], 0);
    flows.clear();
    expect(flows.look([], 16)).toEqual([]);
  });
});
