import { describe, expect, it } from 'vitest';
import { emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { estimateAddedBytes, estimateBytes } from '#runs/playback/keyframeSize.ts';

describe('the size of a keyframe', () => {
  it('counts shared objects once, within a keyframe and across keyframes', () => {
    const shared = { text: 'x'.repeat(1_000) };
    const known = new Set<object>();
    const first = estimateBytes({ a: shared, b: shared }, known);
    expect(first).toBeGreaterThan(1_000);
    expect(first).toBeLessThan(2_000);
    expect(estimateBytes({ c: shared }, known)).toBeLessThan(100);
    expect(estimateBytes(shared, known)).toBe(0);
  });

  it('counts only the new nodes of an extended persistent vector', () => {
    let vector = emptyVector<number>();
    for (let i = 0; i < 10_000; i++) vector = vector.append(i);
    const known = new Set<object>();
    const whole = estimateBytes(vector, known);
    expect(whole).toBeGreaterThan(10_000 * 8);
    expect(estimateBytes(vector.append(1), known)).toBeLessThan(whole / 50);
  });

  it('visits only changed values, and does not count items that moved within a list', () => {
    const text = () => ({ text: 'x'.repeat(1_000) });
    const before = { list: [text(), text()], map: new Map([['a', text()]]), set: new Set([text()]), one: text() };
    const added = (after: object) => {
      const counting = estimateAddedBytes(before, after, new Set());
      let step = counting.next();
      while (!step.done) step = counting.next();
      return step.value;
    };
    expect(added(before)).toBe(0);
    const { list, map, set, one } = before;
    expect(added({ list: [list[1], list[0]], map: new Map(map), set: new Set(set), one })).toBeLessThan(700);
    expect(added({ ...before, list: [...list, text()] })).toBeGreaterThan(1_000);
    expect(added({ ...before, map: new Map([['a', text()]]) })).toBeGreaterThan(1_000);
    expect(added({ ...before, one: null })).toBeLessThan(200);
  });

  it('handles maps, sets, typed arrays and cycles', () => {
    const text = 'x'.repeat(500);
    expect(estimateBytes(new Map([[text, text]]), new Set())).toBeGreaterThan(1_000);
    expect(estimateBytes(new Set([text]), new Set())).toBeGreaterThan(500);
    expect(estimateBytes(new Float64Array(100), new Set())).toBeGreaterThanOrEqual(800);
    const cyclic: { self?: unknown } = {};
    cyclic.self = cyclic;
    expect(estimateBytes(cyclic, new Set())).toBeLessThan(100);
  });
});
