import { render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { getExampleScenario } from '#engine/failures/exampleScenario.ts';
import { type FailureGroup, GROUP_TITLES } from '#engine/failures/groups.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { App } from '#page/app/App.tsx';
import { failurePages, failureRedirects } from '#page/app/failurePages.prepared.ts';
import TroubleshootPage from '#page/app/pages/troubleshoot/TroubleshootPage.tsx';
import { parseRoute } from '#page/state/route.ts';
import { preloadModules } from '#page/ui/index.ts';
import { failureNames } from '#worlds/registry/failureNames.prepared.ts';
import { failureTextsByWorld } from '#worlds/registry/failureTexts.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { listDistinctCases } from '../../../scripts/pins/snapshots.ts';
import { readPins } from '../../../scripts/pins/store.ts';

/* Released addresses under `#/failures`. They may redirect, and a failure may get another name or page. */

type Addresses = { readonly [id: string]: string };
type Released = {
  readonly failures?: {
    readonly list: string;
    readonly worlds: Addresses;
    /** By `<world>/<failure>`. */
    readonly entries: Addresses;
    /** Since 1.5.0. */
    readonly groups?: Addresses;
    /** Since 1.5.0. They include the failures that no world simulates. */
    readonly pages?: readonly string[];
  };
};

function findPage(path: string) {
  const [world, id] = path.split('/') as [string, string];
  const entry = failureNames[world]![id];
  if (entry === undefined) throw new Error(`The failure ${path} no longer exists`);
  return failurePages.find((page) => page.id === entry.pageId);
}

function isPageOrRedirect(address: string): boolean {
  const route = parseRoute(address);
  if (route.page !== 'failures') return false;
  const path = `${route.world}/${route.id}`;
  return failurePages.some(({ id }) => id === path) || Object.hasOwn(failureRedirects, path);
}

function open(address: string): void {
  history.replaceState(null, '', address);
  render(<App />);
}

async function expectLinksTo(paths: readonly string[]): Promise<void> {
  const addresses = paths.flatMap((path) => findPage(path) ?? []).map(({ id }) => `#/failures/${id}`);
  expect(addresses).not.toEqual([]);
  await waitFor(() => expect([...document.links].map(({ hash }) => hash)).toEqual(expect.arrayContaining(addresses)));
  expect(screen.queryByRole('alert')).toBeNull();
}

beforeAll(() => preloadModules());
afterAll(() => history.replaceState(null, '', '#/'));

const releases = readPins<Released>('surface').flatMap(([version, { failures }]) =>
  failures ? [[version, failures] as const] : [],
);

/** Each distinct case of the releases, without its release. */
const listCases = <Case,>(list: (failures: NonNullable<Released['failures']>) => readonly Case[]) =>
  listDistinctCases(releases, list).map(([, one]) => one);

const entries = listCases((failures) => Object.entries(failures.entries));
const worlds = listCases((failures) => Object.entries(failures.worlds));
const groups = listCases((failures) => Object.entries(failures.groups ?? {}));
const failurePaths = entries.map(([path]) => path);

test.each(listCases(({ list }) => [list]))('%s lists the page of every failure', async (list) => {
  open(list);
  await expectLinksTo(failurePaths);
});

test.each(worlds)('the address of %s lists the pages of its failures', async (world, address) => {
  open(address);
  await expectLinksTo(failurePaths.filter((path) => path.startsWith(`${world}/`)));
});

test.each(groups)('the address of the group %s lists only that group', async (group, address) => {
  open(address);
  await screen.findByRole('heading', { level: 1 });
  const shown = Object.values(GROUP_TITLES).filter((title) => screen.queryByLabelText(title) !== null);
  expect(shown).toEqual([GROUP_TITLES[group as FailureGroup]]);
});

test('every page still exists, or redirects', () => {
  const pages = listCases((failures) => failures.pages ?? []);
  expect(pages.filter((address) => !isPageOrRedirect(address))).toEqual([]);
});

const withPage = entries.filter(([path]) => findPage(path));
test.each(withPage)('the address of %s opens its page, without another history entry', async (path, address) => {
  const { id, title } = findPage(path)!;
  const { length } = history;
  open(address);
  expect(await screen.findByRole('heading', { level: 1 })).toHaveTextContent(title);
  expect(location.hash).toBe(`#/failures/${id}`);
  expect(history).toHaveLength(length);
});

const withoutPage = entries.filter(([path]) => !findPage(path));
test.each(withoutPage)('the address of %s opens its example', async (path, address) => {
  const [world, id] = path.split('/') as [string, string];
  const { title } = getExampleScenario(world, getForWorld(failureTextsByWorld, world).failures[id]!, catalogue);
  history.replaceState(null, '', address);
  // Without the app, which would start the run.
  render(<TroubleshootPage world={world} id={id} query={new URLSearchParams()} />);
  await waitFor(() => expect(location.hash).toMatch(/^#\/play\?/));
  expect(readLink(location.hash, catalogue)).toMatchObject({ value: { scenario: { world, title } } });
});
