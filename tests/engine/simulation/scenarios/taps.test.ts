import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readLink, writeLink } from '#engine/simulation/scenarios/link.ts';
import { readTaps, writeTaps } from '#engine/simulation/scenarios/taps.ts';
import { catalogue } from '#worlds/load-balancing/play.ts';

const taps = fc.array(
  fc.record({ laterMs: fc.nat(1_500).map((step) => step * 10), worker: fc.integer({ min: 1, max: 8 }) }),
  {
    minLength: 1,
    maxLength: 30,
  },
);
const scripted = (some: readonly { readonly laterMs: number; readonly worker: number }[]) => {
  let atMs = 0;
  return some.map(({ laterMs, worker }) => {
    atMs += laterMs;
    return { atMs, do: 'assign', target: `worker-${worker}` };
  });
};

test('taps round-trip, however long the pauses', async () => {
  await fc.assert(
    fc.property(taps.map(scripted), (script) => {
      expect(readTaps(writeTaps(script)!)).toEqual(script);
    }),
  );
});

test('does not encode dissimilar commands or times between steps', () => {
  const one = { atMs: 20, do: 'assign', target: 'worker-1' };
  expect(writeTaps([one, { ...one, do: 'crash' }])).toBeUndefined();
  expect(writeTaps([one, { ...one, atMs: 25 }])).toBeUndefined();
  expect(writeTaps([one, { ...one, target: 'worker-9' }])).toBeUndefined();
  expect(writeTaps([one, { ...one, item: 3 }])).toBeUndefined();
});

test('a whole round fits in a QR code and round-trips', () => {
  const preset = catalogue.presets.find((one) => one.preset === 'be-the-dispatcher')!;
  const played = scripted(Array.from({ length: 24 }, (_, i) => ({ laterMs: 1_250, worker: (i % 4) + 1 })));
  const scenario = { ...preset, script: [...preset.script, ...played] };
  const link = writeLink(scenario, {}, catalogue);
  expect(link.length).toBeLessThanOrEqual(110);
  const back = readLink(link, catalogue);
  expect(back.ok && back.value.scenario.script).toEqual(scenario.script);
});
