import { expect, it } from 'vitest';
import { getDrawnLinks } from '#engine/scene/cuts.ts';
import type { Scene } from '#engine/scene/scene.ts';
import { createViewport, getPreset, getTexts, runTo } from './support.ts';

/* The room in a picture goes to its subject. */

/** The stage of a laptop, beside the panel. */
const STAGE = createViewport(938, 406);

const draw = (preset: string, atMs: number) => runTo(getPreset(preset), atMs).draw(STAGE);
const getNode = ({ nodes }: Scene, address: string) => nodes.find((node) => node.address === address)!;

it('the longest program gets the most height, and shows all its statements', () => {
  const apps = draw('inbox', 6_000).scene.nodes.filter(({ marks }) => getTexts(marks).includes('BEGIN'));
  const [webApp, worker] = apps.toSorted((a, b) => a.box.y - b.box.y);
  expect(worker!.box.height).toBeGreaterThan(webApp!.box.height);
  expect(getTexts(worker!.marks)).toEqual(expect.arrayContaining(['take a job from the queue', 'COMMIT']));
});

it('without a leader, the job list counts its backlog', () => {
  const list = getNode(draw('no-standby', 8_000).scene, 'broker');
  const waiting = Number.parseInt(list.state, 10);
  expect(waiting).toBeGreaterThan(4);
  expect(getTexts(list.marks).slice(0, 2)).toEqual(['job board', `${waiting} waiting`]);
});

it('the album of a run with one job is less than half as high as the stage', () => {
  expect(getNode(draw('race', 0).scene, 'result-store').box.height).toBeLessThan(406 / 2);
});

it('six workers share their links to a photo store and the album', () => {
  const links = getDrawnLinks(draw('square-2017', 5_000).layout, []);
  const toStores = links.filter(({ to }) => ['photo-store', 'result-store'].includes(to));
  expect(new Set(toStores.map(({ edge }) => edge.d)).size).toBe(2);
});
