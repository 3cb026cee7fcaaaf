import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces } from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { listen } from '#cli/live/http.ts';
import { createLiveServer } from '#cli/live/server.ts';
import { createStubPage } from '../support/liveServer.ts';

const hasIpv6 = Object.values(networkInterfaces()).some((all) => all?.some(({ address }) => address === '::1'));

function createTestServer() {
  const server = createServer();
  onTestFinished(() => void server.close());
  return server;
}

test.each([
  ['127.0.0.1', '0.0.0.0'],
  ['0.0.0.0', '127.0.0.1'],
  ...(hasIpv6 ? ['0.0.0.0', '127.0.0.1'].map((host) => ['::1', host]) : []),
])('refuses a port that answers on %s without trying %s, which some systems would allow', async (otherHost, host) => {
  const other = createTestServer().listen(0, otherHost);
  await once(other, 'listening');
  const { port } = other.address() as AddressInfo;
  const server = createTestServer();
  const bind = vi.spyOn(server, 'listen');
  expect(await listen(server, port, host)).toMatchObject({ ok: false, problem: { where: '--port' } });
  expect(bind).not.toHaveBeenCalled();

  await once(other.close(), 'close');
  expect(await listen(server, port, '127.0.0.1')).toMatchObject({ ok: true, value: port });
});

test('the live server keeps a connection open for longer than Caddy’s two minutes', () => {
  const { pageFolder, remove } = createStubPage();
  onTestFinished(remove);
  const server = createLiveServer({ pageFolder, addresses: [] }).close();
  expect(server.keepAliveTimeout).toBeGreaterThan(120_000);
  expect(server.headersTimeout).toBeGreaterThan(server.keepAliveTimeout);
  expect(server.requestTimeout).toBeGreaterThanOrEqual(server.headersTimeout);
});
