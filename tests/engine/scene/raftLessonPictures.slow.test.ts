import { describe, expect, it } from 'vitest';
import type { Scene } from '#engine/scene/scene.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { pictures } from '#worlds/raft/teaching/pictures.ts';
import { findLayoutProblems } from './layoutProblems.ts';
import { getLegendTexts, getPreset, getTexts, runTo, SCREENS } from './support.ts';

const getMarks = ({ staticObjects }: Scene) => staticObjects.flatMap(({ marks }) => marks);

describe('the picture of a step that shows the logs', () => {
  it('drops the ring on a phone, and still describes each server', () => {
    const { scene } = runTo(getPreset('kill-the-leader'), 600, pictures.logs).draw(SCREENS.phone.single);
    expect(scene.nodes).toEqual([]);
    expect(getLegendTexts(scene)).not.toContain('heartbeat');
    expect(getTexts(getMarks(scene)).filter((text) => text === 'job 7')).toHaveLength(5);
    expect(scene.listedProcesses).toHaveLength(5);
    expect(scene.listedProcesses[0]).toMatchObject({ name: 'Server 1', state: 'leads in term 1' });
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

  it('shows an entry that the scenario began with as its term', () => {
    const { scene } = runTo(getPreset('figure-7'), 0, pictures.logs).draw(SCREENS.phone.single);
    expect(getTexts(getMarks(scene).filter(({ key }) => key === 'entry 11'))).toEqual([
      '11',
      'term 6',
      'term 7',
      'term 3',
    ]);
  });
});

describe('the picture of a step that shows the votes', () => {
  const ELECTION_MS = 80;

  /** The run after these servers have stood for election in turn. */
  function elect(candidates: readonly number[], afterMs = ELECTION_MS) {
    const script = [
      { atMs: 0, do: 'crash', target: 'server-1' },
      ...candidates.map((number, i) => ({ atMs: 20 + i * ELECTION_MS, do: 'elect', target: `server-${number}` })),
    ];
    const scenario: Scenario = { ...getPreset('who-can-win'), script };
    return runTo(scenario, script.at(-1)!.atMs + afterMs, pictures.votes);
  }

  /** The last column of S2 to S5. */
  function getVotes({ draw }: ReturnType<typeof elect>): string[] {
    const rows = getMarks(draw(SCREENS.phone.single).scene).filter(({ key }) => key?.startsWith('row of'));
    return rows.slice(1).map((row) =>
      getTexts([row])
        .filter((text) => !/^S?\d$/.test(text))
        .join(': '),
    );
  }

  it('has no votes before an election', () => {
    expect(getVotes(elect([]))).toEqual(['', '', '', '']);
  });

  it('fills the entries that were committed before the run began', () => {
    const rows = getMarks(elect([]).draw(SCREENS.phone.single).scene).filter(({ key }) => key?.startsWith('row of'));
    const dashedCellCounts = rows.map((row) => JSON.stringify(row).match(/strokeDasharray/g)?.length ?? 0);
    // Entries 1 to 3 are committed, but server 2 has a different entry 3.
    expect(dashedCellCounts).toEqual([2, 4, 1, 0, 0]);
  });

  it('explains why the longest log loses, also after another election', () => {
    for (const candidates of [[2], [5, 2]])
      expect(getVotes(elect(candidates))).toEqual([
        'votes for itself: has 2, needs 3',
        'no: term 3 is newer than 2',
        'no: term 3 is newer than 2',
        'yes: term 1 is older than 2',
      ]);
  });

  it('compares lengths where the last terms are equal', () => {
    expect(getVotes(elect([4], 33))).toEqual([
      'yes: term 2 is older than 3',
      'no: same term, longer log',
      'elected: has 3, needs 3',
      'yes: term 1 is older than 3',
    ]);
    expect(getVotes(elect([3], 33))[2]).toBe('yes: same term, shorter log');
  });

  it('gives no reason once the winner has overwritten the logs', () => {
    expect(getVotes(elect([4], 200))).toEqual(['yes', 'no', 'elected: has 3, needs 3', 'yes']);
  });

  it('tells a screen reader each vote', () => {
    const { listedProcesses } = elect([2]).draw(SCREENS.phone.single).scene;
    expect(listedProcesses[2]!.state).toContain('Vote: no (term 3 is newer than 2)');
  });

  it.each(Object.entries(SCREENS))('has no overlap on the %s', (_, { single }) => {
    const { run, draw } = elect([4], 33);
    const { scene, layout } = draw(single);
    expect(findLayoutProblems(scene, layout, run.view, { ...single, leastPx: 12, discPx: 0 })).toEqual([]);
  });
});
