import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';

const LOOPBACK_ADDRESSES = ['127.0.0.1', '::1'];
/** A listener on loopback accepts immediately, but a refusal may be slow, and a firewall may send none. */
const PROBE_TIMEOUT_MS = 500;

export function sendJson(response: ServerResponse, status: number, message: object): void {
  response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify(message));
}

export function sendError(response: ServerResponse, status: number, message: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8', Connection: 'close' }).end(message);
}

/** Reads the request body. Returns undefined if it exceeds `maxLength` characters. */
export async function readRequestBody(request: IncomingMessage, maxLength: number): Promise<string | undefined> {
  let text = '';
  request.setEncoding('utf8');
  for await (const chunk of request) {
    text += chunk;
    if (text.length > maxLength) return undefined;
  }
  return text;
}

const refuseTakenPort = (port: number) => refuse('--port', `Port ${port} is taken: choose another one with --port`);

/** Any error means no, including that this computer has no IPv6. */
const acceptsConnections = (port: number, host: string) =>
  new Promise<boolean>((resolve) => {
    const socket = connect({ port, host, timeout: PROBE_TIMEOUT_MS });
    const finish = (isAccepted: boolean) => {
      socket.destroy();
      resolve(isAccepted);
    };
    socket.on('connect', () => finish(true));
    socket.on('error', () => finish(false));
    socket.on('timeout', () => finish(false));
  });

/**
 * A successful `listen` doesn't prove that `localhost` leads to us: another server may have the port on IPv6, and
 * Windows and macOS let one listen on 0.0.0.0 and another on 127.0.0.1 (nodejs/node#14618).
 */
async function isTakenOnLoopback(port: number): Promise<boolean> {
  const answers = await Promise.all(LOOPBACK_ADDRESSES.map((host) => acceptsConnections(port, host)));
  return answers.includes(true);
}

/**
 * Starts listening and resolves with the port. The error handler stays, so later server errors don't crash the process.
 */
export async function listen(server: Server, port: number, host: string): Promise<Checked<number>> {
  if (port !== 0 && (await isTakenOnLoopback(port))) return refuseTakenPort(port);
  return new Promise((resolve) => {
    server.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      resolve(code === 'EADDRINUSE' ? refuseTakenPort(port) : refuse('--port', message));
    });
    server.listen(port, host, () => resolve(accept((server.address() as AddressInfo).port)));
  });
}
