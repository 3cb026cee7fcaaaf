import { describe, expect, it } from 'vitest';
import type { SceneObject } from '#engine/scene/scene.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { PLAYGROUND_SCREENS } from './playgroundCases.ts';
import { getPreset, getTexts, runTo } from './support.ts';

const { laptop: LAPTOP, phone: PHONE } = PLAYGROUND_SCREENS;

const POISON_ITEMS = Array.from({ length: 300 }, (_, i) => 2 * i + 2);
const ALL_FAIL = { failureProbability: 1, arrivalRatePerSecond: 3 };

/** Each list, with parameters that make it grow. Retries finish jobs out of order. */
const LISTS: readonly (readonly [id: string, key: string, Scenario['parameters'], hasPhoneForm: boolean])[] = [
  ['sandbox-queue', 'result-store', { failureProbability: 0.3, maxAttempts: 5 }, true],
  ['sandbox-queue', 'floor', ALL_FAIL, true],
  ['sandbox-stream', 'result-store', {}, true],
  ['sandbox-stream', 'dead-letters', { onFailure: 'deadLetter', poisonItems: POISON_ITEMS }, false],
  ['sandbox-database', 'result-store', { arrivalRatePerSecond: 1, apps: 2 }, true],
];

/** Only a run that is based on a scenario about the album shows each result. */
const ALBUM_PRESETS: Readonly<Record<string, string>> = { 'sandbox-queue': 'idempotent', 'sandbox-stream': 'zombie' };

/** Late enough for more than 200 lost jobs, which is all that the work queue's tracker keeps. */
const [FROM_MS, UNTIL_MS, STEP_MS] = [100_000, 200_000, 100];

const countEarlier = ({ marks }: SceneObject): number =>
  Number.parseInt(getTexts(marks).find((text) => text.startsWith('+')) ?? '0', 10);

describe.each(LISTS)('in the playground of %s, %s', (id, key, parameters, hasPhoneForm) => {
  it.each(hasPhoneForm ? [LAPTOP, PHONE] : [LAPTOP])('clears and fills again, $size.width wide', (viewport) => {
    const base = getPreset(id);
    const preset = key === 'result-store' ? (ALBUM_PRESETS[id] ?? id) : id;
    const { run, drawPlaygroundFrame } = runTo(
      { ...base, preset, untilMs: UNTIL_MS, parameters: { ...base.parameters, ...parameters } },
      FROM_MS,
    );
    const look = (): SceneObject => {
      const { nodes, staticObjects } = drawPlaygroundFrame(viewport).scene;
      return [...nodes, ...staticObjects].find((object) => object.key === key)!;
    };
    const first = look();
    const seen = new Set(first.cards.map(({ jobId }) => jobId));
    let before = first;
    let clearings = 0;
    // The floor goes on to the end, to pass the tracker's limit.
    const maxClearings = IS_FULL_SWEEP || key === 'floor' ? Number.POSITIVE_INFINITY : 3;
    for (let atMs = FROM_MS; atMs <= UNTIL_MS && clearings < maxClearings; atMs += STEP_MS) {
      const { eventCount } = run;
      run.runUntil(msToMicros(atMs));
      // The page, too, draws a new scene only after an event.
      if (run.eventCount === eventCount) continue;
      const now = look();
      const stayed = now.cards.filter(({ jobId }) => before.cards.some((card) => card.jobId === jobId));
      if (stayed.length === 0) clearings++;
      else expect(stayed).toEqual(before.cards);
      for (const { jobId } of now.cards) seen.add(jobId);
      before = now;
    }
    expect(clearings).toBeGreaterThan(1);
    // Every job was counted, and was in the picture unless its page was turned within one step.
    const added = countEarlier(before) + before.cards.length - countEarlier(first);
    expect(seen.size).toBeLessThanOrEqual(added);
    expect(seen.size).toBeGreaterThan(0.8 * added);
  });
});

it('counts every result of a paged album, and keeps the first ones outside a playground', () => {
  const { draw } = runTo({ ...getPreset('sandbox-queue'), preset: 'idempotent', untilMs: UNTIL_MS }, UNTIL_MS);
  const getAlbum = (isPlayground: boolean) =>
    draw(LAPTOP, false, { isPlayground }).scene.nodes.find(({ address }) => address === 'result-store')!;
  const [paged, plain] = [getAlbum(true), getAlbum(false)];
  expect(plain.cards[0]!.jobId).toBe(1);
  expect(paged.state).toBe(plain.state);
  expect(`${countEarlier(paged) + paged.cards.length} results`).toBe(plain.state);
});

it.each([LAPTOP, { ...PHONE, isPhone: false }])(
  'shrinks dead letters before hiding any, and never clears them, $size.width wide',
  (viewport) => {
    const base = getPreset('sandbox-queue');
    const parameters = { ...base.parameters, ...ALL_FAIL, maxReceiveCount: 1, maxAttempts: 5 };
    const { run, drawPlaygroundFrame } = runTo({ ...base, untilMs: UNTIL_MS, parameters }, 0);
    const trays = Array.from({ length: 100 }, (_, step) => {
      run.runUntil(msToMicros(20 * step ** 2));
      return drawPlaygroundFrame(viewport).scene.nodes.find(({ key }) => key === 'dead-letter-queue')!;
    }).filter(({ cards }) => cards.length > 0);
    for (const tray of trays) expect(countEarlier(tray) + tray.cards.length).toBe(Number.parseInt(tray.state, 10));
    const overflowing = trays.filter((tray) => countEarlier(tray) > 0);
    expect(new Set(overflowing.map(({ cards }) => cards.length)).size).toBe(1);
    expect(overflowing[0]!.cards[0]!.box.width).toBeLessThan(trays[0]!.cards[0]!.box.width);
  },
);
