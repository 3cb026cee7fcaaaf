import { test as base, expect, vi } from 'vitest';
import { deriveNotesKey, deriveSessionName } from '#cli/live/guards.ts';
import { main } from '#cli/live/main.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import type { SessionUpdate } from '#runs/live-protocol/messages.ts';
import {
  createHttpClient,
  createStubPage,
  killLiveServer,
  PARTICIPANT_KEY,
  startTestLiveServer,
} from '../support/liveServer.ts';

const SITE = 'https://workshop.example/';

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
const test = base.extend('host', async ({}, { onCleanup }) => {
  const { pageFolder, remove } = createStubPage();
  const options = { pageFolder, secret: undefined, addresses: [SITE], publicHost: 'workshop.example', site: SITE };
  let { server, port } = await startTestLiveServer(options);
  onCleanup(async () => {
    await killLiveServer(server);
    remove();
  });
  const ask = createHttpClient(port);
  return {
    ask,
    /** Creates a session, and returns its name and secret. */
    async begin() {
      const { status, location = '' } = await ask('/lead');
      expect(status).toBe(303);
      const [, name = '', secret = ''] = /^\.\/(\w+)#lead=([\w-]+)$/.exec(location) ?? [];
      return { name, secret };
    },
    lead: (name: string, key: string, body: object = {}) =>
      ask(`/live/${name}/lead`, {
        method: 'POST',
        headers: { 'x-lockstep': key },
        body: { sinceMs: 1, tab: 'screen', ...body },
      }),
    listen: (name: string, key = PARTICIPANT_KEY) =>
      ask(`/live/${name}/news?heard=`, { headers: { 'x-lockstep': key } }),
    /** A participant that keeps its update stream open. */
    stay: (name: string) =>
      fetch(`http://127.0.0.1:${port}/live/${name}/news`, { headers: { 'x-lockstep': PARTICIPANT_KEY } }),
    async restart() {
      await killLiveServer(server);
      ({ server } = await startTestLiveServer(options, port));
    },
  };
});

const clock = { viewMicros: 5, atMs: 1, speed: 0, speedSetting: 0 };
const parseUpdate = ({ text }: { readonly text: string }): SessionUpdate => JSON.parse(text);

test('each presenter gets a session URL that participants can join', async ({ host }) => {
  const [mine, yours] = [await host.begin(), await host.begin()];
  expect(mine.name).not.toBe(yours.name);
  expect(mine.name).toBe(deriveSessionName(mine.secret));
  expect((await host.lead(mine.name, mine.secret, { clock })).status).toBe(204);
  expect(parseUpdate(await host.listen(mine.name, mine.secret)).ways).toEqual({
    addresses: [`${SITE}${mine.name}`],
    notesKey: deriveNotesKey(mine.secret),
  });
  const page = `<!doctype html><html data-live="${mine.name}" data-site="${SITE}" lang="en"></html>`;
  expect((await host.ask(`/${mine.name}`)).text).toBe(page);
  // Phone keyboards capitalise the first letter, and links to a run add a trailing slash.
  expect((await host.ask(`/${mine.name.toUpperCase()}`)).text).toBe(page);
  expect(await host.ask(`/${mine.name}/`)).toMatchObject({ status: 303, location: `../${mine.name}` });
  expect(parseUpdate(await host.listen(mine.name)).clock).toEqual(clock);
});

test('a URL without a session name joins no session', async ({ host }) => {
  expect((await host.ask('/')).text).toBe(`<!doctype html><html data-site="${SITE}" lang="en"></html>`);
  expect((await host.ask('/no-such-page')).status).toBe(404);
});

test('a presenter controls only their own session, which cannot start without its secret', async ({ host }) => {
  const [mine, yours] = [await host.begin(), await host.begin()];
  expect((await host.lead(mine.name, mine.name)).status).toBe(403);
  expect((await host.lead(mine.name, yours.secret)).status).toBe(503);
  expect((await host.listen(mine.name)).status).toBe(503);
  expect((await host.lead(mine.name, mine.secret)).status).toBe(204);
  for (const key of [yours.secret, deriveNotesKey(mine.secret), `${mine.name}-and-more`])
    expect((await host.lead(mine.name, key, { clock })).status).toBe(403);
});

test('the secret and the notes key still work after a server restart', async ({ host }) => {
  const { name, secret } = await host.begin();
  await host.lead(name, secret, { clock });
  await host.restart();
  expect(await host.listen(name)).toMatchObject({ status: 503, text: 'The workshop’s screen is not connected.' });
  expect((await host.lead(name, secret, { clock, notes: { answer: 2 } })).status).toBe(204);
  expect(parseUpdate(await host.listen(name)).clock).toEqual(clock);
  expect(parseUpdate(await host.listen(name, deriveNotesKey(secret))).notes).toEqual({ answer: 2 });
});

test('rejects new sessions when the server is full', async ({ host }) => {
  const sessions = await Promise.all(Array.from({ length: LIVE_LIMITS.maxSessions }, host.begin));
  const late = await host.begin();
  const participants = await Promise.all(
    sessions.map(async ({ name, secret }) => {
      await host.lead(name, secret, { clock });
      return host.stay(name);
    }),
  );
  expect(participants.map(({ status }) => status)).toEqual(sessions.map(() => 200));
  expect(await host.ask('/lead')).toMatchObject({ status: 503, text: expect.stringContaining('Try again later') });
  expect((await host.lead(late.name, late.secret)).status).toBe(503);
});

test.each([
  [['--many'], '--many needs --url'],
  [['--many', '--url', 'workshop.example'], '--url is "workshop.example"'],
])('live %j is rejected: %s', async (args, message) => {
  const written = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect(await main(args, { pageFolder: '', commandPrefix: 'live' })).toBe(2);
  expect(written.mock.lastCall?.[0]).toContain(message);
  written.mockRestore();
});

test('a mistyped name is corrected if it has look-alike letters, and explained if it is too short', async ({
  host,
}) => {
  expect(await host.ask('/abcdOIl23456')).toMatchObject({ status: 303, location: './abcd01123456' });
  expect(await host.ask('/abcd0112345')).toMatchObject({ status: 404, text: expect.stringContaining('on the screen') });
});

test.for(['failures', 'failures/streams/hot-partition'])(
  '/%s gets its trailing slash, also behind a proxy’s sub-path',
  async (path, { host }) => {
    const { status, location = '' } = await host.ask(`/${path}?from=chat`);
    expect(status).toBe(302);
    expect(new URL(location, `${SITE}sub/${path}`).href).toBe(`${SITE}sub/${path}/`);
    expect((await host.ask(`/${path}/`)).location).toBeUndefined();
  },
);
