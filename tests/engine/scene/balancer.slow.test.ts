import { describe, expect, it } from 'vitest';
import { getDrawnLinks } from '#engine/scene/cuts.ts';
import { pointOnEdge } from '#engine/scene/edges.ts';
import { distanceToBox } from '#engine/scene/parts/box.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { findToolTarget } from '#engine/scene/toolTargets.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { collectText, findCutOffText, findLayoutProblems } from './layoutProblems.ts';
import { PLAYGROUND_SCREENS } from './playgroundCases.ts';
import { getLegendTexts, getPreset, getTexts, runTo, SCREENS } from './support.ts';

const { laptop: LAPTOP, phone: PHONE } = PLAYGROUND_SCREENS;

const getObject = ({ nodes, staticObjects }: Scene, wanted: string) =>
  [...nodes, ...staticObjects].find(({ key }) => key === wanted)!;
const getText = (scene: Scene, key: string) => getTexts(getObject(scene, key).marks).join(' ');
const getState = ({ nodes }: Scene, wanted: string) => nodes.find(({ address }) => address === wanted)!.state;

function createPlaygroundScenario(parameters: Scenario['parameters'], script: Scenario['script'] = []): Scenario {
  const base = getPreset('sandbox-balancer');
  return { ...base, untilMs: 60_000, parameters: { ...base.parameters, ...parameters }, script };
}

describe.each(Object.entries(SCREENS))('a comparison on the %s', (_, { compared }) => {
  const drawSide = (id: string, side: 'first' | 'second', atMs: number) =>
    runTo(getSideScenario(getPreset(id), side), atMs).draw(compared, true).scene;

  it('shows each job in the queue of the slow worker', () => {
    const scene = drawSide('one-slow-worker', 'first', 15_500);
    expect(getState(scene, 'worker-3')).toContain('working on job 15 with 3 more waiting');
    expect(getObject(scene, 'worker-3').cards.map(({ jobId }) => jobId)).toEqual([19, 23, 27, 15]);
    expect(getText(scene, 'worker-3')).toContain('4× slower');
  });

  it('shows several videos in a queue', () => {
    expect(getObject(drawSide('every-fourth-a-video', 'first', 20_000), 'worker-4').cards.length).toBeGreaterThan(2);
  });

  it('shows the jobs in a shared queue', () => {
    const scene = drawSide('one-queue-or-four', 'second', 17_000);
    expect(getState(scene, 'dispatcher')).toContain('1 job waiting for a worker');
    expect(getObject(scene, 'shared queue').cards).toHaveLength(1);
  });

  it('counts rejected jobs only on the side that has any', () => {
    expect(getText(drawSide('more-than-they-can-do', 'first', 17_000), 'rejected')).toBe('');
    expect(getText(drawSide('more-than-they-can-do', 'second', 17_000), 'rejected')).toMatch(/^rejected: [1-9]/);
  });
});

describe.each([1, 4, 6, 9, 16])('with %i overloaded workers', (workers) => {
  it.each(['', 'worker-1', 'dispatcher', 'clients', 'results'])(
    'the policy and all lanes fit, with "%s" cut off',
    (address) => {
      const script = address === '' ? [] : [{ atMs: 5_000, do: 'partition', sides: [[address], ['rest']] }];
      const { run, draw } = runTo(
        createPlaygroundScenario({ workers, arrivalRatePerSecond: 2 * workers }, script),
        5_500,
      );
      const problems = Object.entries(PLAYGROUND_SCREENS).flatMap(([name, screen]) => {
        const { scene, layout } = draw(screen);
        expect(getText(scene, 'policy')).toBe('Round robin');
        return [...findLayoutProblems(scene, layout, run.view, screen), ...findCutOffText(scene, layout)].map(
          (problem) => `${name}: ${problem}`,
        );
      });
      expect(problems).toEqual([]);
    },
  );
});

it('moves the sides of a partition into labelled islands', () => {
  const script = [{ atMs: 1_000, do: 'partition', sides: [['worker-2', 'worker-4'], ['rest']] }];
  const { scene, layout } = runTo(createPlaygroundScenario({}, script), 2_000).draw(LAPTOP);
  expect(layout.partitionGroups.map(({ members }) => members.join())).toEqual([
    'worker-1,worker-3',
    'worker-2,worker-4',
  ]);
  expect(getTexts(scene.background).join()).toMatch(/can get jobs.*can’t get jobs/);
  expect(getState(scene, 'worker-2')).toContain('unreachable');
});

it.each([LAPTOP, PHONE])('sends a rejected job to its pile, $size.width wide', (screen) => {
  const { scene } = runTo(createPlaygroundScenario({ openJobsLimit: 1, arrivalRatePerSecond: 20 }), 3_000).draw(screen);
  const { points } = scene.sprites.find(({ appearance }) => appearance.isRefused)!;
  expect(distanceToBox(points.at(-1)!, getObject(scene, 'rejected').box)).toBe(0);
  expect(getText(scene, 'policy')).toMatch(/limit: 1 job$/);
});

it.each([
  { clientTimeoutMs: 3_000, fullMs: 3_000, label: 'time waited (timeout: 3 s)' },
  { clientTimeoutMs: 0, fullMs: 10_000, label: 'time waited (full bar: 10 s)' },
])('gives each waiting job a bar: $label', ({ clientTimeoutMs, fullMs, label }) => {
  const { scene } = runTo(createPlaygroundScenario({ clientTimeoutMs, arrivalRatePerSecond: 8 }), 10_000).draw(PHONE);
  const { cards, gauges } = getObject(scene, 'worker-1');
  const bars = gauges.filter(({ startMicros, endMicros }) => endMicros - startMicros === msToMicros(fullMs));
  expect(bars.length).toBeGreaterThan(3);
  expect(bars).toHaveLength(cards.length - 1);
  expect(getLegendTexts(scene)).toContain(label);
  expect(getLegendTexts(scene).includes('its client gave up')).toBe(clientTimeoutMs > 0);
});

it('lets a finger hit each link on a phone', () => {
  const { scene, layout } = runTo(createPlaygroundScenario({}), 0).draw(PHONE, false, { isPlayground: true });
  const links = getDrawnLinks(layout, []);
  expect(links).toHaveLength(5);
  for (const link of links)
    expect(findToolTarget(scene.nodes, links, pointOnEdge(link.edge, 0.6), 'touch')).toEqual({ kind: 'link', link });
});

it('keeps the labels of a crashed worker inside its lane on a phone', () => {
  const scenario = createPlaygroundScenario({ healthCheckMs: 1_000 }, [
    { atMs: 7_000, do: 'crash', target: 'worker-2' },
  ]);
  const { scene } = runTo(scenario, 15_000).draw(PHONE);
  const { marks, box } = getObject(scene, 'worker-2');
  expect(getText(scene, 'worker-2')).toMatch(/machine down \d+ lost/);
  expect(collectText(marks).filter((text) => distanceToBox(text.box, box) > 0)).toEqual([]);
  expect(getLegendTexts(scene)).toContain('gets no new jobs');
});

it.each([
  ['chooseWorker', 'Your rule'],
  ['admit', 'Round robin limit: your rule'],
])('names a learner’s %s rule in place of the setting', (ruleName, text) => {
  expect(getText(runTo(createPlaygroundScenario({}), 0).draw(LAPTOP, false, { ruleName }).scene, 'policy')).toBe(text);
});

it.each([
  ['pending-pod', /pod/],
  ['be-the-dispatcher', /video/],
  ['sticky-connections', /connection/],
  ['tune-checks', /health check/],
])('explains the marks of %s on a phone', (id, entry) => {
  expect(getLegendTexts(runTo(getPreset(id), 0).draw(SCREENS.phone.single).scene).join()).toMatch(entry);
});

it('says that it balances connections only once the bet is placed', () => {
  const { draw } = runTo(getSideScenario(getPreset('sticky-connections'), 'first'), 0);
  const saysIt = (isBetOpen: boolean) => {
    const { nodes, staticObjects } = draw(LAPTOP, true, { isBetOpen }).scene;
    return [...nodes, ...staticObjects].some(({ marks }) => getTexts(marks).includes('once per connection'));
  };
  expect([true, false].map(saysIt)).toEqual([false, true]);
});
