import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { packageFile } from '#common/package/packageFile.prepared.ts';
import { BUILD_HEADER, UNKNOWN_SESSION_HEADER } from '#runs/live-protocol/headers.ts';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import type { LiveSession, Role } from '#runs/live-protocol/liveSession.ts';
import { LiveSessionRegistry } from '#runs/live-protocol/liveSessionRegistry.ts';
import {
  parseParticipantUpdate,
  parsePresenterUpdate,
  parseRemoteAction,
  parseSubmissions,
} from '#runs/live-protocol/messages.ts';
import {
  createSecret,
  deriveNotesKey,
  deriveSessionName,
  getKeyFingerprint,
  getRequestKey,
  getRoleForKey,
  isAllowedHost,
} from './guards.ts';
import { readRequestBody, sendError, sendJson } from './http.ts';
import {
  createMultiSessionFileHandler,
  createSingleSessionFileHandler,
  readBuildId,
  SERVER_FULL_MESSAGE,
} from './staticFiles.ts';
import { streamUpdates } from './updateStream.ts';

const TICK_INTERVAL_MS = 200;
/**
 * Longer than the two minutes for which Caddy reuses an idle connection. If we closed it first, a POST could get a 502:
 * https://caddyserver.com/docs/caddyfile/directives/reverse_proxy#keepalive
 */
const KEEP_ALIVE_TIMEOUT_MS = 130_000;
const SESSION_FULL_MESSAGE = 'This workshop is full.';

export type LiveServerOptions = {
  readonly pageFolder: string;
  /** The presenter's secret for a single-session server. Without it, each presenter creates their own session. */
  readonly secret?: string | undefined;
  /** Called when the presenter of a single-session server starts a new session. */
  readonly onNewSecret?: (secret: string) => void;
  /** Join URLs, the most likely first. On a multi-session server, the session's name is appended. */
  readonly addresses: readonly string[];
  /** The host and port under which a tunnel or proxy exposes this server. */
  readonly publicHost?: string | undefined;
  /** URL of the published site, so that shared links outlive this server. */
  readonly site?: string | undefined;
  /** The tarball of the package that this server runs from. Without it, the server offers no download. */
  readonly getPackage?: (() => Promise<Buffer>) | undefined;
};

/** Serves the page and relays messages between the presenter and the participants. */
export function createLiveServer(options: LiveServerOptions): Server {
  const { pageFolder, addresses, publicHost, site = '', onNewSecret, getPackage } = options;
  let { secret } = options;
  let singleSessionName = secret === undefined ? undefined : deriveSessionName(secret);
  const sessions = new LiveSessionRegistry();
  const hasPackage = getPackage !== undefined;
  const handleFile =
    singleSessionName === undefined
      ? createMultiSessionFileHandler(pageFolder, site, () => sessions.hasCapacity(), hasPackage)
      : createSingleSessionFileHandler(pageFolder, site, () => singleSessionName, hasPackage);
  const buildId = readBuildId(pageFolder);
  let joinUrls = addresses;
  let hasFirstParticipant = false;

  /** Only the presenter can create a session, except on a single-session server, where any request does. */
  function findOrCreateSession(name: string, role: Role, key: string): LiveSession | undefined {
    const existing = sessions.find(name);
    if (existing !== undefined || (role !== 'projector' && name !== singleSessionName)) return existing;
    const created = sessions.create(name, randomBytes(4).toString('hex'), Date.now());
    const sessionUrls = singleSessionName === undefined ? joinUrls.map((joinUrl) => joinUrl + name) : joinUrls;
    created?.setJoinAddresses({ addresses: sessionUrls, notesKey: deriveNotesKey(secret ?? key) });
    return created;
  }

  const tickTimer = setInterval(() => sessions.tick(Date.now()), TICK_INTERVAL_MS).unref();

  async function handleRequest(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { headers, method, url = '/' } = request;
    if (!isAllowedHost(headers.host, publicHost))
      return sendError(response, 421, 'This server is not known by that name. Start it with --url.');
    const { pathname, searchParams } = new URL(url.replace(/^\/+/, '/'), 'http://here');
    if (hasPackage && pathname === `/${packageFile}`) {
      const archive = await getPackage();
      response.setHeader('Content-Type', 'application/gzip').setHeader('Cache-Control', 'no-cache').end(archive);
      return;
    }
    const [, name, verb] = /^\/live\/(\w+)\/(news|say|act|steer|lead|restore|fresh)$/.exec(pathname) ?? [];
    if (name === undefined) return handleFile(pathname, request, response);

    if (buildId !== undefined) response.setHeader(BUILD_HEADER, buildId);
    const key = getRequestKey(headers, publicHost);
    if (key === undefined) return sendError(response, 403, 'Only this workshop’s page can send requests here.');
    if (singleSessionName !== undefined && name !== singleSessionName)
      return sendError(response, 410, 'This workshop is over, and a new one has started at this address.');
    const expected = verb === 'news' ? 'GET' : 'POST';
    if (method !== expected) return sendError(response, 405, `Expected ${expected}.`);
    const role = getRoleForKey(key, name);
    const session = findOrCreateSession(name, role, key);
    if (session === undefined && role === 'projector') return sendError(response, 503, SERVER_FULL_MESSAGE);
    if (session === undefined)
      return sendError(response.setHeader(UNKNOWN_SESSION_HEADER, '1'), 503, 'The workshop’s screen is not connected.');
    if (role === 'phone' && !session.hasPlaceFor(getKeyFingerprint(key)))
      return sendError(response, 507, SESSION_FULL_MESSAGE);
    if (verb === 'news') {
      if (role !== 'projector' && !hasFirstParticipant) promoteWorkingUrl(session, headers.host!);
      const isSessionActive = () => sessions.find(name) === session;
      return streamUpdates(session, request, response, {
        role,
        id: getKeyFingerprint(key),
        query: searchParams,
        isSessionActive,
      });
    }
    if (['lead', 'restore', 'fresh'].includes(verb!) && role !== 'projector')
      return sendError(response, 403, 'Only the trainer can lead.');
    if (verb === 'fresh') return startFreshSession(response);
    if (verb === 'steer' && role !== 'notes') return sendError(response, 403, 'Only the trainer’s phone can do that.');
    const text = await readRequestBody(
      request,
      role === 'projector' ? LIVE_LIMITS.maxPresenterMessageLength : LIVE_LIMITS.maxParticipantMessageLength,
    );
    if (text === undefined) return sendError(response, 413, 'That’s too long to send.');
    if (verb === 'lead') return handlePresenterUpdate(session, response, text);
    if (verb === 'restore') return handleRestore(session, response, text);
    if (verb === 'say') return handleParticipantUpdate(session, response, getKeyFingerprint(key), text);
    handleRemoteAction(session, response, role, getKeyFingerprint(key), text);
  }

  const sendBadRequest = (response: ServerResponse) =>
    sendError(response, 400, 'The server didn’t understand that request.');

  function handlePresenterUpdate(session: LiveSession, response: ServerResponse, text: string): void {
    const update = parsePresenterUpdate(text);
    if (update === undefined) return sendBadRequest(response);
    if (!session.updateFromPresenter(update))
      return sendError(response, 409, 'Another window is leading the workshop.');
    response.writeHead(204).end();
  }

  function handleRestore(session: LiveSession, response: ServerResponse, text: string): void {
    const submissions = parseSubmissions(text);
    if (submissions === undefined) return sendBadRequest(response);
    session.restore(submissions, Date.now());
    response.writeHead(204).end();
  }

  /** Answers with the URL of a new session's presenter. On a single-session server, it replaces the current one. */
  function startFreshSession(response: ServerResponse): void {
    const next = createSecret();
    const path = singleSessionName === undefined ? deriveSessionName(next) : '';
    if (singleSessionName !== undefined) {
      sessions.delete(singleSessionName);
      secret = next;
      singleSessionName = deriveSessionName(next);
      onNewSecret?.(next);
    }
    response.writeHead(201, { Location: `./${path}#lead=${next}` }).end();
  }

  function handleParticipantUpdate(session: LiveSession, response: ServerResponse, id: string, text: string): void {
    const update = parseParticipantUpdate(text);
    if (update === undefined) return sendBadRequest(response);
    const result = session.updateParticipant(id, update, Date.now());
    if (result === undefined)
      return sendError(response, 429, 'You’re sending too much, too quickly. Try again in a moment.');
    sendJson(response, 200, result);
  }

  function handleRemoteAction(
    session: LiveSession,
    response: ServerResponse,
    role: Role,
    id: string,
    text: string,
  ): void {
    const action = parseRemoteAction(text);
    if (action === undefined) return sendBadRequest(response);
    if (role === 'notes') {
      session.remoteControl(action, Date.now());
      response.writeHead(204).end();
      return;
    }
    if (action.do === 'vote') {
      const voted = session.vote(id, action, Date.now());
      return voted ? sendJson(response, 200, voted) : sendError(response, 403, 'It’s another server’s turn to vote.');
    }
    const result = session.act(id, action, Date.now());
    if (result === undefined) return sendError(response, 403, 'Participants can’t change the screen’s run right now.');
    const { isTaken, ...body } = result;
    sendJson(response, isTaken ? 200 : 429, body);
  }

  /** Moves the URL that the first participant used to the front, since it is known to work. */
  function promoteWorkingUrl(session: LiveSession, host: string): void {
    if (secret === undefined || host.startsWith('localhost') || host === publicHost) return;
    hasFirstParticipant = true;
    const workingUrl = `http://${host}`;
    if (!addresses.includes(workingUrl)) return;
    joinUrls = [workingUrl, ...addresses.filter((url) => url !== workingUrl)];
    session.setJoinAddresses({ addresses: joinUrls, notesKey: deriveNotesKey(secret) });
  }

  const server = createServer((request, response) => {
    // A malformed request must never crash the server.
    handleRequest(request, response).catch(() => {
      if (response.headersSent) response.destroy();
      else sendError(response, 500, 'Something went wrong on the server.');
    });
  });
  server.keepAliveTimeout = KEEP_ALIVE_TIMEOUT_MS;
  // This one closes a connection that a proxy has opened but not used yet.
  server.headersTimeout = KEEP_ALIVE_TIMEOUT_MS + 5_000;
  server.on('close', () => clearInterval(tickTimer));
  return server;
}
