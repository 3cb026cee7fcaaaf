import { afterAll, describe, expect, it } from 'vitest';
import type { SimulationSnapshot } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { findCutOffText, findHiddenCuts, findLayoutProblems } from './layoutProblems.ts';
import { getPlaygroundCases, PLAYGROUND_SCREENS, PLAYGROUNDS } from './playgroundCases.ts';
import { getPreset, getTexts, runTo } from './support.ts';

const CASES = await Promise.all(PLAYGROUNDS.map(async (id) => [id, await getPlaygroundCases(id)] as const));

/**
 * The phone has the least room, so it gets every moment. The other screens take turns, shifted by one in each case, so
 * that each screen meets every case and every fault. All get the moments of the fullest picture.
 */
function selectScreens(caseName: string, turn: number) {
  if (IS_FULL_SWEEP || caseName === 'all controls, late') return Object.entries(PLAYGROUND_SCREENS);
  const { phone, ...larger } = PLAYGROUND_SCREENS;
  const others = Object.entries(larger);
  return [others[turn % others.length]!, ['phone', phone] as const];
}

describe.each(CASES)('%s', (_, cases) => {
  const snapshots = new Map<string, SimulationSnapshot>();
  afterAll(() => snapshots.clear());

  /** Many cases begin with the same 28 minutes at full load, so those run once. */
  function warmUp(scenario: Scenario, untilMs: number) {
    const key = JSON.stringify([untilMs, scenario.script.filter(({ atMs }) => atMs <= untilMs)]);
    if (!snapshots.has(key)) snapshots.set(key, runTo(scenario, untilMs).run.snapshot());
    const { run, drawPlaygroundFrame } = runTo(scenario, 0);
    run.restore(snapshots.get(key)!);
    return { run, drawPlaygroundFrame };
  }

  it.each(cases)('cuts nothing off: $name', (testCase) => {
    const { scenario, warmUpMs, momentsMs } = testCase;
    const { run, drawPlaygroundFrame } = warmUp(scenario, warmUpMs);
    const problems = momentsMs.flatMap((atMs, index) => {
      run.runUntil(msToMicros(atMs));
      return selectScreens(testCase.name, cases.indexOf(testCase) + index).flatMap(([name, screen]) => {
        const { scene, layout } = drawPlaygroundFrame(screen);
        const found = [
          ...findLayoutProblems(scene, layout, run.view, screen),
          ...findCutOffText(scene, layout),
          ...findHiddenCuts(scene, layout, run.view),
        ];
        return found.map((problem) => `${name} at ${atMs} ms: ${problem}`);
      });
    });
    expect(problems).toEqual([]);
  });
});

/** The processes that are not external and are still left out. The dead-letter queue appears with its switch. */
const LEFT_OUT = ['sandbox-queue: dead-letter-queue'];

it('draws every process that a click can kill, and marks it when it is crashed, paused or slow', async () => {
  const leftOut: string[] = [];
  const faults = [
    [{ do: 'crash' }, 'fault crashed'],
    [{ do: 'pause' }, 'fault paused'],
    [{ do: 'slow', factor: 4 }, 'fault slow'],
  ] as const;
  for (const id of PLAYGROUNDS) {
    const base = getPreset(id);
    const atMs = base.opensAtMs!;
    const { externalKinds } = (await getLoaders(base.world).play()).playgrounds[0]!;
    const { run, draw } = runTo(base, atMs);
    const screens = Object.entries(PLAYGROUND_SCREENS);
    for (const target of run.view.addresses()) {
      if (externalKinds.includes(run.view.process(target)!.kind)) continue;
      const drawn = screens.filter(([, screen]) =>
        draw(screen, false, { isPlayground: true }).layout.placements.has(target),
      );
      const missing = screens.filter((screen) => !drawn.includes(screen)).map(([name]) => ` on the ${name}`);
      leftOut.push(...(drawn.length === 0 ? [''] : missing).map((where) => `${id}: ${target}${where}`));
      for (const [command, badge] of faults) {
        const faulty = runTo({ ...base, script: [{ atMs, target, ...command }] }, atMs + 1);
        for (const [name, screen] of drawn) {
          const { nodes } = faulty.draw(screen, false, { isPlayground: true }).scene;
          const keys = nodes
            .find(({ address }) => address === target)!
            .marks.map(({ key, text }) => (text === '4× slower' ? 'fault slow' : key));
          expect(keys, `${id}, ${target}, ${name}`).toContain(badge);
        }
      }
    }
  }
  expect(leftOut).toEqual(LEFT_OUT);
});

it('counts all the jobs that wait for a worker, however many', () => {
  const script = [{ atMs: 0, do: 'slow', target: 'worker-3', factor: 100 }];
  const { draw } = runTo({ ...getPreset('sandbox-balancer'), untilMs: 200_000, script }, 200_000);
  const { nodes } = draw(PLAYGROUND_SCREENS.laptop, false, { isPlayground: true }).scene;
  const { marks, cards, state } = nodes.find(({ address }) => address === 'worker-3')!;
  const waiting = Number(/(\d+) more waiting/.exec(state)![1]);
  expect(waiting).toBeGreaterThan(100);
  // One card is the job that it works on.
  expect(getTexts(marks)).toContain(`+${waiting - (cards.length - 1)}`);
});
