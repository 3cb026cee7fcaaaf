import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { expect, it } from 'vitest';
import type { ServiceId } from '#engine/curriculum/reference/services.ts';
import { getServiceHref } from '#page/state/serviceLinks.ts';
import { CLOUD_SERVICES } from '../../../support/cloudServices.ts';
import { betAndRun, getPanel, getRun, open, panel, press, setUpPlayer, skipToResult } from './player.tsx';

setUpPlayer();

const getTitle = async () => (await screen.findByRole('heading', { level: 1 })).textContent;

it.each(CLOUD_SERVICES)('a link to $service has the bet, and a verdict with its setting', async (expected) => {
  open(getServiceHref(expected.service as ServiceId).split('?')[1]!);
  await getTitle();
  expect(getRun().notice).toBeUndefined();
  await betAndRun();
  await skipToResult();
  await panel().findByText('How ours differs');
  expect(getPanel().textContent).toContain(expected.setting);
  expect(getPanel().textContent).not.toMatch(new RegExp(`\\b(${expected.bannedWords.join('|')})s?\\b`, 'i'));
});

it.each([
  ['s=transaction-retry', 'Firestore: Two transactions, one photo'],
  ['s=transaction-retry&set=service:spanner&e=7', 'Spanner: Two transactions, one photo'],
  ['s=dynamodb-read', 'Two apps share DynamoDB'],
  ['s=transaction-retry&set=service:rds&e=7', 'RDS: Two transactions, one photo (changed)'],
])('the title of %s is “%s”', async (link, title) => {
  open(link);
  expect(await getTitle()).toBe(title);
});

it.each([
  ['dynamodb-read', 'sandbox-outbox'],
  ['rds-failover', 'sandbox-counter'],
  ['cold-start', 'sandbox-overload'],
  ['cached-address', 'sandbox-uneven'],
])('the verdict of %s leads to %s', async (preset, setup) => {
  open(`s=${preset}`);
  await betAndRun();
  await skipToResult();
  await press('Playground');
  expect(location.hash).toContain(`s=${setup}`);
});

it.each([
  ['dynamodb-read', 'isolation'],
  ['cold-start', 'CPUs'],
  ['lose-a-like', 'Cloud service'],
])('What if in %s has no setting for “%s”', async (preset, query) => {
  open(`s=${preset}&p=controls`);
  await userEvent.type(await screen.findByRole('searchbox', { name: 'Find a setting' }), query);
  screen.getByText('No setting here has this name or key.');
});

it('a process’s card uses the service’s words', async () => {
  open('s=cold-start&t=11000&p=inspector&sel=dispatcher');
  const card = (await screen.findByText('Knows')).closest('[data-card]');
  expect(card).toHaveTextContent(/instance/i);
  expect(card).not.toHaveTextContent(/worker/i);
});

it('a side of DynamoDB can’t get a session token', async () => {
  open('s=dynamodb-read&t=1000');
  await userEvent.click((await screen.findAllByRole('button', { name: /^Options for/ }))[0]!);
  expect(screen.getAllByRole('menuitemradio')).toHaveLength(2);
  expect(screen.queryByRole('menuitemradio', { name: /token/ })).toBeNull();
});

it('a playground’s controls don’t open over a service', async () => {
  open('s=outbox&set=service:dynamodb&p=desk&e=7');
  await getTitle();
  expect(getRun().isPlayground).toBe(false);
});
