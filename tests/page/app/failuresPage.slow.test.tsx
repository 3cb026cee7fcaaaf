import { cleanup, render, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, describe, expect, test } from 'vitest';
import { failurePages } from '#page/app/failurePages.prepared.ts';
import TroubleshootPage from '#page/app/pages/troubleshoot/TroubleshootPage.tsx';
import { parseRoute } from '#page/state/route.ts';

afterEach(() => {
  cleanup();
  localStorage.clear();
});

function open(fragment: string): void {
  const route = parseRoute(fragment);
  if (route.page !== 'failures') throw new Error(`${fragment} is the page ${route.page}`);
  render(<TroubleshootPage world={route.world} id={route.id} query={route.query} />);
}

const getListedIds = (selector = 'section li > a') =>
  [...document.querySelectorAll(selector)].map((link) => link.getAttribute('href')!.replace('#/failures/', ''));
const getSection = (name: string) => screen.getByRole('region', { name });
const getFix = (name: string | RegExp) => screen.getByRole('heading', { name }).parentElement!;

describe('the index', () => {
  test('links to every page once, and shows three of each of the ten groups until it is unfolded', () => {
    open('#/failures');
    expect(getListedIds().toSorted()).toEqual(failurePages.map(({ id }) => id).toSorted());
    const groups = screen.getAllByRole('region');
    expect(groups.map((group) => group.querySelectorAll(':scope > ul > li').length)).toEqual(Array(10).fill(3));
  });

  test('of a world has its own pages, and those that its entries are merged into', () => {
    open('#/failures/streams');
    expect(getListedIds()).toEqual(expect.arrayContaining(['streams/hot-partition', 'work-queue/burst']));
    expect(getListedIds()).not.toContain('work-queue/noisy-tenant');
    expect(screen.queryByText('Show all')).toBeNull();
  });

  test('of a group has all its pages', () => {
    open('#/failures?group=wrong');
    expect(getSection('Data is wrong, stale or out of order')).toBeVisible();
    expect(getListedIds('section > ul a')).toHaveLength(8);
  });

  test.each(['streams/nosuch', 'nosuch', 'streams/lost-update', 'constructor/name', 'constructor'])(
    'opens for %s, and says why',
    (path) => {
      open(`#/failures/${path}`);
      expect(screen.getByRole('alert')).toHaveTextContent(`There is no failure "${path}" here.`);
    },
  );
});

describe('a page', () => {
  test('shows a product’s check, fix and source', () => {
    open('#/failures/shared-state/idle-in-transaction');
    const note = within(getSection('For your product')).getByRole('heading', { name: 'MySQL' }).parentElement!;
    expect(note).toHaveTextContent(/Check:.*innodb_lock_waits.*Fix:.*KILL/);
    expect(within(note).getByRole('link')).toHaveTextContent('mysql/mysql-sys');
  });

  test('has its sections in order, and its own title, also with a full stop after its address', () => {
    open('#/failures/work-queue/visibility-too-short.');
    expect(document.title).toBe('Visibility timeout too short for the job · Lockstep');
    expect(screen.getAllByRole('region').map((section) => section.getAttribute('aria-label'))).toEqual([
      'What happens',
      'Symptoms',
      'How to confirm it',
      'It may be something else',
      'Fixes',
      'For your product',
      'Error texts',
      'See it happen',
    ]);
    expect(within(getSection('Symptoms')).getAllByRole('listitem')).toHaveLength(3);
    expect(screen.getByRole('link', { name: 'See it happen' })).toHaveAttribute(
      'href',
      expect.stringContaining('s=visibility-too-short'),
    );
  });

  test('links its checks to their sources, named by repository or site', () => {
    open('#/failures/work-queue/backlog');
    const links = within(getSection('How to confirm it')).getAllByRole('link');
    expect(links.map((link) => link.textContent)).toEqual(['docs.aws.amazon.com', 'celery/celery']);
    expect(links[0]).toHaveAttribute('href', expect.stringContaining('sqs-available-cloudwatch-metrics'));
  });

  test('shows each neighbour with that page’s sign', () => {
    open('#/failures/shared-state/lost-update');
    const link = screen.getByRole('link', { name: 'Write skew' });
    expect(link).toHaveAttribute('href', '#/failures/shared-state/write-skew');
    expect(link.closest('tr')).toHaveTextContent(/^The rule covers several rows, and the rows that break it/);
  });

  test('folds the code of a fix', async () => {
    open('#/failures/shared-state/cron-on-every-replica');
    const fix = getFix('Make the time slot a unique key');
    expect(fix.querySelector('details')).not.toHaveAttribute('open');
    await userEvent.click(within(fix).getByText('Show the code'));
    await userEvent.click(await within(fix).findByRole('button', { name: '.NET on AWS' }));
    expect(fix).toHaveTextContent('CREATE TABLE runs');
  });

  test('says before the steps that a procedure can lose data', () => {
    open('#/failures/replicated-queue/no-quorum');
    expect(getFix(/rebuild from the survivors/)).toHaveTextContent(
      /This can lose data\..*Acknowledged writes that the survivors lack are lost.*--force-new-cluster/,
    );
    expect(getFix('Bring members back with their data')).not.toHaveTextContent('This can lose data');
  });

  test('marks an error text that other causes give too', () => {
    open('#/failures/work-queue/visibility-too-short');
    const getRow = (text: string) => within(getSection('Error texts')).getByText(text).closest('li');
    expect(getRow('MaxDeliveryCountExceeded')).toHaveTextContent('Other causes give this text too.');
    expect(getRow('MessageLockLost')).toHaveTextContent('Other causes give this text too.');
    const certain = getRow('Queue visibility timeout: … seconds is less than Function timeout');
    expect(certain).toHaveTextContent('It comes from comparing two settings');
    expect(certain).not.toHaveTextContent('Other causes');
  });

  test('without a simulation says so, and links the nearest scenario', () => {
    open('#/failures/shared-state/deadlock');
    const section = getSection('See it happen');
    expect(section).toHaveTextContent('Lockstep doesn’t simulate this.');
    expect(within(section).getByRole('link')).toHaveAttribute('href', '#/play?s=lock-convoy');
  });

  test.each([
    ['streams/max-poll-exceeded', 1],
    ['streams/hot-partition', 0],
  ])('%s offers the configuration check %i times, because a rule has to cover it', (id, count) => {
    open(`#/failures/${id}`);
    expect(screen.queryAllByRole('link', { name: 'Check your configuration' })).toHaveLength(count);
  });

  test.each(failurePages)('$id shows no backtick', ({ id }) => {
    open(`#/failures/${id}`);
    expect(document.body.textContent).not.toContain('`');
  });
});
