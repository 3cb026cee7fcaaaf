import { expect, test } from 'vitest';
import { narrate } from '#runs/analysis/narrate.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { world } from '#worlds/work-queue/world.ts';

test('restoring a link speaks of one link, also after an earlier cut', () => {
  const base = catalogue.presets.find(({ preset }) => preset === 'sandbox-queue')!;
  const script = ['worker-1', 'worker-2'].flatMap((to, index) => [
    { atMs: 10_000 + 10_000 * index, do: 'cut', from: 'broker', to },
    { atMs: 15_000 + 10_000 * index, do: 'mend', from: 'broker', to },
  ]);
  const { captions } = narrate({ ...base, script, untilMs: 30_000 }, world);
  const texts = captions.filter(({ ruleId }) => ruleId === 'linkMended').map(({ text }) => text);
  expect(texts).toEqual(['The link works again.', 'The link works again.']);
});
