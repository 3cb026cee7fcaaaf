import { describe, expect, it } from 'vitest';
import type { Scene, Viewport } from '#engine/scene/scene.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getFadedIds, getLegendTexts, getPreset, getTexts, runTo, SCREENS } from './support.ts';

/* The album, the partitions' labels and the legend, in work queues and streams. */

const PHONE = SCREENS.phone.single;

function draw(preset: string, atMs: number, viewport: Viewport = SCREENS.laptop.single): Scene {
  const scenario = getPreset(preset);
  const { terms } = withTerms(getWorld(scenario.world)!, scenario);
  return runTo(scenario, atMs).draw(viewport, false, { terms }).scene;
}

const getNode = ({ nodes }: Scene, address: string) => nodes.find((node) => node.address === address)!;
const getAlbum = (scene: Scene) => getNode(scene, 'result-store');

describe('the album', () => {
  it('is large only where the question, its answers or the hint are about it', () => {
    for (const { world, preset, question, watch, answers = [] } of catalogue.presets) {
      if (world !== 'work-queue' && world !== 'streams') continue;
      const isSubject = [question, watch, ...answers.map(({ text }) => text)].join().includes('album');
      expect.soft(getAlbum(draw(preset!, 0)).box.height > 104, preset).toBe(isSubject);
    }
  });

  it('counts the duplicates of a replay, also on a phone and for screen readers', () => {
    const { marks, state } = getAlbum(draw('replay', 22_000));
    expect(getTexts(marks)).toEqual(['album', '8', 'duplicates', '8']);
    expect(state).toBe('8 records, 8 duplicates');
    expect(getTexts(getAlbum(draw('replay', 22_000, PHONE)).marks)).toEqual(['album: 8 · 8 duplicates']);
  });

  it('tells duplicates that took effect from those that it ignored', () => {
    expect(getTexts(getAlbum(draw('visibility-too-short', 16_000)).marks)).toContain('duplicates');
    expect(getTexts(getAlbum(draw('idempotent', 16_000)).marks).join()).toMatch(/\d duplicates ignored/);
  });

  it('shows that record 14 overtook record 8', () => {
    const ids = getAlbum(draw('retry-topic', 16_000)).cards.map(({ jobId }) => jobId);
    expect(ids.filter((id) => id === 8 || id === 14)).toEqual([14, 8]);
  });

  it('leaves 40 % of the width to the queue and the dead letters', () => {
    const scene = draw('dead-letters', 0);
    for (const address of ['broker', 'dead-letter-queue'])
      expect(getNode(scene, address).body.width).toBeGreaterThan(0.4 * scene.size.width);
  });
});

it('shows the waiting retries in a comparison on a projector', () => {
  const { scene } = runTo(getPreset('exponential'), 6_000).draw(SCREENS.projector.compared, true);
  const queue = getNode(scene, 'broker');
  expect(queue.cards.filter(({ jobId }) => !getFadedIds(queue).includes(jobId))).toHaveLength(3);
});

it('keeps what the workers do beside the legend on a projector', () => {
  expect(getTexts(getNode(draw('naive', 0, SCREENS.projector.single), 'worker-1').marks)).toContain('waits');
});

it('explains the parts of a partition once', () => {
  const texts = getTexts(getNode(draw('sandbox-stream', 25_000), 'broker').marks);
  for (const pattern of [/^offset$/, /^record$/, /^key$/, /consumer/, /^committed/, /still in the log/, /^next$/])
    expect(
      texts.filter((text) => pattern.test(text)),
      String(pattern),
    ).toHaveLength(1);
});

describe('the legend', () => {
  it.each([
    ['exponential', 6_000, 'waiting to retry'],
    ['visibility-too-short', 16_000, 'visibility timeout'],
    ['dead-letters', 9_000, 'poison message'],
    ['noisy-tenant', 8_000, 'import job'],
    ['sandbox-stream', 9_000, 'committed offset'],
    ['commit-first', 12_000, 'session timeout'],
    ['lease-stolen', 9_000, 'faded: checkpointed'],
  ])('of %s at %i ms says “%s” on a phone', (preset, atMs, label) => {
    expect(getLegendTexts(draw(preset, atMs, PHONE))).toContain(label);
  });

  it('names a redelivery only after there was one', () => {
    expect(getLegendTexts(draw('visibility-too-short', 0))).not.toContain('redelivery');
    expect(getLegendTexts(draw('visibility-too-short', 16_000))).toContain('redelivery');
  });
});
