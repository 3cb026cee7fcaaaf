import { describe, expect, test } from 'vitest';
import { getLessonPath, type PlacedStep } from '#engine/curriculum/lessonPath.ts';
import { getStepIds } from '#engine/curriculum/step.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { findLinkedStep } from '#page/features/player/lesson/findStep.ts';
import { parseLessonQuery } from '#page/state/lessonQuery.ts';
import { queryToLink } from '#page/state/queryLink.ts';
import { parseRoute } from '#page/state/route.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { memoize } from '../../support/memoize.ts';

/* Released links to a workshop's stages and steps. A step may get other text, another run or another place. */

type LinksById = { readonly [id: string]: string };
type ReleasedWorkshop = {
  readonly stages: LinksById;
  /** A step's link is the page's URL at that step, so it includes the run. */
  readonly steps: LinksById;
  /** By step: the page's URLs after a goal was met, or an option of a choice was run. */
  readonly attempts?: { readonly [step: string]: readonly string[] };
};
type Released = { readonly workshops?: { readonly [lesson: string]: ReleasedWorkshop } };

// Most links are in several releases, and open once.
const readRun = memoize((link: string) => readLink(queryToLink(parseRoute(link).query), catalogue));

const openLink = memoize(async (link: string): Promise<PlacedStep> => {
  const route = parseRoute(link);
  if (route.page !== 'lesson') throw new Error(`${link} opens no workshop`);
  const opened = parseLessonQuery(new URLSearchParams([...route.query, ['lesson', route.lesson]]))!;
  const { world } = lessons.find(({ id }) => id === opened.id)!;
  return findLinkedStep(getLessonPath((await getLoaders(world).workshop()).workshop), opened);
});

const workshops = readPins<Released>('surface').flatMap(([version, release]) =>
  Object.entries(release.workshops ?? {}).map(([lesson, links]) => [lesson, version, links] as const),
);

describe.each(workshops)('%s of %s', (lesson, _, { stages, steps, attempts = {} }) => {
  test('every stage link opens that stage', async () => {
    for (const [id, link] of Object.entries(stages)) expect((await openLink(link)).stage, link).toBe(id);
  });

  test('every step link opens that step or the one that replaces it, with and without its run', async () => {
    for (const [id, link] of Object.entries(steps)) {
      expect(getStepIds((await openLink(link)).step)).toContain(id);
      expect(getStepIds((await openLink(`#/learn/${lesson}?step=${id}`)).step)).toContain(id);
    }
  });

  test('the run in every step link opens', () => {
    for (const link of Object.values(steps)) expect(readRun(link), link).toMatchObject({ ok: true });
  });

  test.each(Object.entries(attempts))('the link of an attempt at %s opens its step and its run', async (id, links) => {
    for (const link of links) {
      expect(getStepIds((await openLink(link)).step)).toContain(id);
      expect(readRun(link), link).toMatchObject({ ok: true });
    }
  });
});

test('a link to the run of a replaced step opens the step that replaces it', async () => {
  expect((await openLink('#/learn/04-consensus?stage=observe&s=at-most-once')).step.id).toBe('idempotency-key');
});
