import { expect, it } from 'vitest';
import { estimateTextWidth } from '#engine/scene/parts/text.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import { catalogue } from '#worlds/registry/library.ts';

/** The width available for 16 px text on a 320 px phone. The text width estimate is about a seventh too high. */
const ROOM_PX = 172 / 0.87;

/** Of the metrics whose label a headline quotes. */
const LONGEST_LABEL = 'Failed or discarded';

/** Gives every metric this value, and durations a multiple of it. */
const all = (value: number) =>
  ({
    get: (id: string) => ({ id, label: LONGEST_LABEL, value: id.endsWith('Ms') ? value * 100 : value }),
  }) as unknown as ReadonlyMap<string, MetricValue>;

it.each(catalogue.worlds.map((world) => [world.id, world] as const))(
  'in %s each headline has a form that fits the narrowest phone',
  (id, world) => {
    const headlines = new Set(catalogue.presets.filter((one) => one.world === id).map(({ headline = '' }) => headline));
    const cut = [...headlines]
      .flatMap((headline) => [0, 1, 9, 28].map((value) => world.headline(headline, all(value), true)))
      .filter((words) => estimateTextWidth(words, 16, true) > ROOM_PX);
    expect(cut).toEqual([]);
  },
);

it('does not report two leaders if there never were two', () => {
  const { headline } = catalogue.worlds.find(({ id }) => id === 'leader-election')!;
  const figures = (values: { readonly [id: string]: number }) =>
    new Map(Object.entries(values).map(([id, value]) => [id, { id, value } as MetricValue]));
  const none = figures({ leadersNow: 1, splitBrainMs: 0, jobsAssignedTwice: 0 });
  expect(headline('splitBrain', none)).toMatch(/^never two.* 0 jobs/);
  expect(headline('splitBrain', none, true)).toMatch(/^never two\D*$/);
  expect(headline('splitBrain', figures({ leadersNow: 1, splitBrainMs: 2_300 }), true)).toBe('two led: 2.3 s');
  expect(headline('splitBrain', figures({ leadersNow: 2, splitBrainMs: 1 }), true)).toMatch(/^two leaders\D*$/);
});
