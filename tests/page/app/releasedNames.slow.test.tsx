import { expect, test } from 'vitest';
import { type Plan, parsePlan } from '#engine/curriculum/plan.ts';
import { concepts } from '#engine/curriculum/reference/concepts.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { resolveAlias } from '#page/app/routeAliases.ts';
import { parseLessonQuery, validateLessonQuery } from '#page/state/lessonQuery.ts';
import { parseRoute } from '#page/state/route.ts';
import { findStandardLength, type PlannedLesson, parseWorkshopAddress } from '#page/state/workshopAddress.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { SCENARIO_TOPICS } from '#worlds/registry/scenarios/scenarioTopics.ts';
import { listDistinctCases } from '../../../scripts/pins/snapshots.ts';
import { readPins } from '../../../scripts/pins/store.ts';
import { findMissingNames, getCurrentNames, type PublicNames } from '../../support/releasedNames.ts';

/*
 * Names that users have in links, files and scripts. Each fixture lists those of one release and must never change: fix
 * the code instead. `releasedStorage.slow.test.tsx` checks the browser storage in the same fixtures, and
 * `tests/cli/released.slow.test.ts` their command lines.
 */

type Released = {
  readonly addresses: readonly string[];
  /** Since 1.6.0: addresses that people guess, and where they lead. */
  readonly aliases?: { readonly [alias: string]: string };
  readonly links: readonly string[];
  readonly names: PublicNames;
  /** Since 1.10.0: a trainer's links, and the plans that they carry. */
  readonly plans?: { readonly [link: string]: Plan };
  /** Since 1.11.0: the addresses of standard plans, and the workshop, length and language that they name. */
  readonly planAddresses?: { readonly [address: string]: object };
  /** Since 1.11.0: links that begin with the joining screen. */
  readonly joiningLinks?: readonly string[];
};

const releases = readPins<Released>('surface');
const addresses = listDistinctCases(releases, (release) => release.addresses);
const aliases = listDistinctCases(releases, (release) => Object.entries(release.aliases ?? {}));
const plans = listDistinctCases(releases, (release) => Object.entries(release.plans ?? {}));
const planAddresses = listDistinctCases(releases, (release) => Object.entries(release.planAddresses ?? {}));
const joiningLinks = listDistinctCases(releases, (release) => release.joiningLinks ?? []);
const links = listDistinctCases(releases, (release) => release.links);

test.each(releases)(
  '%s: every id, parameter, command, invariant, metric, panel and option exists',
  async (_, { names }) => {
    expect(findMissingNames(await getCurrentNames(), names)).toEqual([]);
  },
);

test.each(aliases)('%s: the alias %j leads to the same address', (_, [alias, address]) => {
  expect(resolveAlias(alias)).toBe(address);
});

test.each(addresses)('%s: %s is still a page', (_, address) => {
  const route = parseRoute(address);
  expect(route.page).not.toBe('unknown');
  const query = new URLSearchParams(route.query);
  if ('lesson' in route && route.lesson !== undefined) query.set('lesson', route.lesson);
  expect(validateLessonQuery(query)).toBeUndefined();
  if ('concept' in route && route.concept !== undefined) expect(concepts.map(({ id }) => id)).toContain(route.concept);
  if (query.has('topic')) expect(Object.keys(SCENARIO_TOPICS)).toContain(query.get('topic'));
});

test.each(plans)('%s: %j has the same steps and language', (_, [link, plan]) => {
  expect(parsePlan(parseRoute(link).query)).toEqual(plan);
});

test.each(planAddresses)('%s: %j names the same plan', (_, [address, named]) => {
  const lesson = parseWorkshopAddress(address.replace('#/workshop/', '')) as PlannedLesson;
  expect({ id: lesson.id, minutes: findStandardLength(lesson), language: lesson.plan.language }).toEqual(named);
});

test.each(joiningLinks)('%s: %s begins with the joining screen', (_, link) => {
  const route = parseRoute(link);
  if (route.page !== 'lesson') throw new Error(`${link} opens no workshop`);
  const query = new URLSearchParams([...route.query, ['lesson', route.lesson]]);
  expect(parseLessonQuery(query)).toMatchObject({ isJoining: true });
});

test.each(links)('%s: every query key of %s has an effect', (_, link) => {
  const opened = readLink(link, catalogue);
  expect(opened).toMatchObject({ ok: true });
  for (const [key] of link.matchAll(/(?<=[?&])(?!s=)\w+=[^&]+&?/g))
    expect(readLink(link.replace(key, '').replace(/&$/, ''), catalogue), key).not.toEqual(opened);
});
