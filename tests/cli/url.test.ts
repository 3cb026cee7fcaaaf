import { expect, it } from 'vitest';
import { resolveSiteUrl } from '#cli/input.ts';

const SITE = 'https://example.org/lockstep/';

it.each([
  ['#/learn/01-work-queues', '#/play?s=naive'],
  ['#/learn/01-work-queues?stage=test', '#/play?s=visibility-too-short'],
  ['#/learn/01-work-queues?stage=observe&s=poison&r=42&e=1).', '#/play?s=poison&r=42&e=1'],
  ['#/learn/01-work-queues&utm_source=x', '#/play?s=naive&utm_source=x'],
  ['s/workshop-01-work-queues/#/learn/01-work-queues?stage=test&s=poison&r=4&e=1', '#/play?s=poison&r=4&e=1'],
  ['s/poison/', '#/play?s=poison'],
  ['s/poison', '#/play?s=poison'],
  ['s/poison/index.html?fbclid=x#t=5000&sel=worker-2.', '#/play?s=poison&t=5000&sel=worker-2'],
  ['s/a/#/play?s=poison&r=4&e=1', `${SITE}s/a/#/play?s=poison&r=4&e=1`],
])('%s opens its scenario', (url, link) => {
  expect(resolveSiteUrl(SITE + url)).toEqual({ ok: true, value: link });
});

it('unwraps a preview page URL from Outlook Safe Links', () => {
  const url = `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(`${SITE}s/poison/`)}&data=05%7C02`;
  expect(resolveSiteUrl(url)).toEqual({ ok: true, value: '#/play?s=poison' });
});

it('reports an unknown lesson or stage', () => {
  expect(resolveSiteUrl(`${SITE}#/learn/09-none`)).toMatchObject({ problem: { where: 'lesson' } });
  expect(resolveSiteUrl(`${SITE}#/learn/01-work-queues?stage=nap`)).toMatchObject({ problem: { where: 'stage' } });
});
