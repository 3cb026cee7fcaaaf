import { randomBytes } from 'node:crypto';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { LIVE_LIMITS } from '../../live-protocol/limits.ts';
import type { LiveSession, Role } from '../../live-protocol/liveSession.ts';
import { LiveSessionRegistry } from '../../live-protocol/liveSessionRegistry.ts';
import { parseParticipantUpdate, parsePresenterUpdate, parseRemoteAction } from '../../live-protocol/messages.ts';
import { FULL, filesForMany, filesForOne } from './files.ts';
import { isOurHost, keyOf, nameOf, notesKeyOf, printOf, roleOf } from './guards.ts';
import { answerNews } from './news.ts';
import { answerWith, refuse, textOf } from './replies.ts';

const COUNT_MS = 200;

export type LiveOptions = {
  /** Folder of the built page. */
  readonly page: string;
  /** Whoever has it leads the only gathering here. Without it, every trainer begins one of their own. */
  readonly secret?: string | undefined;
  /** Where phones can come in, the likeliest address first. For many gatherings, the name of each follows. */
  readonly addresses: readonly string[];
  /** The name under which a tunnel or a host shows this server, with its port. */
  readonly publicHost?: string | undefined;
  /** Where the page is published, so that links work tomorrow. */
  readonly site?: string | undefined;
};

/** Serves the page to everyone in the room, and carries what they say to one another. */
export function createLiveServer({ page, secret, addresses, publicHost, site = '' }: LiveOptions): Server {
  const only = secret === undefined ? undefined : nameOf(secret);
  const gatherings = new LiveSessionRegistry();
  const answerFile =
    only === undefined ? filesForMany(page, site, () => gatherings.hasCapacity()) : filesForOne(page, site, only);
  let ways = addresses;
  let hasCome = false;

  /** Only its wall begins a gathering. The only one of a laptop is there before. */
  function gatheringOf(name: string, role: Role, key: string): LiveSession | undefined {
    const known = gatherings.find(name);
    if (known !== undefined || (role !== 'wall' && name !== only)) return known;
    const begun = gatherings.create(name, randomBytes(4).toString('hex'), Date.now());
    const own = only === undefined ? ways.map((way) => way + name) : ways;
    begun?.setJoinAddresses({ addresses: own, notesKey: notesKeyOf(secret ?? key) });
    return begun;
  }

  const counting = setInterval(() => gatherings.tick(Date.now()), COUNT_MS).unref();

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { headers, method, url = '/' } = request;
    if (!isOurHost(headers.host, publicHost))
      return refuse(response, 421, 'This server is not known by that name. Start it with --url.');
    const { pathname, searchParams } = new URL(url.replace(/^\/+/, '/'), 'http://here');
    const [, name, verb] = /^\/live\/(\w+)\/(news|say|act|steer|lead)$/.exec(pathname) ?? [];
    if (name === undefined) return answerFile(pathname, request, response);

    const key = keyOf(headers, publicHost);
    if (key === undefined) return refuse(response, 403, 'Only the page of this workshop may ask.');
    if (only !== undefined && name !== only)
      return refuse(response, 410, 'This workshop is over, and another one is here.');
    const expected = verb === 'news' ? 'GET' : 'POST';
    if (method !== expected) return refuse(response, 405, `Expected ${expected}.`);
    const role = roleOf(key, name);
    const gathering = gatheringOf(name, role, key);
    if (gathering === undefined) return refuse(response, 503, role === 'wall' ? FULL : 'Its wall is not here now.');
    if (verb === 'news') {
      if (role !== 'wall' && !hasCome) welcomeFirst(gathering, headers.host!);
      const isKnown = () => gatherings.find(name) === gathering;
      return answerNews(gathering, request, response, { role, id: printOf(key), query: searchParams, isKnown });
    }
    if (verb === 'lead' && role !== 'wall') return refuse(response, 403, 'Only the trainer can lead.');
    if (verb === 'steer' && role !== 'notes') return refuse(response, 403, 'Only the trainer’s phone can do that.');
    const text = await textOf(request, role === 'wall' ? LIVE_LIMITS.lead : LIVE_LIMITS.say);
    if (text === undefined) return refuse(response, 413, 'That is too long.');
    if (verb === 'lead') return hearLead(gathering, response, text);
    if (verb === 'say') return hearSaid(gathering, response, printOf(key), text);
    hearPress(gathering, response, role, printOf(key), text);
  }

  const refuseMessage = (response: ServerResponse) => refuse(response, 400, 'That is no message of the page.');

  function hearLead(gathering: LiveSession, response: ServerResponse, text: string): void {
    const led = parsePresenterUpdate(text);
    if (led === undefined) return refuseMessage(response);
    if (!gathering.updateFromPresenter(led)) return refuse(response, 409, 'Another window leads.');
    response.writeHead(204).end();
  }

  function hearSaid(gathering: LiveSession, response: ServerResponse, id: string, text: string): void {
    const said = parseParticipantUpdate(text);
    if (said === undefined) return refuseMessage(response);
    const answered = gathering.updateParticipant(id, said, Date.now());
    if (answered === undefined) return refuse(response, 429, 'That was too much at once.');
    answerWith(response, 200, answered);
  }

  function hearPress(gathering: LiveSession, response: ServerResponse, role: Role, id: string, text: string): void {
    const press = parseRemoteAction(text);
    if (press === undefined) return refuseMessage(response);
    if (role === 'notes') {
      gathering.remoteControl(press, Date.now());
      response.writeHead(204).end();
      return;
    }
    if (press.do === 'vote') {
      const voted = gathering.vote(id, press, Date.now());
      return voted ? answerWith(response, 200, voted) : refuse(response, 403, 'Another server is asked now.');
    }
    const answered = gathering.act(id, press, Date.now());
    if (answered === undefined) return refuse(response, 403, 'Nobody may act on the wall’s run now.');
    const { isTaken, ...words } = answered;
    answerWith(response, isTaken ? 200 : 429, words);
  }

  /** The address by which the first phone comes in is right. */
  function welcomeFirst(gathering: LiveSession, host: string): void {
    if (secret === undefined || host.startsWith('localhost') || host === publicHost) return;
    hasCome = true;
    const right = `http://${host}`;
    if (!addresses.includes(right)) return;
    ways = [right, ...addresses.filter((one) => one !== right)];
    gathering.setJoinAddresses({ addresses: ways, notesKey: notesKeyOf(secret) });
  }

  const server = createServer((request, response) => {
    // No request, however odd, may end a workshop.
    answer(request, response).catch(() => {
      if (response.headersSent) response.destroy();
      else refuse(response, 500, 'Something went wrong here.');
    });
  });
  server.keepAliveTimeout = 30_000;
  server.on('close', () => clearInterval(counting));
  return server;
}
