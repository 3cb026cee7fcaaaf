import { createHash, createHmac } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import type { Role } from '../../live-protocol/liveSession.ts';

/** People type the name of a gathering, so no two of these look alike. */
const LETTERS = '0123456789abcdefghjkmnpqrstvwxyz';
const NAME_LENGTH = 12;

/** What names somebody without telling their key. */
export const printOf = (key: string): string =>
  [...createHash('sha256').update(key).digest().subarray(0, NAME_LENGTH)]
    .map((byte) => LETTERS[byte % LETTERS.length])
    .join('');

/** The key of the trainer's own phone: it steers the wall, but can't take its place. */
export const notesKeyOf = (secret: string): string =>
  createHmac('sha256', secret).update('notes').digest('base64url').slice(0, 32);

/** A gathering is named after the secret of its trainer, so a server that has forgotten everything still knows who leads. */
export const nameOf = (secret: string): string => printOf(notesKeyOf(secret));

/** Who has this key in the gathering of that name. The one of the trainer's phone comes from the secret, and the name from both. */
export function roleOf(key: string, name: string): Role {
  if (nameOf(key) === name) return 'wall';
  return printOf(key) === name ? 'notes' : 'phone';
}

/**
 * Whether a request means this server. A stranger's name server can point any name at this computer, and a page under that name could
 * then speak to us; an address in digits can't be bent so.
 */
export function isOurHost(host: string | undefined, publicHost: string | undefined): boolean {
  if (host === undefined) return false;
  const name = host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return isIP(name) !== 0 || name === 'localhost' || host === publicHost;
}

/** Whether a page of ours asks. Other sites can neither send our header nor hide their origin. */
export function keyOf(headers: IncomingHttpHeaders, publicHost: string | undefined): string | undefined {
  const { origin, host, 'x-lockstep': key } = headers;
  // Some proxies write their own name for this server into `host`.
  const isOurs = origin === undefined || (URL.canParse(origin) && [host, publicHost].includes(new URL(origin).host));
  return isOurs && typeof key === 'string' && /^[\w-]{16,64}$/.test(key) ? key : undefined;
}
