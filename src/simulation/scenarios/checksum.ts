/** The length of a 32-bit hash in base 36. */
const HASH_LENGTH = 7;

/**
 * The checksum before a link's blob: a 32-bit FNV-1a hash of the text (seven characters), then the blob's length, both
 * in base 36. Each FNV-1a step is a bijection, so a single changed character is always detected. The length
 * distinguishes a truncated link from a corrupted one.
 * Source: Fowler, Noll, Vo; http://www.isthe.com/chongo/tech/comp/fnv/
 */
export function computeChecksum(text: string, blobLength: number): string {
  return fnv1a(text) + blobLength.toString(36);
}

function fnv1a(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    hash = Math.imul(hash ^ (code & 0xff), 0x01000193);
    hash = Math.imul(hash ^ (code >> 8), 0x01000193);
  }
  return (hash >>> 0).toString(36).padStart(HASH_LENGTH, '0');
}

/** The blob length stored in a checksum, or undefined if the checksum is malformed. */
export function parseBlobLength(checksum: string): number | undefined {
  return /^[0-9a-z]{7}[1-9a-z][0-9a-z]{0,3}$/.test(checksum)
    ? Number.parseInt(checksum.slice(HASH_LENGTH), 36)
    : undefined;
}
