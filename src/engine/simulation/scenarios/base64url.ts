import { strFromU8, strToU8 } from 'fflate';

/** Bytes as base64url (RFC 4648 §5) without padding. */
export const encodeBase64url = (bytes: Uint8Array): string =>
  btoa(strFromU8(bytes, true)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Undefined unless the text is canonical (RFC 4648 §3.5), so that no two strings decode to the same bytes. */
export function decodeBase64url(text: string): Uint8Array | undefined {
  try {
    const bytes = strToU8(atob(text.replaceAll('-', '+').replaceAll('_', '/')), true);
    return encodeBase64url(bytes) === text ? bytes : undefined;
  } catch {
    return undefined;
  }
}
