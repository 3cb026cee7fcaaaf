import { describe, expect, it } from 'vitest';
import { getOccupiedBoxes } from '#engine/scene/edges.ts';
import { getTextBox } from '#engine/scene/faultMarks.ts';
import { findMentions } from '#engine/scene/mentions.ts';
import { Painter } from '#engine/scene/painter.ts';
import { contains, getCentre, overlap, type Point } from '#engine/scene/parts/box.ts';
import type { Mark, Scene } from '#engine/scene/scene.ts';
import { drawCell, type LogRow, logs } from '#engine/scene/shapes/logs.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createViewport, getLegendTexts, getPreset, getTexts, runTo, SCREENS } from './support.ts';

const getGridMarks = ({ staticObjects }: Scene): Mark[] => staticObjects.flatMap(({ marks }) => marks);

describe('the log grid', () => {
  it('shows a snapshot, and each later entry in its own column', () => {
    const marks = getGridMarks(runTo(getPreset('snapshot'), 1690).draw(SCREENS.laptop.single).scene);
    expect(getTexts(marks)).toContain('snapshot');
    const [index, ...cells] = getTexts(marks.filter(({ key }) => key === 'entry 85'));
    expect(index).toBe('85');
    expect(cells).toEqual(Array(4).fill(expect.stringMatching(/^(job |\w=)\d+$/)));
  });

  it('shows each entry in its cell, and the term once above them', () => {
    const texts = getTexts(getGridMarks(runTo(getPreset('kill-the-leader'), 600).draw(SCREENS.laptop.single).scene));
    expect(texts.filter((text) => text === 'job 7')).toHaveLength(5);
    expect(texts.filter((text) => text.startsWith('term'))).toEqual(['term 1']);
  });

  it('writes a term above a row whose log conflicts with the one above it', () => {
    const row = (name: string, ...terms: number[]): LogRow => ({
      ...{ name, isDead: false, snapshotIndex: 0, firstIndex: 1, lastIndex: terms.length, commitIndex: 1 },
      entries: terms.map((term) => ({ term, label: 'x=1' })),
    });
    const sides = [[row('S1', 1, 2), row('S2', 1), row('S3', 1, 2), row('S4', 1, 3, 4)]];
    const painter = new Painter(1, 14);
    const box = { x: 0, y: 0, width: 400, height: 300 };
    const placement = { address: 'server-1', box, body: box, isRound: false, size: 'long' };
    logs.draw({ title: 'Logs', legend: [], firstIndex: 1, lastIndex: 3, sides }, placement, painter);
    const lines = painter.marks.filter(({ key }) => key?.startsWith('terms above')).map((line) => getTexts([line]));
    expect(lines).toEqual([['term 1', 'term 2', 'term 4'], [], [], ['term 3']]);
  });

  it('keeps a crashed server’s uncommitted entries dashed and unfilled', () => {
    const painter = new Painter(1, 14);
    const box = { x: 0, y: 0, width: 50, height: 30 };
    for (const index of [1, 2]) drawCell(index, { term: 1, label: '' }, { commitIndex: 1, isDead: true }, box, painter);
    const [committed, uncommitted] = painter.marks.map(({ attributes }) => attributes);
    expect(committed).not.toHaveProperty('strokeDasharray');
    expect(uncommitted).toMatchObject({ fill: 'var(--surface)', strokeDasharray: expect.any(String) });
  });

  it('says where a log ends if that is before the first column', () => {
    const { scene } = runTo(getPreset('kill-two-kill-three'), 1030).draw(SCREENS.projector.single);
    expect(getTexts(getGridMarks(scene))).toEqual(expect.arrayContaining(['ends at entry 12', 'ends at entry 13']));
  });
});

describe('the ring', () => {
  it.each(Object.entries(SCREENS))('keeps labels outside, where no message passes, on the %s', (_, { single }) => {
    const { nodes } = runTo(getPreset('kill-the-leader'), 1000).draw(single).scene;
    const servers = nodes.filter(({ isRound }) => isRound);
    const centres = servers.map(({ body }) => getCentre(body));
    const labels = servers.flatMap(({ marks }) => marks).filter(({ text = '' }) => /^(leads|follows|term)/.test(text));
    // The servers are in clockwise order, so a point inside the ring is to the right of every side.
    const isInside = ({ x, y }: Point) =>
      centres.every((a, i) => {
        const b = centres[(i + 1) % centres.length]!;
        return (b.x - a.x) * (y - a.y) > (b.y - a.y) * (x - a.x);
      });
    expect(labels).toHaveLength(10);
    expect(getTexts(labels.filter((label) => isInside(getCentre(getTextBox(label)))))).toEqual([]);
  });

  it.each(Object.entries(SCREENS))(
    'says that three crashes end the quorum, and two don’t, on the %s',
    (_, { single }) => {
      const { run, draw } = runTo(getPreset('kill-two-kill-three'), 0);
      const countCrashed = () => run.view.addresses().filter((id) => run.view.process(id)?.status === 'crashed').length;
      let ms = 0;
      const getTextsAfter = (crashes: number) => {
        for (; ms < 2_000 && countCrashed() < crashes; ms += 10) run.runUntil(msToMicros(ms));
        return getTexts(getGridMarks(draw(single).scene));
      };
      expect(getTextsAfter(2)).not.toContain('no quorum');
      expect(getTextsAfter(3)).toEqual(expect.arrayContaining(['2 of 5 up', 'no quorum']));
    },
  );

  it.each([
    ['the term', 'Server 1 leads.', /^term 1$/],
    ['the last entry, while a sentence names one', 'Server 1 commits entry 9.', /^entry \d+$/],
  ])('labels each server with %s, in a comparison on a phone', (_, sentence, label) => {
    const mentions = findMentions(sentence, getWorld('replicated-queue')!);
    const { nodes } = runTo(getPreset('kill-the-leader'), 1000).draw(SCREENS.phone.compared, true, { mentions }).scene;
    const texts = getTexts(nodes.flatMap(({ marks }) => marks));
    expect(texts.filter((text) => label.test(text))).toHaveLength(5);
  });

  it.each(['kill-the-leader', 'partition-3-2', 'three-continents'])('has a word for each number in %s', (preset) => {
    const { draw } = runTo(getPreset(preset), 1100);
    for (const { single } of Object.values(SCREENS))
      expect(getTexts(draw(single).scene.nodes.flatMap(({ marks }) => marks)).join('\n')).not.toMatch(/[#T]\d/);
  });

  it.each([1, 2, 3])('keeps the order of its servers while a phone’s stage grows, with %i cut off', (count) => {
    const away = ['server-1', 'server-2', 'server-3'].slice(0, count);
    const script = [{ atMs: 10, do: 'partition', sides: [[...away, 'client-1'], ['rest']] }];
    const { draw } = runTo({ ...getPreset('partition-3-2'), script }, 20);
    const orders = [292, 316, 340, 388, 520].map((height) => {
      const { layout } = draw({ ...createViewport(390, height), isPhone: true, isUpright: true });
      const getX = (address: string) => Math.round(getCentre(layout.placements.get(address)!.body).x);
      const [first, second] = layout.partitionGroups;
      expect(second!.box.x).toBeGreaterThan(first!.box.x);
      return layout.partitionGroups.map(({ members }) => members.toSorted((a, b) => getX(a) - getX(b))).join();
    });
    expect(new Set(orders).size).toBe(1);
  });

  it.each([
    [1, 3],
    [1, 6],
    [1, 9],
    [9, 9],
  ])('covers none of %i clients and %i workers', (clients, workers) => {
    const base = getPreset('sandbox-raft');
    const { draw } = runTo({ ...base, parameters: { ...base.parameters, clients, workers } }, 1);
    const smallWindow = createViewport(748, 420);
    for (const viewport of [smallWindow, ...Object.values(SCREENS).map(({ single }) => single)]) {
      const { placements, bounds } = draw(viewport).layout;
      const boxes = [...placements.values()].flatMap(getOccupiedBoxes);
      expect(placements.size).toBe(5 + clients + workers);
      expect(boxes.filter((a) => !contains(bounds, a) || boxes.some((b) => a !== b && overlap(a, b, 1)))).toEqual([]);
    }
  });

  it('says how many entries an append carries', () => {
    const { run, draw } = runTo(getPreset('figure-7'), 0);
    const labels = new Set<string | undefined>();
    for (let ms = 40; ms < 120; ms += 5) {
      run.runUntil(msToMicros(ms));
      for (const { appearance } of draw(SCREENS.phone.single).scene.sprites) labels.add(appearance.label);
    }
    expect([...labels]).toEqual(expect.arrayContaining(['1', '7']));
  });
});

describe('the legend', () => {
  it.each(Object.entries(SCREENS))('names the rings and the votes in an election, on the %s', (_, { single }) => {
    const { scene } = runTo(getPreset('who-can-win'), 25).draw(single);
    expect(getLegendTexts(scene)).toEqual(['election timeout', '?', 'vote for me?', 'yes', 'no']);
  });

  it('names heartbeats, and no votes, under a stable leader', () => {
    const texts = getLegendTexts(runTo(getPreset('sandbox-raft'), 800).draw(SCREENS.phone.single).scene);
    expect(texts).toEqual(expect.arrayContaining(['election timeout', 'heartbeat', 'log entries']));
    expect(texts).not.toContain('yes');
  });
});

describe('a pre-candidate', () => {
  function getWordsAtFirstPreVote(preset: string): string {
    const scenario = getPreset(preset);
    const { run, draw } = runTo(scenario, 0);
    const hasPreCandidate = () => run.view.addresses().some((id) => run.view.process(id)?.state === 'preCandidate');
    for (let ms = 1; ms < scenario.untilMs && !hasPreCandidate(); ms++) run.runUntil(msToMicros(ms));
    const { nodes } = draw(SCREENS.laptop.single, false, { introduction: scenario }).scene;
    return nodes.flatMap(({ marks, state }) => [...getTexts(marks), state]).join(' ');
  }

  it('has timed out, in a scenario that doesn’t mention pre-vote', () => {
    const words = getWordsAtFirstPreVote('kill-the-leader-scripted');
    expect(words).toContain('timed out');
    expect(words).not.toContain('pre-vote');
  });

  it('is labelled with the term in a scenario about it', () => {
    expect(getWordsAtFirstPreVote('disruptive-with-pre-vote')).toContain('pre-vote');
  });
});
