import { createHash, createHmac, randomBytes } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import type { Role } from '#runs/live-protocol/liveSession.ts';

/** Crockford's Base32: people type session names, so look-alike characters are excluded. */
const NAME_ALPHABET = '0123456789abcdefghjkmnpqrstvwxyz';
const NAME_LENGTH = 12;

export const createSecret = (): string => randomBytes(16).toString('base64url');

/** A public id derived from a key, which does not reveal the key. */
export const getKeyFingerprint = (key: string): string =>
  [...createHash('sha256').update(key).digest().subarray(0, NAME_LENGTH)]
    .map((byte) => NAME_ALPHABET[byte % NAME_ALPHABET.length])
    .join('');

/** The key for the presenter's own phone, which can control the presenter view but not replace it. */
export const deriveNotesKey = (secret: string): string =>
  createHmac('sha256', secret).update('notes').digest('base64url').slice(0, 32);

/**
 * A session's name is derived from the presenter's secret, so the server can authenticate the presenter even after a
 * restart.
 */
export const deriveSessionName = (secret: string): string => getKeyFingerprint(deriveNotesKey(secret));

/** The role of a key in the named session, by its place in the hash chain: secret → notes key → session name. */
export function getRoleForKey(key: string, name: string): Role {
  if (deriveSessionName(key) === name) return 'projector';
  return getKeyFingerprint(key) === name ? 'notes' : 'phone';
}

/**
 * Checks the Host header against DNS rebinding: an attacker can point any domain at this computer, but an IP literal
 * can't be rebound.
 */
export function isAllowedHost(host: string | undefined, publicHost: string | undefined): boolean {
  if (host === undefined) return false;
  const name = host.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return isIP(name) !== 0 || name === 'localhost' || host === publicHost;
}

/**
 * Returns the client's key if the request is same-origin (CSRF protection). Other sites can neither send the custom
 * header nor hide their origin.
 */
export function getRequestKey(headers: IncomingHttpHeaders, publicHost: string | undefined): string | undefined {
  const { origin, host, 'x-lockstep': key } = headers;
  // Some proxies rewrite the Host header.
  const isSameOrigin =
    origin === undefined || (URL.canParse(origin) && [host, publicHost].includes(new URL(origin).host));
  return isSameOrigin && typeof key === 'string' && /^[\w-]{16,64}$/.test(key) ? key : undefined;
}
