import { test as base, expect, vi } from 'vitest';
import { nameOf, notesKeyOf } from '../../src/cli/live/guards.ts';
import { main } from '../../src/cli/live/main.ts';
import { LIVE_LIMITS } from '../../src/live-protocol/limits.ts';
import type { SessionUpdate } from '../../src/live-protocol/messages.ts';
import { askAt, barePage, kill, PHONE, startLive } from '../support/liveServer.ts';

const SITE = 'https://workshop.example/';

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
const test = base.extend('host', async ({}, { onCleanup }) => {
  const { page, remove } = barePage();
  const options = { page, secret: undefined, addresses: [SITE], publicHost: 'workshop.example', site: SITE };
  let { server, port } = await startLive(options);
  onCleanup(async () => {
    await kill(server);
    remove();
  });
  const ask = askAt(port);
  return {
    ask,
    /** A trainer begins a workshop: where it is, and the secret. */
    async begin() {
      const { status, to = '' } = await ask('/lead');
      expect(status).toBe(303);
      const [, name = '', secret = ''] = /^\.\/(\w+)#lead=([\w-]+)$/.exec(to) ?? [];
      return { name, secret };
    },
    lead: (name: string, key: string, body: object = {}) =>
      ask(`/live/${name}/lead`, { method: 'POST', headers: { 'x-lockstep': key }, body: { sinceMs: 1, ...body } }),
    listen: (name: string, key = PHONE) => ask(`/live/${name}/news?heard=`, { headers: { 'x-lockstep': key } }),
    /** A phone that goes on listening. */
    stay: (name: string) => fetch(`http://127.0.0.1:${port}/live/${name}/news`, { headers: { 'x-lockstep': PHONE } }),
    async restart() {
      await kill(server);
      ({ server } = await startLive(options, port));
    },
  };
});

const clock = { viewMicros: 5, atMs: 1, speed: 0 };
const newsIn = ({ text }: { readonly text: string }): SessionUpdate => JSON.parse(text);

test('each trainer gets an address of their own, and phones find it there', async ({ host }) => {
  const [mine, yours] = [await host.begin(), await host.begin()];
  expect(mine.name).not.toBe(yours.name);
  expect(mine.name).toBe(nameOf(mine.secret));
  expect((await host.lead(mine.name, mine.secret, { clock })).status).toBe(204);
  expect(newsIn(await host.listen(mine.name, mine.secret)).ways).toEqual({
    addresses: [`${SITE}${mine.name}`],
    notesKey: notesKeyOf(mine.secret),
  });
  const page = `<!doctype html><html data-live="${mine.name}" data-site="${SITE}" lang="en"></html>`;
  expect((await host.ask(`/${mine.name}`)).text).toBe(page);
  // A phone's keyboard begins with a capital letter, and links to a run with a slash.
  expect((await host.ask(`/${mine.name.toUpperCase()}`)).text).toBe(page);
  expect(await host.ask(`/${mine.name}/`)).toMatchObject({ status: 303, to: `../${mine.name}` });
  expect(newsIn(await host.listen(mine.name)).clock).toEqual(clock);
});

test('whoever comes without the name of a workshop joins none', async ({ host }) => {
  expect((await host.ask('/')).text).toBe(`<!doctype html><html data-site="${SITE}" lang="en"></html>`);
  expect((await host.ask('/no-such-page')).status).toBe(404);
});

test('a trainer leads their own workshop only, and nobody without the secret begins one', async ({ host }) => {
  const [mine, yours] = [await host.begin(), await host.begin()];
  expect((await host.lead(mine.name, mine.name)).status).toBe(403);
  expect((await host.lead(mine.name, yours.secret)).status).toBe(503);
  expect((await host.listen(mine.name)).status).toBe(503);
  expect((await host.lead(mine.name, mine.secret)).status).toBe(204);
  for (const key of [yours.secret, notesKeyOf(mine.secret), `${mine.name}-and-more`])
    expect((await host.lead(mine.name, key, { clock })).status).toBe(403);
});

test('a server that has forgotten everything still knows who leads, and whose phone steers', async ({ host }) => {
  const { name, secret } = await host.begin();
  await host.lead(name, secret, { clock });
  await host.restart();
  expect(await host.listen(name)).toMatchObject({ status: 503, text: 'Its wall is not here now.' });
  expect((await host.lead(name, secret, { clock, notes: { answer: 2 } })).status).toBe(204);
  expect(newsIn(await host.listen(name)).clock).toEqual(clock);
  expect(newsIn(await host.listen(name, notesKeyOf(secret))).notes).toEqual({ answer: 2 });
});

test('a trainer hears that all places are taken', async ({ host }) => {
  const workshops = await Promise.all(Array.from({ length: LIVE_LIMITS.gatherings }, host.begin));
  const late = await host.begin();
  const phones = await Promise.all(
    workshops.map(async ({ name, secret }) => {
      await host.lead(name, secret, { clock });
      return host.stay(name);
    }),
  );
  expect(phones.map(({ status }) => status)).toEqual(workshops.map(() => 200));
  expect(await host.ask('/lead')).toMatchObject({ status: 503, text: expect.stringContaining('Try again later') });
  expect((await host.lead(late.name, late.secret)).status).toBe(503);
});

test.each([
  [['--many'], '--many needs --url'],
  [['--many', '--url', 'workshop.example'], '--url is "workshop.example"'],
])('live %j is refused: %s', async (words, sentence) => {
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect(await main(words, { page: '', call: 'live' })).toBe(2);
  expect(written.mock.lastCall?.[0]).toContain(sentence);
  written.mockRestore();
});
