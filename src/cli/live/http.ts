import type { IncomingMessage, ServerResponse } from 'node:http';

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
