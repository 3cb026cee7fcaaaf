import { describe, expect, it } from 'vitest';
import { overlap } from '#engine/scene/parts/box.ts';
import type { Scene, Viewport } from '#engine/scene/scene.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { listNouns } from '#page/features/authoring/listNouns.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { collectText } from './layoutProblems.ts';
import { getLegendTexts, getPreset, runTo, SCREENS } from './support.ts';

const SETUPS = [
  'retries',
  'uneven',
  'leader',
  'raft',
  'reads',
  'exactly-once',
  'stream',
  'database',
  'counter',
  'web-app',
];

const name = (one: string) => ({ one, many: `${one}s` });

function draw(preset: string, names: Scenario['names'], viewport: Viewport): Scene {
  const scenario = { ...getPreset(preset), names };
  const { terms } = withTerms(getWorld(scenario.world)!, scenario);
  return runTo(scenario, 3_000).draw(viewport, false, { terms, isPlayground: true }).scene;
}

const listTexts = ({ nodes, staticObjects }: Scene) =>
  collectText([...nodes, ...staticObjects].flatMap(({ marks }) => marks));
const listWords = (scene: Scene): string[] => listTexts(scene).map(({ text }) => text);

describe.each(Object.entries(SCREENS))('on the %s', (_, { single }) => {
  it.each(['sandbox-queue', 'sandbox-retries', 'sandbox-uneven', 'sandbox-stream', 'sandbox-raft', 'sandbox-reads'])(
    '%s doesn’t cut the name of its people',
    (preset) => {
      const scenario = getPreset(preset);
      const { id } = listNouns(getWorld(scenario.world)!, scenario).find(({ id }) => /^(producer|client)/.test(id))!;
      const words = listWords(draw(preset, { [id]: name('shopper') }, single));
      expect(words.filter((text) => /sho.*…/.test(text))).toEqual([]);
    },
  );

  it.each([
    ['sandbox-leader', 'coordinator', 'scheduler', 'C', 'S'],
    ['sandbox-raft', 'server', 'broker', 'S', 'B'],
  ])('%s abbreviates a renamed %s by its own initial', (preset, kind, one, ours, own) => {
    const scene = draw(preset, { [kind]: name(one) }, single);
    expect(listWords(scene)).toContain(`${own}1`);
    expect(listWords(scene).join(' ')).not.toMatch(new RegExp(`\\b${ours}\\d`));
    expect(getLegendTexts(scene)).toContain(`${own}: ${one}`);
  });

  it.each(SETUPS)('short names are whole in %s', (setup) => {
    const scenario = getPreset(`sandbox-${setup}`);
    const words = ['order', 'shopper', 'gateway', 'packer', 'ledger', 'vault', 'indexer', 'mailer', 'archive'];
    const nouns = listNouns(getWorld(scenario.world)!, scenario);
    const names = Object.fromEntries(nouns.map(({ id }, i) => [id, name(words[i]!)]));
    expect(listWords(draw(scenario.preset!, names, single)).filter((text) => text.includes('…\u2069'))).toEqual([]);
  });

  it.each(SETUPS)('long names cover no other text in %s', (setup) => {
    const scenario = getPreset(`sandbox-${setup}`);
    const nouns = listNouns(getWorld(scenario.world)!, scenario);
    const names = Object.fromEntries(nouns.map(({ id }) => [id, name(`invoice ${id.slice(0, 3)}-handler`)]));
    const texts = listTexts(draw(scenario.preset!, names, single));
    const covered = texts.filter((a) => texts.some((b) => a !== b && overlap(a.box, b.box, 4 * single.unit)));
    const outside = texts.filter(({ box }) => box.x < 0 || box.x + box.width > single.size.width);
    expect([...covered, ...outside].map(({ text }) => text)).toEqual([]);
  });
});
