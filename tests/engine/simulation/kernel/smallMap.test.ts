import { expect, it } from 'vitest';
import { draw } from '#engine/simulation/kernel/random.ts';
import { emptySmallMap } from '#engine/simulation/kernel/smallMap.ts';

it.for([5, 17, 40])('is a Map that keeps its earlier versions, with up to %i addresses', (maxSize) => {
  const addresses = Array.from({ length: maxSize }, (_, k) => `server-${k + 1}`);
  const versions = [{ map: emptySmallMap<number>(), model: new Map<string, number>() }];
  for (let step = 0; step < 300; step++) {
    const pick = <One>(what: string, all: readonly One[]) => all[Math.floor(draw(maxSize, what, step) * all.length)]!;
    const { map, model } = versions.at(-1)!;
    const address = pick('address', addresses);
    const next = new Map(model);
    const isDeleted = draw(maxSize, 'delete', step) < 0.2;
    if (isDeleted) next.delete(address);
    else next.set(address, step);
    versions.push({ map: isDeleted ? map.delete(address) : map.set(address, step), model: next });

    for (const { map, model } of [versions.at(-1)!, pick('version', versions)]) {
      expect([...map]).toEqual([...model]);
      const asked = [...model.keys(), ...addresses];
      expect(asked.map((one) => [map.has(one), map.get(one)])).toEqual(
        asked.map((one) => [model.has(one), model.get(one)]),
      );
      expect(map.some((value) => value === step)).toBe([...model.values()].includes(step));
    }
  }
  expect(Math.max(...versions.map(({ model }) => model.size))).toBeGreaterThan(0.75 * maxSize);
});
