import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findMentions } from '#engine/scene/mentions.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getNarration } from '../../support/sharedRuns.ts';
import { getPreset, getTexts, runTo, SCREENS } from './support.ts';

/* The picture shows what a scenario is about, on the projector, on a laptop and on a phone. */

const getNode = (scene: Scene, address: string) => scene.nodes.find((node) => node.address === address);
const getNodeText = (scene: Scene, address: string) => getTexts(getNode(scene, address)?.marks ?? []).join(' | ');
const getCardIds = (scene: Scene, address: string) => getNode(scene, address)!.cards.map(({ jobId }) => jobId);
const getAllText = (scene: Scene) =>
  [...scene.nodes, ...scene.staticObjects].flatMap(({ marks }) => getTexts(marks)).join(' | ');

describe.each(Object.entries(SCREENS))('on the %s', (_, { single, compared }) => {
  it('a full dead-letter queue shows the poison message, and the followed job before that', () => {
    const { draw } = runTo(getPreset('whole-batch'), 35_000);
    expect(getCardIds(draw(single).scene, 'dead-letter-queue')).toContain(7);
    const { scene } = draw(single, false, { selection: { kind: 'item', id: 9 } });
    expect(getCardIds(scene, 'dead-letter-queue')).toContain(9);
  });

  it('the album shows the job that a caption names', () => {
    const mentions = findMentions('Job 20 is done.', getWorld('work-queue')!);
    const { scene } = runTo(getPreset('exponential'), 25_000).draw(single, false, { mentions });
    expect(getCardIds(scene, 'result-store')).toContain(20);
  });

  it('three-continents says where the servers and the client are', () => {
    const { scene } = runTo(getPreset('three-continents'), 6_913).draw(single);
    const places = { 'client-1': 'Europe', 'server-1': 'Europe', 'server-3': 'America', 'server-5': 'Asia' };
    for (const [address, place] of Object.entries(places)) expect(getNodeText(scene, address)).toContain(place);
  });

  it('a full floor shows the followed job', () => {
    const { draw } = runTo(getPreset('naive'), 40_000);
    const [floor] = draw(single, false, { selection: { kind: 'item', id: 5 } }).scene.staticObjects;
    expect(floor!.cards.map(({ jobId }) => jobId)).toEqual(expect.arrayContaining([1, 5]));
  });

  it.each([
    { id: 'errors-at-deploy', word: 'failed' },
    { id: 'dead-worker', word: 'lost' },
  ])('in $id, each worker counts the jobs that were $word there', ({ id, word }) => {
    const { draw } = runTo(getSideScenario(getPreset(id), 'first'), 20_000);
    expect(getNodeText(draw(compared, true).scene, 'worker-2')).toMatch(new RegExp(`[1-9]\\d* ${word}`));
  });

  it('a worker in its preStop hook says so once', () => {
    const { scene } = runTo(getSideScenario(getPreset('errors-at-deploy'), 'second'), 12_000).draw(compared, true);
    expect(getNodeText(scene, 'worker-2')).toMatch(/preStop/);
    expect(getNodeText(scene, 'worker-2')).not.toMatch(/grace.*grace/);
  });
});

it('on the projector, the logs scroll back to the entries that a caption names', () => {
  const { draw } = runTo(getPreset('partition-3-2'), 1_268);
  const mentions = findMentions('Server 1 truncates uncommitted entries 16 to 18.', getWorld('replicated-queue')!);
  const getLogTexts = (options = {}) =>
    draw(SCREENS.projector.single, false, options).scene.staticObjects.flatMap(({ marks }) => getTexts(marks));
  expect(getLogTexts({ mentions })).toEqual(expect.arrayContaining(['16', '17', '18']));
  expect(getLogTexts()).toContain('23');
});

it('on the projector, the photo store keeps its name in a low picture', () => {
  const { scene } = runTo(getPreset('square-2017'), 15_900).draw({
    ...SCREENS.projector.single,
    size: { width: 813, height: 310 },
  });
  expect(getNodeText(scene, 'photo-store')).toContain('photo store');
});

/** Words, and the addresses of which one must be drawn if a text uses them. */
const PLACES: readonly (readonly [RegExp, readonly string[]])[] = [
  [/dead-letter queue|dead letters/i, ['dead-letter-queue']],
  [/photo store/i, ['photo-store']],
  [/\balbum\b/i, ['result-store', 'results']],
  [/lock service/i, ['lock-service']],
  [/\bstorage\b/i, ['storage']],
  [/load balancer/i, ['dispatcher']],
];

/** What the text names and the scene doesn't show. */
function findHidden(text: string, scene: Scene, addresses: readonly string[]): string[] {
  const places = PLACES.filter(
    ([words, places]) =>
      words.test(text) && places.some((one) => addresses.includes(one)) && !places.some((one) => getNode(scene, one)),
  ).map(([words]) => text.match(words)![0]);
  const processes = [...text.matchAll(/\b(worker|server|coordinator|client) (\d+)\b(?! jobs)/gi)]
    .filter(([, kind, number]) => {
      const address = `${kind!.toLowerCase()}-${number}`;
      const name = new RegExp(`\\b(${kind} |${kind![0]})${number}\\b`, 'i');
      return addresses.includes(address) && !name.test(getNodeText(scene, address));
    })
    .map(([, kind]) => `the name of a ${kind!.toLowerCase()}`);
  const lacksIndexes = /\bentr(y|ies) \d/i.test(text) && !/\bentry\b/.test(getAllText(scene));
  const lacksBacklog = /piling up/.test(text) && !/job board|\d wait/.test(getAllText(scene));
  return [
    ...places,
    ...processes,
    ...(lacksIndexes ? ['entry numbers'] : []),
    ...(lacksBacklog ? ['the backlog'] : []),
  ];
}

/** The first sentence of each kind, and the question at the opening. */
function getSentences(scenario: Scenario) {
  const { question = '', watch = '', opensAtMs = 0 } = scenario;
  const { captions } = getNarration(scenario);
  const firsts = captions.filter((one, i) => captions.findIndex(({ ruleId }) => ruleId === one.ruleId) === i);
  return [{ text: `${question} ${watch}`, atMs: opensAtMs }, ...firsts];
}

const MAX_PLAYBACK_MS = 30_000;

it.each(['work-queue', 'distribution', 'leader-election', 'replicated-queue'])(
  'every screen shows what the questions and captions of %s name',
  (world) => {
    const hidden = catalogue.presets
      .filter((preset) => preset.world === world)
      .flatMap((preset) => {
        const untilMs = Math.min(preset.untilMs, (preset.opensAtMs ?? 0) + MAX_PLAYBACK_MS * preset.speed);
        const isCompared = preset.compare !== undefined;
        return (isCompared ? SIDES.map((side) => getSideScenario(preset, side)) : [preset]).flatMap((side) => {
          const { run, draw } = runTo(side, 0);
          return getSentences({ ...side, untilMs }).flatMap(({ text, atMs }) => {
            run.runUntil(Math.round(atMs * 1_000));
            const mentions = findMentions(text, getWorld(world)!);
            return Object.entries(SCREENS).flatMap(([screen, { single, compared }]) =>
              findHidden(
                text,
                draw(isCompared ? compared : single, isCompared, { mentions }).scene,
                run.view.addresses(),
              ).map((what) => `${screen}, ${preset.preset}: ${what}`),
            );
          });
        });
      });
    expect([...new Set(hidden)]).toEqual([]);
  },
);

it('the sides of a comparison have no colour that means a state', () => {
  for (const name of ['ComparisonView', 'ComparisonChart'])
    expect(readFileSync(`src/page/features/player/compare/${name}.module.css`, 'utf8')).not.toContain('--state-');
});

it('a rate of one is singular', () => {
  const rate = getWorld('work-queue')!.parameters.find(({ name }) => name === 'arrivalRatePerSecond')!;
  expect([0.5, 1, 2].map((value) => formatParameterValue(rate, value))).toEqual(['0.5 jobs/s', '1 job/s', '2 jobs/s']);
});
