import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Listener, LiveSession, Role } from '#runs/live-protocol/liveSession.ts';

/** A stream is closed after about this long and the client reconnects, which detects connections that died silently. */
const STREAM_DURATION_MS = 60_000;
const HEARTBEAT_INTERVAL_MS = 5_000;
/**
 * Timeout for long polling, the fallback for proxies that buffer responses: each response carries one line. The empty
 * response serves as the heartbeat.
 */
const LONG_POLL_TIMEOUT_MS = 8_000;

type StreamOptions = {
  readonly role: Role;
  readonly id: string;
  readonly query: URLSearchParams;
  /** Returns false once the server has dropped the session. The stream then ends, so that the client reconnects. */
  readonly isSessionActive: () => boolean;
};

/**
 * Streams a live session's updates as NDJSON. With `one` in the query, the response ends after the first update. With
 * `now`, it doesn't wait for one.
 */
export function streamUpdates(
  session: LiveSession,
  request: IncomingMessage,
  response: ServerResponse,
  { role, id, query, isSessionActive }: StreamOptions,
): void {
  const isLongPoll = query.has('one');
  const listener: Listener = {
    role,
    tab: query.get('tab') ?? undefined,
    lastVersion: session.parseCursor(query.get('heard') ?? ''),
    send(line) {
      // Respect backpressure: a locked phone reads nothing and must not fill the server's memory.
      if (response.writableNeedDrain || response.writableEnded) return false;
      response.write(`${line}\n`);
      if (isLongPoll) response.end();
      return true;
    },
  };
  response.writeHead(200, {
    'Content-Type': 'application/x-ndjson',
    'Cache-Control': 'no-store, no-transform',
    'X-Accel-Buffering': 'no',
  });
  // An initial newline shows the client that streaming works, even if there are no updates.
  if (!isLongPoll) response.write('\n');
  const unsubscribe = session.subscribe(listener, id, Date.now());
  if (unsubscribe === undefined) {
    response.end();
    return;
  }
  const heartbeat = setInterval(() => {
    if (!isSessionActive()) response.end();
    else if (!isLongPoll && !response.writableNeedDrain) response.write('\n');
  }, HEARTBEAT_INTERVAL_MS);
  const timeout = setTimeout(
    () => response.end(),
    isLongPoll ? LONG_POLL_TIMEOUT_MS : STREAM_DURATION_MS * (0.8 + Math.random() * 0.4),
  );
  response.on('drain', () => session.notify(listener));
  request.on('error', () => {});
  response.on('close', () => {
    clearInterval(heartbeat);
    clearTimeout(timeout);
    unsubscribe(Date.now());
  });
  if (query.has('now')) response.end();
}
