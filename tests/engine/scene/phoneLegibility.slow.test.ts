import { describe, expect, it } from 'vitest';
import { getEdge } from '#engine/scene/edges.ts';
import { contains } from '#engine/scene/parts/box.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { SETUP_IDS } from '../../support/playground/driver.ts';
import {
  findHiddenPhotos,
  findMovedProcesses,
  findNoticeProblems,
  findUnnamedProcesses,
} from './legibilityProblems.ts';
import { getPlaygroundCases, PHONE_SCREENS } from './playgroundCases.ts';
import { createViewport, getLegendTexts, getPreset, getTexts, runTo } from './support.ts';

const { tall, short } = PHONE_SCREENS;
const PAIRS = [
  [tall, short],
  [PHONE_SCREENS['narrow and tall'], PHONE_SCREENS['narrow and short']],
  [tall, PHONE_SCREENS['above the sheet']],
  [PHONE_SCREENS['narrow and tall'], PHONE_SCREENS['narrow, above a card']],
] as const;
/** How many notices the legend must survive. A short picture has one line for both, and for the Heal button. */
const MAX_NOTICES = { tall: 4, short: 2, besideHealButton: 1 } as const;

const SETUPS = await Promise.all(SETUP_IDS.map(async (id) => [id, await getPlaygroundCases(id)] as const));

const getNode = ({ nodes }: Scene, wanted: string) => nodes.find(({ address }) => address === wanted)!;

function runWith(id: string, parameters: Scenario['parameters'], atMs = 30_000) {
  const script = Object.entries(parameters).map(([parameter, value]) => ({ atMs: 0, do: 'set', parameter, value }));
  return runTo({ ...getPreset(id), untilMs: atMs, script }, atMs);
}

describe.each(SETUPS)('%s', (_, cases) => {
  it.each(cases.filter(({ name }) => name.endsWith('early')))(
    'keeps its names, photos, legend and places at both heights: $name',
    ({ scenario, momentsMs }) => {
      const { run, drawPlaygroundFrame } = runTo(scenario, 0);
      const problems = momentsMs.flatMap((atMs) => {
        run.runUntil(msToMicros(atMs));
        return PAIRS.flatMap((pair) => {
          const { scene: high } = drawPlaygroundFrame(pair[0]);
          const { scene: low, layout } = drawPlaygroundFrame(pair[1]);
          return [
            ...[high, low].flatMap((scene) => [...findUnnamedProcesses(scene), ...findHiddenPhotos(scene)]),
            ...findNoticeProblems(high, MAX_NOTICES.tall),
            ...findNoticeProblems(low, layout.rulesWithCutPartition ? MAX_NOTICES.besideHealButton : MAX_NOTICES.short),
            ...findMovedProcesses(high, low),
          ].map((problem) => `${low.size.width} × ${low.size.height}: ${problem}`);
        });
      });
      expect([...new Set(problems)]).toEqual([]);
    },
  );
});

it.each(['retries', 'uneven', 'stream', 'leader', 'database'])('moves no process of %s for a notice', (name) => {
  const [calm, busy] = [runWith(`sandbox-${name}`, {}, 1), runWith(`sandbox-${name}`, { arrivalRatePerSecond: 5 }, 1)];
  for (const screen of Object.values(PHONE_SCREENS)) {
    const [before, after] = [calm, busy].map((run) => run.drawPlaygroundFrame(screen).scene) as [Scene, Scene];
    expect([before.notices.length, after.notices.length]).toEqual([0, 1]);
    expect(after.nodes.map(({ body }) => body)).toEqual(before.nodes.map(({ body }) => body));
    expect(getLegendTexts(after)).not.toEqual([]);
  }
});

it.each([
  ['retries', 'broker'],
  ['uneven', 'worker-1'],
  ['overload', 'worker-1'],
  ['stream', 'broker'],
])('has larger jobs in a tall picture of %s', (name, address) => {
  const { drawPlaygroundFrame } = runWith(`sandbox-${name}`, { arrivalRatePerSecond: 6 });
  const [high, low] = [tall, short].map(
    (screen) => getNode(drawPlaygroundFrame(screen).scene, address).cards[0]!.box.height,
  );
  expect(high).toBeGreaterThan(1.2 * low!);
});

it('keeps retries inside the queue, and counts the dead letters', () => {
  const { drawPlaygroundFrame } = runWith('sandbox-retries', { retryStrategy: 'exponential', failureProbability: 1 });
  for (const screen of [tall, short, PHONE_SCREENS['above the sheet']]) {
    const { scene } = drawPlaygroundFrame(screen);
    const { cards, body } = getNode(scene, 'broker');
    expect(getLegendTexts(scene)).toContain('waiting to retry');
    expect(cards.filter(({ box }) => !contains(body, box))).toEqual([]);
    const tray = getNode(scene, 'dead-letter-queue');
    if (screen.size.height >= short.size.height) expect(tray.cards).not.toEqual([]);
    expect(getTexts(tray.marks).join(' ').match(/\d+/)![0]).toBe(tray.state.split(' ')[0]);
  }
});

it('keeps the legend beside the notices of a failure rate and an outage', () => {
  const script = [
    { atMs: 0, do: 'set', parameter: 'failureProbability', value: 0.3 },
    { atMs: 20_000, do: 'outage' },
  ];
  const { drawPlaygroundFrame } = runTo({ ...getPreset('sandbox-retries'), untilMs: 24_000, script }, 24_000);
  for (const [name, screen] of Object.entries(PHONE_SCREENS)) {
    const { scene } = drawPlaygroundFrame(screen);
    const { marks } = scene.staticObjects.find(({ key }) => key === 'notices')!;
    expect(
      marks.filter(({ tag }) => tag === 'rect'),
      name,
    ).toHaveLength(2);
    expect(getLegendTexts(scene), name).not.toEqual([]);
  }
});

it('names only the marks of this moment while paused', () => {
  const getLegend = (arrivalRatePerSecond: number) =>
    getLegendTexts(
      runWith('sandbox-uneven', { arrivalRatePerSecond }).draw(tall, false, { isPlayground: true, isPaused: true })
        .scene,
    );
  expect(getLegend(0)).toEqual([]);
  expect(getLegend(8).join()).toMatch(/time waited.*progress/);
});

it.each([800, 854, 900])('leads no link to the album backwards in a picture %i px wide', (width) => {
  const { layout } = runWith('sandbox-retries', {}, 0).drawPlaygroundFrame(createViewport(width, 433));
  const xs = getEdge(layout, 'worker-1', 'result-store')!.points.map(({ x }) => Math.round(x));
  expect(xs).toEqual(xs.toSorted((a, b) => a - b));
});
