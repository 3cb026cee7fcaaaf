import { describe, expect, it } from 'vitest';
import { getTextBox } from '../../src/scene/faultMarks.ts';
import { getCentre, type Point } from '../../src/scene/parts/box.ts';
import type { Mark, Scene } from '../../src/scene/scene.ts';
import { msToMicros } from '../../src/simulation/kernel/time.ts';
import { getPreset, getTexts, runTo, SCREENS } from './support.ts';

const getGridMarks = ({ staticObjects }: Scene): Mark[] => staticObjects.flatMap(({ marks }) => marks);

describe('the log grid', () => {
  it('shows a snapshot, and each later entry in its own column', () => {
    const marks = getGridMarks(runTo(getPreset('snapshot'), 1710).draw(SCREENS.laptop.single).scene);
    expect(getTexts(marks)).toContain('snapshot');
    // The column's number, and then the term of the entry in four logs.
    expect(getTexts(marks.filter(({ key }) => key === 'entry 86'))).toEqual(['86', '1', '1', '1', '1']);
  });

  it('says where a log ends if that is before the first column', () => {
    const { scene } = runTo(getPreset('kill-two-kill-three'), 1030).draw(SCREENS.wall.single);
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

  it('numbers the last entry of each log in a comparison on a phone', () => {
    const { nodes } = runTo(getPreset('kill-the-leader'), 1000).draw(SCREENS.phone.compared, true).scene;
    const texts = getTexts(nodes.flatMap(({ marks }) => marks));
    expect(texts.filter((text) => /(#|entry )\d+$/.test(text))).toHaveLength(5);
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
