import { render, screen, waitFor } from '@testing-library/react';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { App } from '../../src/app/App.tsx';
import { type FailureIndexEntry, failureIndex } from '../../src/app/failureIndex.prepared.ts';
import { preloadModules } from '../../src/ui/index.ts';
import { readReleases } from '../support/releasedNames.ts';

/* Released addresses under `#/failures`. They may redirect, and a failure may get another name or page. */

type Addresses = { readonly [id: string]: string };
type Released = {
  readonly failures?: {
    readonly list: string;
    readonly worlds: Addresses;
    /** By `<world>/<failure>`. */
    readonly entries: Addresses;
  };
};

function getFailure(path: string): FailureIndexEntry {
  const failure = failureIndex.find(({ world, id }) => `${world}/${id}` === path);
  if (failure === undefined) throw new Error(`The failure ${path} no longer exists`);
  return failure;
}

function open(address: string): void {
  history.replaceState(null, '', address);
  render(<App />);
}

const getTexts = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);

async function expectLinksTo(paths: readonly string[]): Promise<void> {
  const names = paths.map((path) => getFailure(path).name);
  expect(names).not.toEqual([]);
  await waitFor(() => {
    const links = getTexts('a').join('\n');
    expect(names.filter((name) => !links.includes(name))).toEqual([]);
  });
  expect(getTexts('[role="alert"]')).toEqual([]);
}

beforeAll(() => preloadModules());
afterAll(() => history.replaceState(null, '', '#/'));

const releases = readReleases<Released>('released').flatMap(([file, { failures }]) =>
  failures ? [[file, failures] as const] : [],
);

describe.each(releases)('%s', (_, { list, worlds, entries }) => {
  test(`${list} lists every failure`, async () => {
    open(list);
    await expectLinksTo(Object.keys(entries));
  });

  test.each(Object.entries(worlds))('the address of %s lists its failures', async (world, address) => {
    open(address);
    await expectLinksTo(Object.keys(entries).filter((path) => path.startsWith(`${world}/`)));
  });

  test.each(Object.entries(entries))('the address of %s opens that failure', async (path, address) => {
    const { name, link } = getFailure(path);
    open(address);
    expect(await screen.findByRole('heading', { level: 1 })).toHaveTextContent(name);
    // Failures of different worlds can share a name, but not a scenario.
    expect([...document.links].map(({ hash }) => hash)).toContain(link);
  });
});
