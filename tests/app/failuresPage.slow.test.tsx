import { cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, expect, test } from 'vitest';
import TroubleshootPage from '../../src/app/pages/troubleshoot/TroubleshootPage.tsx';
import { parseRoute } from '../../src/app/route.ts';
import { explanationsByWorld } from '../../src/worlds/explanations.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
});

function open(fragment: string): void {
  const route = parseRoute(fragment);
  if (route.page !== 'failures') throw new Error(`${fragment} is the page ${route.page}`);
  render(<TroubleshootPage world={route.world} id={route.id} query={route.query} />);
}

test('the list links to every failure of the catalogue', () => {
  open('#/failures');
  const links = [...document.querySelectorAll('section li > a')].map((link) => link.getAttribute('href'));
  const all = Object.entries(explanationsByWorld).flatMap(
    ([
      world,
      {
        failureTexts: { failures },
      },
    ]) => Object.keys(failures).map((id) => `#/failures/${world}/${id}`),
  );
  expect(links.toSorted()).toEqual(all.toSorted());
});

test('a failure has its symptoms, error texts, fixes, code and scenario, also with a full stop after its address', async () => {
  open('#/failures/shared-state/cron-on-every-replica.');
  expect(screen.getByRole('heading', { level: 1 })).toHaveTextContent('Check-then-insert race');
  expect(screen.getByText(/^The cron job runs once on every pod/)).toBeVisible();
  expect(screen.getByText('SQLSTATE 23505')).toBeVisible();
  expect(screen.getByRole('link', { name: 'See it happen' }).getAttribute('href')).toContain('s=cron-times-three');
  const fix = screen.getByRole('heading', { name: 'Make the time slot a unique key' }).parentElement!;
  await userEvent.click(within(fix).getByRole('button', { name: '.NET on AWS' }));
  expect(fix).toHaveTextContent('CREATE TABLE runs');
});

test.each([
  ['liveness-kills-busy', ['The code: Restart a worker that hangs, but not a busy one']],
  ['probe-cascade', []],
  ['no-ready-worker', []],
])('on the page %s, more tolerant checks have the code %j', (id, titles) => {
  open(`#/failures/distribution/${id}`);
  const fix = screen.getByRole('heading', { name: 'Make the health checks more tolerant' }).parentElement!;
  const folds = within(fix).queryAllByText(/^The code: /);
  expect(folds.map(({ textContent }) => textContent)).toEqual(titles);
});

test.each(['streams/nosuch', 'nosuch', 'streams/lost-update', 'constructor/name'])(
  '%s opens the list, and says why',
  (path) => {
    open(`#/failures/${path}`);
    expect(screen.getByRole('alert')).toHaveTextContent(`There is no failure "${path}" here.`);
  },
);

test('a world’s address lists only its failures', () => {
  open('#/failures/streams');
  const links = [...document.querySelectorAll('section li > a')].map((link) => link.getAttribute('href'));
  const ids = Object.keys(explanationsByWorld.streams.failureTexts.failures);
  expect(links).toEqual(ids.map((id) => `#/failures/streams/${id}`));
});
