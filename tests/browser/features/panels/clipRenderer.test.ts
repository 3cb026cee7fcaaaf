import { expect, onTestFinished, test } from 'vitest';
import type { Stop } from '#engine/simulation/scenarios/types.ts';
import { createClipRenderer } from '#page/features/share/clip/clipRenderer.ts';
import { catalogue } from '#worlds/registry/library.ts';
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '#page/ui/tokens.css';

const SIZE = { width: 600, height: 315 };
const AT_MICROS = 862_000;

/** Creates an offscreen renderer for a cluster whose leader has crashed, with one remark. */
async function createRenderer(at: Stop['at'], viewMicros: number, plays = false) {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'kill-the-leader-scripted')!;
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const stops = [{ when: { atMs: 862 }, why: 'Server 4 asks the others.', at }];
  const film = await createClipRenderer({ world, scenario: { ...scenario, stops }, viewMicros }, SIZE, plays);
  onTestFinished(film.end);
  return film;
}

test('an exported image depends neither on the device pixel ratio nor on earlier frames', async () => {
  const film = await createRenderer([], 700_000);
  film.draw();
  const picture = film.canvas.toDataURL();
  await film.lookAt(300_000);
  film.draw();
  expect(film.canvas.toDataURL()).not.toBe(picture);
  const own = Object.getOwnPropertyDescriptor(globalThis, 'devicePixelRatio')!;
  onTestFinished(() => void Object.defineProperty(globalThis, 'devicePixelRatio', own));
  Object.defineProperty(globalThis, 'devicePixelRatio', { value: 3, configurable: true });
  await film.lookAt(700_000);
  film.draw();
  expect(film.canvas.toDataURL()).toBe(picture);
  const other = await createRenderer([], 700_000);
  other.draw();
  expect(other.canvas.toDataURL()).toBe(picture);
});

test('a remark dims the other nodes, and none if it has no targets', async () => {
  const dims = async (at: Stop['at']) => {
    const film = await createRenderer(at, AT_MICROS);
    film.draw(1);
    const bright = film.canvas.toDataURL();
    film.draw(0.3);
    return film.canvas.toDataURL() !== bright;
  };
  expect(await dims(['server-4'])).toBe(true);
  expect(await dims([])).toBe(false);
});

test('playback pauses at a remark, and resumes on play', async () => {
  const film = await createRenderer(['server-4'], 800_000, true);
  const { play, setSpeed } = film.session.getState();
  setSpeed(0.1);
  play();
  for (let frame = 0; frame < 40; frame++) film.advance(50);
  expect(film.session.getState()).toMatchObject({
    playing: false,
    viewMicros: AT_MICROS,
    highlightedAddresses: ['server-4'],
  });
  play();
  film.advance(50);
  expect(film.session.getState()).toMatchObject({ viewMicros: AT_MICROS + 5_000, stoppedBecause: undefined });
});

test('a comparison is drawn with the side that the stage shows, or with both', async () => {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'claim-too-short')!;
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;
  const pictures = new Set<string>();
  for (const soleSide of ['first', 'second', undefined] as const) {
    const film = await createClipRenderer({ world, scenario, viewMicros: 17_000_000, soleSide }, SIZE);
    onTestFinished(film.end);
    film.draw();
    // Below the tabs, which differ anyway.
    pictures.add(film.canvas.getContext('2d')!.getImageData(0, 60, SIZE.width, 200).data.join());
  }
  expect(pictures.size).toBe(3);
});
