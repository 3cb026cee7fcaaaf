import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Checked } from '../../simulation/scenarios/types.ts';
import { accept, refuse } from '../../simulation/scenarios/validation.ts';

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

export const refuseTakenPort = (port: number) =>
  refuse('--port', `Port ${port} is taken: choose another one with --port`);

/**
 * Starts listening and resolves with the port. The error handler stays, so later server errors don't crash the process.
 */
export function listen(server: Server, port: number, host: string): Promise<Checked<number>> {
  return new Promise((resolve) => {
    server.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      resolve(code === 'EADDRINUSE' ? refuseTakenPort(port) : refuse('--port', message));
    });
    server.listen(port, host, () => resolve(accept((server.address() as AddressInfo).port)));
  });
}
