import { describe, expect, it } from 'vitest';
import type { Mark, Scene, Viewport } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getLog } from '#worlds/streams/model/protocol/broker.ts';
import { getCommittedOffset } from '#worlds/streams/model/protocol/coordinator.ts';
import { CUSTOMERS } from '#worlds/streams/model/protocol/partitioner.ts';
import { getGroup, getLag, getTopics } from '#worlds/streams/model/queries.ts';
import type { View } from '#worlds/streams/model/types.ts';
import { getShownPartitions } from '#worlds/streams/picture/arrangement.ts';
import { getNarration } from '../../support/sharedRuns.ts';
import { createViewport, getPreset, getTexts, runTo } from './support.ts';

const createProjector = (width: number, height: number, unit: number): Viewport => ({
  ...createViewport(width, height, 52 * unit, 48 * unit),
  unit,
});

/** The stage as measured in the page. Unless the name says otherwise, the lesson panel is open. */
const STAGES = {
  'projector 1280 × 720': createProjector(813, 612, 1.22),
  'projector 1366 × 650': createProjector(881, 553, 1.1),
  'projector 1920 × 1080': createProjector(1_219, 919, 1.83),
  laptop: createViewport(938, 546, 52, 48),
  'laptop, panel closed': createViewport(1_310, 546, 52, 48),
  phone: createViewport(390, 266),
  'narrow phone': createViewport(360, 221),
  'phone, playing': createViewport(390, 461, 0, 48),
  'narrow phone, playing': createViewport(360, 437, 0, 48),
  'projector 1280 × 720, compared': { ...createViewport(406, 325), unit: 1.22 },
  'projector 1366 × 650, compared': { ...createViewport(441, 310), unit: 1.1 },
  'laptop, compared': createViewport(469, 326),
  'phone, compared': createViewport(390, 183),
  'narrow phone, compared': createViewport(360, 171),
};

const getMarks = ({ nodes, staticObjects }: Scene): Mark[] =>
  [...nodes, ...staticObjects].flatMap(({ marks }) => marks);

/** The texts of a scene, without the numbers on the photos. */
const getLabels = (marks: readonly Mark[]): string[] => marks.flatMap(({ text }) => text ?? []);

function findMissing(scene: Scene, view: View, words: string): string[] {
  const labels = getLabels(getMarks(scene));
  const broker = scene.nodes.find(({ address }) => address === 'broker')!;
  const inLogs = getLabels(broker.marks);
  const shownIds = new Set(broker.cards.map(({ jobId }) => jobId));
  const missing: string[] = [];
  const need = (pattern: string, among = labels) => {
    if (!among.some((label) => new RegExp(pattern).test(label))) missing.push(pattern);
  };
  const customers = new Set<string>();
  // With leases, a line marks the checkpoint, and there are no offsets and no lag.
  const hasLeases = view.parameters.ownership === 'leases';
  if (hasLeases) for (const pattern of ['^checkpoint$', '^lease(s| store)']) need(pattern);
  for (const partition of getShownPartitions(view)) {
    need(partition === 'retry' ? '^retry' : `^(P|partition )${partition}$`);
    if (hasLeases) continue;
    need(`^lag:? ${getLag(view, partition)}\\b`);
    const log = getLog(getTopics(view), partition);
    const committed = getCommittedOffset(getGroup(view), partition);
    need(`^${committed}\\b`, inLogs);
    const records = log.toArray().filter(({ itemId }) => shownIds.has(itemId));
    // A record that was forwarded is in two logs, and may be in view in only one.
    for (const { offset, itemId, customer } of records) {
      if (!view.parameters.poisonItems.includes(itemId)) need(`^${offset}\\b`, inLogs);
      customers.add(customer);
    }
  }
  const isEmpty = getShownPartitions(view).every((partition) => getLog(getTopics(view), partition).endIndex === 0);
  for (const customer of CUSTOMERS)
    if (words.includes(customer) && (isEmpty || customers.has(customer))) need(`\\b${customer}\\b`, inLogs);
  for (const address of view.addresses())
    if (address.startsWith('consumer')) need(`^(C|consumer )${address.split('-')[1]}$`);
  if (/album/.test(words)) need('^album');
  if (view.parameters.onFailure === 'deadLetter') need('^dead letters');
  if (/generation/.test(words) && !getGroup(view).isRebalancing && getGroup(view).members.length > 0)
    need('gen(eration|\\.) \\d');
  return missing;
}

const withParameters = (id: string, parameters: Scenario['parameters']): Scenario => {
  const base = getPreset(id);
  return { ...base, parameters: { ...base.parameters, ...parameters } };
};

describe('offsets, lag, partitions, consumers, and what the texts name are drawn on every screen', () => {
  const fix = { ...withParameters('poison-record', { onFailure: 'deadLetter' }), preset: 'poison-record, fixed' };
  it.each([...catalogue.presets.filter(({ world }) => world === 'streams'), fix])('in $preset', (scenario) => {
    const { question, watch, answers = [], opensAtMs = 0 } = scenario;
    const { captions } = getNarration(scenario);
    const because = answers.map((answer) => answer.because);
    const words = [question, watch, ...because, ...captions.map(({ text }) => text)].join(' ');
    const { run, draw } = runTo(scenario, 0);
    const problems = [opensAtMs, 12_000, 20_000].flatMap((atMs) => {
      run.runUntil(msToMicros(atMs));
      return Object.entries(STAGES).flatMap(([name, viewport]) => {
        const missing = findMissing(draw(viewport).scene, run.view as View, words);
        return missing.length === 0 ? [] : `${name}, ${atMs} ms: ${missing.join(' ')}`;
      });
    });
    expect(problems).toEqual([]);
  });
});

describe.each(Object.entries(STAGES))('labels on the stage “%s”', (_, viewport) => {
  it('speak of duplicates in the future tense until there is one', () => {
    const texts = getTexts(getMarks(runTo(getPreset('crash-before-commit'), 10_000).draw(viewport).scene));
    expect(texts.filter((text) => /dup|twice|again/.test(text) && !text.includes('will'))).toEqual([]);
    expect(texts.join()).toMatch(/will be a duplicate|repeat/);
  });

  it('say “lost” only at lost records', () => {
    const { scene } = runTo(getPreset('commit-first'), 10_000).draw(viewport);
    const { marks } = scene.nodes.find(({ address }) => address === 'broker')!;
    const torn = marks
      .filter(({ attributes }) => attributes.className === 'torn')
      .map(({ attributes }) =>
        String(attributes.transform)
          .match(/[\d.]+/g)!
          .map(Number),
      );
    const labels = marks.filter(({ text }) => text !== undefined && /\blost\b/.test(text) && !text.includes('will'));
    expect(labels).not.toEqual([]);
    for (const { attributes } of labels) {
      const distances = torn.map(([x, y]) => Math.hypot(x! - Number(attributes.x), y! - Number(attributes.y)));
      expect(Math.min(...distances)).toBeLessThan(50 * viewport.unit);
    }
  });
});

it('does not call a record processed that failed and was forwarded', () => {
  const saysProcessed = (poisoned: number) => {
    const parameters = { onFailure: 'deadLetter', itemCount: 18, poisonItems: [poisoned] };
    const { scene } = runTo(withParameters('poison-record', parameters), 25_000).draw(createViewport(1_900, 546));
    return getLabels(getMarks(scene)).some((text) => text.startsWith('processed'));
  };
  // The note stands in partition 0, which gets record 7 but not record 8.
  expect([7, 8].map(saysProcessed)).toEqual([false, true]);
});

it.each(['projector 1280 × 720', 'projector 1366 × 650', 'phone'] as const)(
  'shows the generation in a rebalance: %s',
  (name) => {
    const { run, draw } = runTo(getPreset('rolling-deploy'), 3_000);
    while (!getGroup(run.view as View).isRebalancing) run.step();
    const labels = getLabels(getMarks(draw(STAGES[name]).scene)).join();
    expect(labels).toMatch(/rebalanc.*gen(eration|\.) 1 → 2/);
  },
);
