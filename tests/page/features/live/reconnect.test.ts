import { expect, onTestFinished, test, vi } from 'vitest';
import { openLiveConnection } from '#page/features/live/connection.ts';

type Network = {
  state: 'up' | 'stalled' | 'refusing';
  isBuffering: boolean;
  latencyMs: number;
  deadIdleConnections: number;
};

const MAX_CONNECTIONS = 6;

const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms);

/** Connects to a server that has no updates. A connection that the network has stalled stays dead. */
function connect(initial: Partial<Network> = {}) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  vi.stubGlobal('document', new EventTarget());
  const network: Network = { state: 'up', isBuffering: false, latencyMs: 50, deadIdleConnections: 0, ...initial };
  const open = new Set<{ readonly url: string }>();
  const queued = new Set<() => void>();
  const log = { requests: 0, notices: 0, isConnected: true };

  const fetch = (url: string, { signal }: { signal: AbortSignal }) =>
    new Promise<Response>((resolve, reject) => {
      log.requests += 1;
      if (network.state === 'refusing') return reject(new TypeError('Failed to fetch'));
      const request = { url };
      let stream!: ReadableStreamDefaultController;
      const body = new ReadableStream({
        start(controller) {
          stream = controller;
        },
      });
      signal.addEventListener('abort', () => {
        queued.delete(send);
        release();
        stream.error(signal.reason);
        reject(signal.reason);
      });
      const after = (ms: number, deliver: () => void) =>
        setTimeout(() => network.state === 'up' && open.has(request) && deliver(), ms);
      function sendHeartbeat(): void {
        resolve(new Response(body.locked ? null : body));
        stream.enqueue(Uint8Array.of(10));
        after(5_000, sendHeartbeat);
      }
      function end(): void {
        release();
        resolve(new Response(''));
      }
      function release(): void {
        const [next] = queued;
        if (open.delete(request)) next?.();
      }
      function send(): void {
        queued.delete(send);
        open.add(request);
        if (network.state === 'stalled') return;
        if (network.deadIdleConnections > 0) network.deadIdleConnections -= 1;
        else if (url.includes('&one')) after(network.latencyMs + (url.includes('&now') ? 0 : 8_000), end);
        else if (!network.isBuffering) after(network.latencyMs, sendHeartbeat);
      }
      if (open.size < MAX_CONNECTIONS) send();
      else queued.add(send);
    });
  vi.stubGlobal('fetch', fetch);

  const connection = openLiveConnection(
    { name: 'workshop', key: 'key' },
    () => {},
    (isConnected) => {
      if (log.isConnected && !isConnected) log.notices += 1;
      log.isConnected = isConnected;
    },
  );
  const getTransports = () => [...open].map(({ url }) => (url.includes('&one') ? 'long poll' : 'stream'));
  return { network, log, connection, getTransports };
}

const OUTAGES = (['stalled', 'refusing'] as const).flatMap((state) =>
  [0, 1_000].flatMap((startMs) => [17_000, 18_300, 28_100, 121_700].map((lengthMs) => ({ state, startMs, lengthMs }))),
);

test.each(OUTAGES)(
  'is back within 3 s, and streams, after a network was $state from $startMs ms for $lengthMs ms',
  async ({ state, startMs, lengthMs }) => {
    const { network, log, getTransports } = connect();
    await wait(startMs);
    network.state = state;
    await wait(lengthMs);
    expect(log.isConnected).toBe(false);
    network.state = 'up';
    await wait(3_000);
    expect(log).toMatchObject({ isConnected: true, notices: 1 });
    expect(getTransports()).toEqual(['stream']);
    expect(log.requests).toBeLessThan(lengthMs / 1_000 + 20);
  },
);

test('shows no notice if a short stall has killed the stream and all idle connections', async () => {
  const { network, log, getTransports } = connect();
  await wait(1_000);
  network.state = 'stalled';
  await wait(5_000);
  Object.assign(network, { state: 'up', deadIdleConnections: MAX_CONNECTIONS - 1 });
  await wait(10_000);
  expect(log.notices).toBe(0);
  expect(getTransports()).toEqual(['stream']);
});

test('long-polls without a notice while a proxy buffers, and streams once it stops', async () => {
  const { network, log, getTransports } = connect({ isBuffering: true });
  await wait(4_000);
  for (let second = 0; second < 300; second++) {
    expect(getTransports()).toContain('long poll');
    await wait(1_000);
  }
  expect(log.notices).toBe(0);
  expect(log.requests).toBeLessThan(60);
  network.isBuffering = false;
  await wait(40_000);
  expect(getTransports()).toEqual(['stream']);
});

test('is back within 3 s of a stall behind a proxy that buffers', async () => {
  const { network, log } = connect({ isBuffering: true });
  await wait(10_000);
  network.state = 'stalled';
  await wait(20_000);
  expect(log.isConnected).toBe(false);
  network.state = 'up';
  await wait(3_000);
  expect(log.isConnected).toBe(true);
});

test('stays connected over a network that is slower than its short timeouts', async () => {
  const { log } = connect({ latencyMs: 3_500 });
  await wait(300_000);
  expect(log).toMatchObject({ isConnected: true, notices: 1 });
});

test('fails posts during a stall, so that they leave the connections free', async () => {
  const { connection } = connect({ state: 'stalled' });
  const results: number[] = [];
  const post = () => connection.post('act', {}).then(({ status }) => results.push(status));
  post();
  await wait(7_000);
  post();
  await wait(0);
  expect(results).toEqual([0, 0]);
});
