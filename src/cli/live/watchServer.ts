import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { createLocalServer, createLongPoll } from './localServer.ts';

export type WatchOptions = {
  readonly pageFolder: string;
  /** URL of the published site, or an empty string if there is none. */
  readonly site: string;
  /** Whether the page may put job names in its URL. */
  readonly keepJobNames: boolean;
};

export type WatchServer = {
  readonly server: Server;
  /** Sends a log to all open pages, and to any opened before the next log. */
  readonly publishLog: (log: { readonly name: string; readonly bytes: Uint8Array }) => void;
};

/** Serves the page, and the latest log to same-origin requests only. */
export function createWatchServer({ pageFolder, site, keepJobNames }: WatchOptions): WatchServer {
  const poll = createLongPoll();
  let latest: { readonly name: string; readonly bytes: Uint8Array } | undefined;

  async function sendLog(_: IncomingMessage, response: ServerResponse, query: URLSearchParams): Promise<void> {
    const findNewLog = () => (query.get('had') === String(poll.getVersion()) ? undefined : latest);
    if (query.has('had') && findNewLog() === undefined) await poll.wait(response);
    const log = findNewLog();
    response
      .writeHead(log === undefined ? 204 : 200, {
        'Content-Type': 'application/octet-stream',
        'X-Lockstep-Log': `${poll.getVersion()} ${encodeURIComponent(latest?.name ?? '')}`,
      })
      .end(log?.bytes);
  }

  const name = keepJobNames ? 'folder-with-names' : 'folder';
  return {
    server: createLocalServer({
      pageFolder,
      site,
      name,
      routes: [{ method: 'GET', path: '/watch/log', handle: sendLog }],
    }),
    publishLog(log) {
      latest = log;
      poll.notify();
    },
  };
}
