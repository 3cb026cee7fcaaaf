import { describe, expect, it } from 'vitest';
import type { Scene } from '../../src/scene/scene.ts';
import { pictures } from '../../src/worlds/replicated-queue/lesson/pictures.ts';
import { findLayoutProblems } from './layoutProblems.ts';
import { getPreset, getTexts, runTo, SCREENS } from './support.ts';

const getMarks = ({ staticObjects }: Scene) => staticObjects.flatMap(({ marks }) => marks);

describe('the picture of a step that shows the logs', () => {
  it('drops the ring on a phone, and still describes each server', () => {
    const { scene } = runTo(getPreset('kill-the-leader'), 600, pictures.logs).draw(SCREENS.phone.single);
    expect(scene.nodes).toEqual([]);
    expect(getTexts(getMarks(scene)).filter((text) => text === 'job 7')).toHaveLength(5);
    expect(scene.listedProcesses).toHaveLength(5);
    expect(scene.listedProcesses[0]).toMatchObject({ name: 'Server 1', state: 'leads, term 1' });
  });

  it('keeps the ring on a laptop', () => {
    const { scene } = runTo(getPreset('kill-the-leader'), 600, pictures.logs).draw(SCREENS.laptop.single);
    expect(scene.nodes).toHaveLength(6);
    expect(scene.listedProcesses).toEqual([]);
    expect(getTexts(getMarks(scene))).toContain('job 7');
  });

  it.each([
    ['kill-two-kill-three', 1_300],
    ['minority-writes', 1_100],
  ])('has no overlap in %s on a phone', (preset, atMs) => {
    const { run, draw } = runTo(getPreset(preset), atMs, pictures.logs);
    const { scene, layout } = draw(SCREENS.phone.single);
    expect(findLayoutProblems(scene, layout, run.view, { ...SCREENS.phone.single, leastPx: 12, discPx: 0 })).toEqual(
      [],
    );
  });

  it('shows a no-op as its term', () => {
    const { scene } = runTo(getPreset('figure-7'), 0, pictures.logs).draw(SCREENS.phone.single);
    expect(getTexts(getMarks(scene).filter(({ key }) => key === 'entry 11'))).toEqual(['11', 'T6', 'T7', 'T3']);
  });
});
