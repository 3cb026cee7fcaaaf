import { expect, onTestFinished, test, vi } from 'vitest';
import { openLiveConnection } from '#page/features/live/connection.ts';
import type { SessionUpdate } from '#runs/live-protocol/messages.ts';

/** Connects to a fake server whose first response arrives in these chunks. Resolves when the client makes its next request. */
async function receive(chunks: readonly Uint8Array[]) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  vi.stubGlobal('document', new EventTarget());
  const body = new ReadableStream({
    start(controller) {
      for (const chunk of chunks) controller.enqueue(chunk);
      controller.close();
    },
  });
  const messages: SessionUpdate[] = [];
  const fetch = vi.fn().mockResolvedValueOnce(new Response(body));
  // The second request stays pending, which stops the client's loop.
  fetch.mockReturnValue(new Promise(() => {}));
  vi.stubGlobal('fetch', fetch);
  openLiveConnection(
    { name: 'workshop', key: 'key' },
    (message) => messages.push(message),
    () => {},
  );
  await vi.waitUntil(() => fetch.mock.calls.length === 2, { timeout: 120_000 });
  return { messages, nextUrl: fetch.mock.lastCall?.[0] };
}

const MESSAGES: readonly SessionUpdate[] = [{ heard: '1', people: ['Zoë'] }, { heard: '2' }];
// The empty line between them is the server's heartbeat.
const BYTES = new TextEncoder().encode(`${MESSAGES.map((message) => JSON.stringify(message)).join('\n\n')}\n`);

test.each([
  ['in one chunk', [BYTES]],
  ['split over two chunks', [BYTES.slice(0, 5), BYTES.slice(5)]],
  ['byte by byte, even inside a character', [...BYTES].map((byte) => Uint8Array.of(byte))],
])('delivers messages that arrive %s', async (_, chunks) => {
  expect(await receive(chunks)).toEqual({ messages: MESSAGES, nextUrl: './live/workshop/news?heard=2' });
});

test('asks again for a message that the end of the response cut off', async () => {
  expect(await receive([BYTES.slice(0, -3)])).toEqual({
    messages: [MESSAGES[0]],
    nextUrl: './live/workshop/news?heard=1',
  });
});
