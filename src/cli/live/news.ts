import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Listener, LiveSession, Role } from '../../live-protocol/liveSession.ts';

/** An answer goes on for about so long, then the page asks again: so a line that died in silence is found out. */
const ANSWER_MS = 60_000;
const BEAT_MS = 5_000;
/** Where something on the way holds answers back until they end, each has one line, and waits for it no longer than this. */
const ONE_LINE_MS = 25_000;

type Asked = {
  readonly role: Role;
  readonly id: string;
  readonly query: URLSearchParams;
  /** False as soon as the server has forgotten this gathering. Then the page asks for it again. */
  readonly isKnown: () => boolean;
};

/** One long answer, with a line for each piece of news. */
export function answerNews(
  gathering: LiveSession,
  request: IncomingMessage,
  response: ServerResponse,
  { role, id, query, isKnown }: Asked,
): void {
  const isOneLine = query.has('one');
  const listener: Listener = {
    role,
    lastVersion: gathering.parseCursor(query.get('heard') ?? ''),
    send(line) {
      // A locked phone reads nothing, and must not fill our memory.
      if (response.writableNeedDrain || response.writableEnded) return false;
      response.write(`${line}\n`);
      if (isOneLine) response.end();
      return true;
    },
  };
  response.writeHead(200, {
    'Content-Type': 'application/x-ndjson',
    'Cache-Control': 'no-store, no-transform',
    'X-Accel-Buffering': 'no',
  });
  // The page learns at once that answers arrive, also where there is no news.
  if (!isOneLine) response.write('\n');
  const leave = gathering.subscribe(listener, id, Date.now());
  if (leave === undefined) {
    response.end();
    return;
  }
  const beat = setInterval(() => {
    if (!isKnown()) response.end();
    else if (!isOneLine && !response.writableNeedDrain) response.write('\n');
  }, BEAT_MS);
  const end = setTimeout(() => response.end(), isOneLine ? ONE_LINE_MS : ANSWER_MS * (0.8 + Math.random() * 0.4));
  response.on('drain', () => gathering.notify(listener));
  request.on('error', () => {});
  response.on('close', () => {
    clearInterval(beat);
    clearTimeout(end);
    leave(Date.now());
  });
}
