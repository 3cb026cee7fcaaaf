import { render, screen } from '@testing-library/react';
import { afterEach, expect, test, vi } from 'vitest';
import { TrainersPage } from '#page/app/pages/TrainersPage.tsx';
import { useNewVersion } from '#page/ui/index.ts';
import { version } from '../../../package.json';

const FILE = `lockstep-${version}.tgz`;

afterEach(() => {
  document.head.replaceChildren();
  delete document.documentElement.dataset.site;
  useNewVersion.setState({ isAvailable: false });
  vi.unstubAllEnvs();
  vi.unstubAllGlobals();
});

/** The links that leave the page. */
const getLinks = () =>
  screen
    .getAllByRole('link')
    .map((link) => link.getAttribute('href')!)
    .filter((href) => !href.startsWith('#'));

test('a site with the package links to it, and gives the command for that file', () => {
  document.head.innerHTML = `<meta name="package" content="${FILE}">`;
  render(<TrainersPage query={new URLSearchParams()} />);
  expect(getLinks()).toEqual([FILE]);
  screen.getByText(`npx --no-audit --prefix . ./${FILE} live`);
});

test('a cached page offers a reload instead of a package that the site has replaced', async () => {
  document.head.innerHTML = `<meta name="package" content="${FILE}"><meta name="build" content="old">`;
  vi.stubGlobal('fetch', async () => new Response('<meta name="build" content="new">'));
  render(<TrainersPage query={new URLSearchParams()} />);
  await screen.findByRole('button', { name: 'Reload to download it' });
  expect(getLinks()).toEqual([]);
});

test.each([
  ['a plain build', undefined, []],
  ['a live server that knows no site', '', []],
  ['a shared server that is its own site', `${location.origin}/`, []],
  ['a copy of a published site', 'https://example.org/a/', ['https://example.org/a/#/trainers']],
])('%s links to no package, and says how to build it', (_, site, links) => {
  if (site !== undefined) document.documentElement.dataset.site = site;
  render(<TrainersPage query={new URLSearchParams()} />);
  expect(getLinks()).toEqual(links);
  screen.getByText('npm pack');
});

test('links to /lead on the server that the build was given', () => {
  vi.stubEnv('LIVE_URL', 'https://workshop.example/');
  render(<TrainersPage query={new URLSearchParams()} />);
  expect(getLinks()).toEqual(['https://workshop.example/lead']);
});
