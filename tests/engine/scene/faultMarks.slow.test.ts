import { describe, expect, it } from 'vitest';
import { getEdge } from '#engine/scene/edges.ts';
import { type Box, contains, distanceToBox, getCentre, overlap } from '#engine/scene/parts/box.ts';
import type { Mark, Scene } from '#engine/scene/scene.ts';
import type { KernelEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { attemptHistory, countFailures } from '#worlds/work-queue/model/metrics/attempts.ts';
import { PLAYGROUND_SCREENS } from './playgroundCases.ts';
import { createViewport, getPreset, getTexts, runTo } from './support.ts';

const { laptop, phone } = PLAYGROUND_SCREENS;
const SCREENS = { laptop, phone, sideways: { ...createViewport(480, 240), isPhone: true } };
const CHANGE_MS = 9_000;

function change(setup: string, parameters: Scenario['parameters'], atMs = 19_000) {
  const script = Object.entries(parameters).map(([parameter, value]) => ({
    atMs: CHANGE_MS,
    do: 'set',
    parameter,
    value,
  }));
  return runTo({ ...getPreset(`sandbox-${setup}`), script }, atMs);
}

const getNoticeMarks = ({ staticObjects }: Scene) => staticObjects.find(({ key }) => key === 'notices')?.marks ?? [];
const getNoticeBoxes = (scene: Scene) =>
  getNoticeMarks(scene).flatMap(({ tag, attributes }) => (tag === 'rect' ? (attributes as unknown as Box) : []));
const readNumbers = (texts: readonly string[]) => (texts.join(' ').match(/[\d.]+/g) ?? []).map(Number);
const hasKey = (marks: readonly Mark[], key: string): boolean =>
  marks.some((mark) => mark.key === key || hasKey(mark.marks ?? [], key));
const hasMark = ({ nodes }: Scene, key: string) => nodes.some(({ marks }) => hasKey(marks, key));

const SETUPS = catalogue.presets.filter(({ preset }) => preset?.startsWith('sandbox-'));

it.each(SETUPS)('marks nothing in a healthy $preset', (scenario) => {
  const { scene } = runTo(scenario, 2 * scenario.opensAtMs!).drawPlaygroundFrame(laptop);
  expect(scene.notices).toEqual([]);
  expect(hasMark(scene, 'failures')).toBe(false);
});

describe('a changed setting', () => {
  const both = { arrivalRatePerSecond: 1.2, processingMs: 2_000 };

  it.each<{ setup: string; parameters: Scenario['parameters']; shown: number[] }>([
    { setup: 'retries', parameters: { ...both, failureProbability: 0.5 }, shown: [1.2, 2, 50] },
    { setup: 'retries', parameters: { messageLossProbability: 0.001 }, shown: [0.1] },
    { setup: 'uneven', parameters: { ...both, workers: 8 }, shown: [1.2, 2, 8] },
    { setup: 'overload', parameters: { ...both, workers: 6 }, shown: [1.2, 2, 6] },
    { setup: 'overload', parameters: { clientTimeoutMs: 1_500 }, shown: [1.5] },
    { setup: 'stream', parameters: { poisonItems: [22] }, shown: [22] },
    {
      setup: 'leader',
      parameters: { arrivalRatePerSecond: 3, linkMs: 600, messageLossProbability: 0.3 },
      shown: [3, 600, 30],
    },
    { setup: 'stream', parameters: { ...both, consumers: 4 }, shown: [1.2, 2, 4] },
    { setup: 'database', parameters: { ...both, apps: 3 }, shown: [1.2, 2, 3] },
    { setup: 'outbox', parameters: both, shown: [1.2, 2] },
    { setup: 'counter', parameters: { apps: 3 }, shown: [3] },
  ])('is drawn and spoken in $setup, and covers no process', ({ setup, parameters, shown }) => {
    const { drawPlaygroundFrame } = change(setup, parameters);
    for (const [name, screen] of Object.entries(SCREENS)) {
      const { scene } = drawPlaygroundFrame(screen);
      const boxes = getNoticeBoxes(scene);
      expect(boxes, name).toHaveLength(shown.length);
      expect(readNumbers(getTexts(getNoticeMarks(scene))), name).toEqual(expect.arrayContaining(shown));
      expect(readNumbers(scene.notices)).toEqual(expect.arrayContaining(shown));
      expect(scene.nodes.filter(({ body }) => boxes.some((box) => overlap(box, body)))).toEqual([]);
    }
  });

  it.each([
    { parameter: 'arrivalRatePerSecond', value: 6, kind: 'producer' },
    { parameter: 'processingMs', value: 3_000, kind: 'worker' },
  ])('puts $parameter nearest to a $kind', ({ parameter, value, kind }) => {
    const { scene } = change('retries', { [parameter]: value }, CHANGE_MS + 1).drawPlaygroundFrame(laptop);
    const at = getCentre(getNoticeBoxes(scene)[0]!);
    const [nearest] = scene.nodes.toSorted((a, b) => distanceToBox(at, a.body) - distanceToBox(at, b.body));
    expect(nearest!.address).toContain(kind);
  });
});

describe('failed attempts', () => {
  it('look different by chance and by poison', () => {
    const chance = change('retries', { failureProbability: 0.8 }).drawPlaygroundFrame(laptop).scene;
    const poison = change('retries', { poisonItems: [22] }).drawPlaygroundFrame(laptop).scene;
    expect([chance, poison].map((scene) => hasMark(scene, 'failures'))).toEqual([true, true]);
    expect([chance, poison].map((scene) => hasMark(scene, 'poison'))).toEqual([false, true]);
    expect([chance, poison].map(({ notices }) => readNumbers(notices)[0])).toEqual([80, 22]);
    expect(poison.nodes.map(({ state }) => state).join()).toContain('poison job 22');
  });

  it.each(['poison', 'whole-batch', 'poison-record'])('are marked in %s, except while its bet is open', (id) => {
    const { draw } = runTo(getPreset(id), 15_000);
    expect(hasMark(draw(laptop).scene, 'failures')).toBe(true);
    const { scene } = draw(laptop, false, { isBetOpen: true });
    expect(hasMark(scene, 'failures')).toBe(false);
    expect(scene.notices).toEqual([]);
  });

  it('are marked at a worker that prefetches', () => {
    const { scene } = change('retries', { fetchCount: 3, failureProbability: 1 }).drawPlaygroundFrame(laptop);
    const workers = scene.nodes.filter(({ address }) => address.startsWith('worker'));
    expect(hasMark({ ...scene, nodes: workers }, 'failures')).toBe(true);
    expect(workers.flatMap(({ marks }) => getTexts(marks)).join()).toMatch(/[234] of 4/);
  });

  it('wait in a row that messages pass behind', () => {
    const { scene } = change('retries', { retryStrategy: 'exponential', failureProbability: 1 }).drawPlaygroundFrame(
      laptop,
    );
    const { cards, body } = scene.nodes.find(({ address }) => address === 'broker')!;
    const waiting = cards.filter(({ box }) => !overlap(box, body));
    expect(waiting).not.toEqual([]);
    expect(waiting.filter(({ box }) => !scene.masks.some((mask) => contains(mask, box)))).toEqual([]);
  });

  it('are remembered in bounded memory, for as long as a job keeps failing', () => {
    let history = attemptHistory.start;
    for (let id = 2; id <= 5_001; id++)
      for (const itemId of [1, id])
        history = attemptHistory.step(history, { kind: 'workFailed', data: { itemId } } as never, undefined as never);
    expect([1, 2, 5_001].map((id) => countFailures(history, id))).toEqual([5_000, 0, 1]);
  });
});

describe('the network', () => {
  it.each([
    { parameter: 'linkMs', slowPeers: ['broker'] },
    { parameter: 'storeLinkMs', slowPeers: ['result-store'] },
  ])('colours only the links that $parameter slows', ({ parameter, slowPeers }) => {
    const { scene, layout } = change('retries', { [parameter]: 900 }).draw(laptop);
    const slow = scene.background.filter(({ attributes }) => attributes.stroke === 'var(--state-delayed)');
    const isSlow = (peer: string) =>
      slow.some(({ attributes }) => attributes.d === getEdge(layout, 'worker-1', peer)!.d);
    expect(['broker', 'result-store'].filter(isSlow)).toEqual(slowPeers);
  });

  it('keeps a lost message’s cross ten times longer, also outside a playground', () => {
    const data = { from: 'broker', reason: 'lost', message: { kind: 'nothing' } };
    const drop = { id: 1, address: 'worker-1', atMicros: 0, data } as unknown as KernelEntry<'messageDropped'>;
    const hasCross = (atMs: number) =>
      change('retries', {}, atMs)
        .draw(laptop, false, { drops: [drop] })
        .scene.sprites.some(({ kind }) => kind === 'lost');
    expect([3_900, 4_100].map(hasCross)).toEqual([true, false]);
  });
});

it('says that a changed job time is about all consumers', () => {
  const { drawPlaygroundFrame } = change('stream', { processingMs: 2_000 });
  for (const screen of Object.values(SCREENS))
    expect(getTexts(getNoticeMarks(drawPlaygroundFrame(screen).scene))[0]).toMatch(/^All /);
});

describe.each(Object.entries({ laptop, phone }))('a crashed web app on a %s', (_, screen) => {
  const crash = (atMs: number) => ({ atMs, do: 'crash', target: 'web-app' });
  const play = (seed: number, script: Scenario['script'], atMs: number) =>
    runTo({ ...getPreset('sandbox-outbox'), seed, script }, atMs);
  const read = ({ nodes }: Scene, key: string) => getTexts(nodes.find((node) => node.key === key)!.marks).join();
  const beforeCommit = [{ atMs: 8_900, do: 'set', parameter: 'publishing', value: 'beforeCommit' }, crash(14_950.001)];

  it('leaves a gap where the worker found no row, unless a bet is open', () => {
    const { draw, drawPlaygroundFrame } = play(7, beforeCommit, 40_000);
    expect(read(drawPlaygroundFrame(screen).scene, 'database')).toContain('row missing');
    expect(read(draw(screen, false, { isBetOpen: true }).scene, 'database')).not.toMatch(/missing|found/);
  });

  it('keeps only the count once the upload is saved after all', () => {
    const script = [...beforeCommit, { atMs: 22_000, do: 'restart', target: 'web-app' }];
    const { scene } = play(7, script, 40_000).drawPlaygroundFrame(screen);
    expect(read(scene, 'database')).toContain('found');
    expect(read(scene, 'database')).not.toContain('missing');
    expect(scene.notices.join()).not.toContain('upload');
  });

  it('counts the two of five uploads that weren’t saved', () => {
    const { scene } = play(12, [crash(12_300)], 19_000).drawPlaygroundFrame(screen);
    expect(readNumbers(getTexts(getNoticeMarks(scene)))).toEqual([2]);
    // A phone's album has room for one number.
    expect(read(scene, 'result-store')).toContain(screen === phone ? '3' : '3 of 5');
  });
});
