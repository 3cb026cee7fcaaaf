import type { NetworkInterfaceInfo } from 'node:os';
import { test as base, describe, expect } from 'vitest';
import { rankAddresses } from '#cli/live/addresses.ts';
import { deriveNotesKey, deriveSessionName } from '#cli/live/guards.ts';
import { toSiteBaseUrl } from '#cli/live/site.ts';
import type { SessionUpdate } from '#runs/live-protocol/messages.ts';
import {
  createHttpClient,
  createStubPage,
  killLiveServer,
  PARTICIPANT_KEY,
  SECRET,
  startTestLiveServer,
} from '../support/liveServer.ts';
import { toUpdate } from '../support/participantUpdates.ts';

const NAME = deriveSessionName(SECRET);
const ADDRESSES = ['http://192.168.1.20:4321', 'http://127.0.0.1:1'];

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
const test = base.extend('live', async ({}, { onCleanup }) => {
  const { pageFolder, remove } = createStubPage();
  const { server, port } = await startTestLiveServer({
    pageFolder,
    addresses: ADDRESSES,
    publicHost: 'workshop.example',
  });
  onCleanup(async () => {
    await killLiveServer(server);
    remove();
  });
  const ask = createHttpClient(port);
  const post = (verb: string, body: unknown, headers = {}) =>
    ask(`/live/${NAME}/${verb}`, { method: 'POST', body, headers });
  return {
    ask,
    port,
    say: (body: unknown, headers = {}) => post('say', body, headers),
    act: (body: unknown) => post('act', body),
    steer: (body: unknown, key: string) => post('steer', body, { 'x-lockstep': key }),
    lead: (body: unknown, headers: Record<string, string> = { 'x-lockstep': SECRET }) => post('lead', body, headers),
    news: async (key = PARTICIPANT_KEY): Promise<SessionUpdate> =>
      JSON.parse((await ask(`/live/${NAME}/news?heard=`, { headers: { 'x-lockstep': key } })).text),
  };
});

const clock = { viewMicros: 5, atMs: 1, speed: 0, speedSetting: 0 };

describe('a live server', () => {
  test('serves the page with the session name injected, and without the service worker', async ({ live }) => {
    expect((await live.ask('/')).text).toBe(`<!doctype html><html data-live="${NAME}" data-site="" lang="en"></html>`);
    expect((await live.ask('/file.js')).text).toBe('here');
    expect((await live.ask('/offline.js')).status).toBe(404);
  });

  test('serves no files outside the page folder', async ({ live }) => {
    for (const path of ['/../secret.txt', '/%2e%2e/secret.txt', '//../secret.txt', '/..%2fsecret.txt'])
      expect(await live.ask(path), path).toEqual({ status: 404, text: 'There is no such file.' });
  });

  test('accepts only IP addresses, localhost and the configured name as Host', async ({ live }) => {
    const statusAs = async (host: string) => (await live.ask('/', { headers: { host } })).status;
    expect(await statusAs(`localhost:${live.port}`)).toBe(200);
    expect(await statusAs('192.168.1.20:4321')).toBe(200);
    expect(await statusAs('[::1]:4321')).toBe(200);
    expect(await statusAs('workshop.example')).toBe(200);
    expect(await statusAs('stranger.example')).toBe(421);
    expect(await statusAs('workshop.example.stranger.example')).toBe(421);
    expect(await statusAs('127.0.0.1.stranger.example')).toBe(421);
  });

  test('requires the secret to present', async ({ live }) => {
    expect((await live.lead({ sinceMs: 1, tab: 'screen', clock })).status).toBe(204);
    expect((await live.lead({ sinceMs: 2, tab: 'screen', clock: { ...clock, viewMicros: 9 } }, {})).status).toBe(403);
    // The session name is in every participant's page, so it must not work as a key.
    expect((await live.lead({ sinceMs: 2, tab: 'screen', clock }, { 'x-lockstep': NAME })).status).toBe(403);
    expect((await live.news()).clock).toEqual(clock);
  });

  test('only the presenter restores a record or starts a new session, which ends the old secret', async ({ live }) => {
    const post = (verb: string, key: string) =>
      live.ask(`/live/${NAME}/${verb}`, { method: 'POST', body: {}, headers: { 'x-lockstep': key } });
    for (const verb of ['restore', 'fresh'])
      for (const key of [PARTICIPANT_KEY, deriveNotesKey(SECRET)]) expect((await post(verb, key)).status).toBe(403);
    expect((await post('restore', SECRET)).status).toBe(204);
    const [, secret = ''] = (await post('fresh', SECRET)).location!.split('#lead=');
    expect((await live.ask('/')).text).toContain(deriveSessionName(secret));
    expect((await live.lead({ sinceMs: 1, tab: 'screen' })).status).toBe(410);
  });

  test('rejects an older presenter once a newer one has taken over', async ({ live }) => {
    expect((await live.lead({ sinceMs: 5, tab: 'screen', clock })).status).toBe(204);
    expect((await live.lead({ sinceMs: 4, tab: 'screen', clock })).status).toBe(409);
  });

  test('rejects other origins, invalid keys and malformed messages', async ({ live }) => {
    const bet = toUpdate({ bet: { ask: 'q', place: 1 } });
    expect((await live.say(bet)).status).toBe(200);
    expect((await live.say(bet, { origin: `http://127.0.0.1:${live.port}` })).status).toBe(200);
    expect((await live.say(bet, { origin: 'https://stranger.example' })).status).toBe(403);
    expect((await live.say(bet, { origin: 'null' })).status).toBe(403);
    expect((await live.say(bet, { 'x-lockstep': 'short' })).status).toBe(403);
    expect((await live.say('<script>')).status).toBe(400);
    expect((await live.say({ run: { opened: '#/play' } })).status).toBe(400);
    expect((await live.say('x'.repeat(33_000))).status).toBe(413);
    expect((await live.ask(`/live/${NAME}/say`)).status).toBe(405);
    expect((await live.ask('/live/another/news')).status).toBe(410);
    // The server survives all of that.
    expect((await live.ask('/')).status).toBe(200);
  });

  test('rate-limits one participant after a burst, without affecting others', async ({ live }) => {
    const statuses = [];
    for (let count = 0; count < 40; count++) statuses.push((await live.say(toUpdate())).status);
    expect(statuses.slice(0, 20)).toEqual(Array(20).fill(200));
    expect(statuses).toContain(429);
    expect((await live.say(toUpdate(), { 'x-lockstep': 'the-key-of-another-phone' })).status).toBe(200);
  });

  test('sends join URLs and bets only to the presenter', async ({ live }) => {
    await live.lead({ sinceMs: 1, tab: 'screen', clock, ask: 'q' });
    await live.say(toUpdate({ bet: { ask: 'q', place: 1 } }));
    expect(Object.keys(await live.news())).toEqual(['heard', 'clock']);
    expect((await live.news(SECRET)).ways).toEqual({ addresses: ADDRESSES, notesKey: deriveNotesKey(SECRET) });
  });

  test('accepts participant actions only when the presenter allows them, and returns the cooldown', async ({
    live,
  }) => {
    const crash = { do: 'crash', target: 'server-1' };
    expect((await live.act(crash)).status).toBe(403);
    await live.lead({ sinceMs: 1, tab: 'screen', isOpen: true });
    const { status, text } = await live.act(crash);
    expect({ status, ...JSON.parse(text) }).toEqual({
      status: 200,
      id: expect.any(String),
      name: expect.any(String),
      waitMs: 3000,
    });
    expect((await live.act(crash)).status).toBe(429);
    expect((await live.act({ target: 'server-1' })).status).toBe(400);
    const { name } = JSON.parse(text);
    expect((await live.news(SECRET)).presses).toEqual([{ number: 1, press: crash, by: name }]);
  });

  test('the notes key can remote-control the presenter but cannot present, and participants can do neither', async ({
    live,
  }) => {
    const notesKey = deriveNotesKey(SECRET);
    const next = { do: 'step', by: 1 };
    expect((await live.steer(next, PARTICIPANT_KEY)).status).toBe(403);
    expect((await live.steer(next, notesKey)).status).toBe(204);
    expect((await live.lead({ sinceMs: 9, tab: 'screen', clock }, { 'x-lockstep': notesKey })).status).toBe(403);
    await live.lead({ sinceMs: 1, tab: 'screen', clock, notes: { answer: 2 } });
    expect((await live.news(notesKey)).notes).toEqual({ answer: 2 });
    expect((await live.news(SECRET)).presses).toEqual([{ number: 1, press: next }]);
  });
});

const createInterfaces = (address: string, mac = ''): NetworkInterfaceInfo[] => [
  { family: 'IPv4', internal: address.startsWith('127.'), address, netmask: '', mac, cidr: null },
];

test.each([
  ['a Mac with a VPN', { en0: '192.168.1.20', utun3: '10.8.0.2', bridge100: '192.168.64.1' }, '192.168.1.20'],
  ['Linux with Docker', { docker0: '172.17.0.1', wlp3s0: '10.0.0.7', tailscale0: '100.101.1.1' }, '10.0.0.7'],
  ['Windows with WSL', { 'vEthernet (WSL)': '172.24.16.1', 'Wi-Fi': '192.168.178.33' }, '192.168.178.33'],
  ['Windows with VirtualBox', { 'Ethernet 3': '192.168.56.1', 'Wi-Fi': '10.20.30.40' }, '10.20.30.40'],
  ['a phone’s hotspot', { en0: '172.20.10.2', awdl0: '169.254.3.4' }, '172.20.10.2'],
  ['no network at all', { lo: '127.0.0.1' }, undefined],
])('picks the right join address for %s', (_, interfaces, expected) => {
  const list = Object.fromEntries(
    Object.entries(interfaces).map(([name, address]) => [name, createInterfaces(address)]),
  );
  expect(rankAddresses(list)[0]).toBe(expected);
});

const REAL_MAC = '3c:52:82:4a:19:7e';

test.each([
  ['VMware Network Adapter VMnet1', '192.168.159.1', ''],
  ['VMware Network Adapter VMnet8', '192.168.91.1', ''],
  ['Ethernet 4', '192.168.91.1', '00:50:56:C0:00:08'],
  ['VirtualBox Host-Only Network #2', '192.168.99.1', ''],
  ['Ethernet 2', '192.168.99.1', '0a:00:27:00:00:0c'],
  ['以太网 2', '192.168.56.1', ''],
  ['vEthernet (WSL (Hyper-V firewall))', '192.168.80.1', ''],
  ['vEthernet (Default Switch)', '192.168.80.1', ''],
  ['vEthernet (Standardswitch)', '192.168.80.1', '00:15:5d:08:e6:0d'],
])('ranks the virtual adapter %s last, but keeps it', (name, address, mac) => {
  const reachable = {
    Ethernet: REAL_MAC,
    'Local Area Connection': REAL_MAC,
    'vEthernet (External)': REAL_MAC,
    'a VMware guest': '00:50:56:8a:00:01',
    'a VirtualBox guest': '08:00:27:11:22:33',
    'a Hyper-V guest': '00:15:5d:11:22:33',
  };
  for (const [label, realMac] of Object.entries(reachable)) {
    const realName = label.endsWith('guest') ? 'Ethernet0' : label;
    const adapters = { [name]: createInterfaces(address, mac), [realName]: createInterfaces('172.20.1.9', realMac) };
    expect(rankAddresses(adapters), label).toEqual(['172.20.1.9', address]);
  }
});

test.each([
  ['https://example.org/lockstep', 'https://example.org/lockstep/'],
  ['https://example.org/lockstep/index.html#/play?s=naive', 'https://example.org/lockstep/'],
  ['https://example.org', 'https://example.org/'],
  ['example.org', undefined],
  ['javascript:alert(1)', undefined],
])('the site URL of %s is %s', (address, site) => {
  expect(toSiteBaseUrl(address)).toBe(site);
});
