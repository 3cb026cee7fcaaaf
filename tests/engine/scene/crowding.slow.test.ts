import { describe, expect, it } from 'vitest';
import { getCutBox, getDrawnLinks } from '#engine/scene/cuts.ts';
import { distance, distanceToBox, getCentre, inflate, overlap } from '#engine/scene/parts/box.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { getSpritePosition } from '#engine/scene/traffic.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { isKind, type KernelEntry } from '#engine/simulation/kernel/trace.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getOutlineOutset } from '#page/features/stage/outline.ts';
import { startPictureRun } from '../../support/leanRuns.ts';
import { findMarksOutsideDiscs } from './layoutProblems.ts';
import { createViewport, getLegendTexts, getPreset, getTexts, runTo } from './support.ts';

const getNode = ({ nodes }: Scene, wanted: string) => nodes.find(({ address }) => address === wanted)!;

// At rest, with a card and with the sheet, on two phones.
describe.each([
  [390, 380],
  [390, 265],
  [390, 247],
  [360, 356],
  [360, 253],
  [360, 223],
])('a picture of %i × %i', (width, height) => {
  const screen = { ...createViewport(width, height), isPhone: true, isUpright: true };

  function draw(setup: string, atMs: number, ...script: Scenario['script']) {
    const { run, drawPlaygroundFrame } = runTo({ ...getPreset(`sandbox-${setup}`), untilMs: atMs, script }, atMs);
    return { view: run.view, ...drawPlaygroundFrame(screen) };
  }

  it('shows the last entries of a server that lags, and says that it does', () => {
    const { scene } = draw('raft', 2_500, { atMs: 850, do: 'partition', sides: [['server-1', 'server-5'], ['rest']] });
    const entries = getNode(scene, 'server-1').dataAreas!.filter(({ subject }) => subject?.kind === 'logEntry');
    expect(entries).toHaveLength(2);
    expect(getLegendTexts(scene).join()).toContain('behind');
    expect(findMarksOutsideDiscs(scene)).toEqual([]);
    expect(getLegendTexts(draw('raft', 2_500).scene).join()).not.toContain('behind');
  });

  it('draws a lane as a box, whose outline keeps off the next lane', () => {
    const { scene } = draw('uneven', 8_000);
    const lane = getNode(scene, 'worker-1');
    expect(Number(lane.marks.find(({ tag }) => tag === 'rect')?.attributes.height)).toBeGreaterThan(20);
    const outline = inflate(lane.box, getOutlineOutset(lane, scene.nodes, scene.unit));
    expect(overlap(outline, getNode(scene, 'worker-2').box)).toBe(false);
  });

  const LOSS = { atMs: 990, do: 'set', parameter: 'messageLossProbability', value: 0.3 };

  it('leaves the width of a cross between two crosses', () => {
    const scenario = { ...getPreset('sandbox-reads'), script: [LOSS] };
    const drops: KernelEntry<'messageDropped'>[] = [];
    const onEntry = (entry: TraceEntry): void => {
      if (isKind(entry, 'messageDropped')) drops.push(entry);
    };
    startPictureRun(scenario, { onEntry }).runUntil(msToMicros(1_400));
    const { scene } = runTo(scenario, 1_400).draw(screen, false, { isPlayground: true, drops });
    const lost = scene.sprites.filter(({ kind }) => kind === 'lost');
    const points = lost.map((sprite) => getSpritePosition(sprite, msToMicros(1_400))!);
    expect(points.length).toBeGreaterThan(1);
    expect(Math.min(...points.flatMap((a, i) => points.slice(0, i).map((b) => distance(a, b))))).toBeGreaterThan(28);
  });

  it('keeps the text of a request off its border', () => {
    const { marks } = getNode(draw('reads', 1_400, LOSS).scene, 'client-1');
    const row = marks.find(({ attributes }) => attributes.className === 'row')!;
    const [border, , detail] = row.marks!.map(({ attributes }) => attributes);
    // Descenders reach a quarter of the font size below the baseline.
    const bottom = Number(detail!.y) + 0.25 * Number(detail!.fontSize);
    expect(Number(border!.height) - bottom).toBeGreaterThan(2);
  });

  it('keeps a job and the cut marks off the halo of a mistaken leader', () => {
    const { scene, layout, view } = draw('leader', 18_000, {
      atMs: 8_700,
      do: 'partition',
      sides: [['coordinator-1'], ['rest']],
    });
    const { body, cards } = getNode(scene, 'coordinator-1');
    const cuts = getDrawnLinks(layout, view.rules()).flatMap(({ edge, cut }) => (cut ? getCutBox(edge, cut) : []));
    for (const box of [cards[0]!.box, ...cuts])
      expect(distanceToBox(getCentre(body), box) - body.width / 2).toBeGreaterThan(3);
  });

  it('lists all four steps of a race', () => {
    const { scene } = draw('database', 17_000, { atMs: 8_900, do: 'set', parameter: 'apps', value: 2 });
    expect(getTexts(getNode(scene, 'database').marks).join()).toMatch(/1st.*2nd.*3rd.*4th/);
  });
});
