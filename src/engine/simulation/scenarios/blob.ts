import { deflateSync, Inflate, strFromU8, strToU8 } from 'fflate';
import { decodeBase64url, encodeBase64url } from './base64url.ts';
import { isJsonObject, type JsonObject } from './json.ts';
import { BLOB_FORMATS, getBlobFormat } from './migrations/blobFormat.ts';
import { parseJson } from './parseJson.ts';
import type { Checked } from './types.ts';
import { accept, describeValue, refuse } from './validation.ts';

/** The length of a 32-bit hash in base 36. */
const HASH_LENGTH = 7;

/** Limit on the inflated size, against decompression bombs: 50 MB of zeros fit in a short link. */
export const MAX_BLOB_BYTES = 65_536;

/** Deflate expands by at most about 1,032 times, so one slice can overshoot the limit only by a bounded amount. */
const SLICE_BYTES = 64;

const RETRY_HINT = 'Copy the link again, or ask for the file';

/** Returns `<format>.<checksum>.<blob>`. `covered` holds the other link values that the checksum covers: `e|s|r`. */
export function encodeBlob(content: JsonObject, covered: string): string {
  let json = JSON.stringify(content);
  let blob = compress(json);
  // Apps strip a trailing dash from links, so pad the JSON until the blob ends in a letter or digit.
  while (/[-_]$/.test(blob)) {
    json += ' ';
    blob = compress(json);
  }
  return `${getBlobFormat(content)}.${computeChecksum(`${covered}|${blob}`, blob.length)}.${blob}`;
}

function compress(json: string): string {
  return encodeBase64url(deflateSync(strToU8(json), { level: 9 }));
}

/** The inverse of `encodeBlob`. The error says how the link was damaged, and calls the blob `name`. */
export function decodeBlob(d: string, covered: string, name = 'd'): Checked<JsonObject> {
  const [version = '', checksum, sent, ...more] = d.split('.');
  const newest = BLOB_FORMATS.at(-1)!;
  if (/^[0-9]{1,6}$/.test(version) && Number(version) > Number(newest)) {
    return refuse(
      'd',
      `the link is of format ${version}, which a newer version of Lockstep wrote: this version reads format ${newest}`,
    );
  }
  if (!(BLOB_FORMATS as readonly string[]).includes(version)) return refuseCorrupted();
  if (checksum === undefined || sent === undefined || sent === '') return refuseTruncated('its end is missing');
  const length = parseBlobLength(checksum);
  if (length === undefined || more.length > 0) return refuseCorrupted();
  // Trailing dashes or underscores come from the text around the link.
  const blob = /^[-_]+$/.test(sent.slice(length)) ? sent.slice(0, length) : sent;
  if (blob.length < length)
    return refuseTruncated(`${length - blob.length} of ${length} characters are missing at its end`);
  if (blob.length > length) {
    return refuse('d', `the link has ${blob.length - length} characters too many at its end. ${RETRY_HINT}`);
  }
  if (checksum !== computeChecksum(`${covered}|${blob}`, blob.length)) return refuseCorrupted();
  const bytes = decodeBase64url(blob);
  if (bytes === undefined)
    return refuse('d', `the link's ${name} is not canonical base64url. It was not made by Lockstep`);
  return readContent(bytes, name);
}

function refuseTruncated(how: string) {
  return refuse('d', `the link was cut off on the way: ${how}. ${RETRY_HINT}`);
}

function refuseCorrupted() {
  return refuse('d', `the link was changed on the way: its checksum does not fit. ${RETRY_HINT}`);
}

function readContent(bytes: Uint8Array, name: string): Checked<JsonObject> {
  let text: string | undefined;
  try {
    text = decompress(bytes);
  } catch {
    return refuse('d', `the link's ${name} can't be unpacked. It was not made by Lockstep`);
  }
  if (text === undefined) {
    return refuse('d', `the link's ${name} unpacks to more than ${MAX_BLOB_BYTES} bytes: expected at most as many`);
  }
  const parsed = parseJson(text, `the link's ${name}`);
  if (!parsed.ok) return parsed;
  if (!isJsonObject(parsed.value))
    return refuse('d', `the link's ${name} holds ${describeValue(parsed.value)}: expected an object`);
  return accept(parsed.value);
}

/** Inflates to text, stopping with undefined as soon as the size limit is exceeded. Throws on invalid deflate data. */
function decompress(bytes: Uint8Array): string | undefined {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const inflate = new Inflate((chunk) => {
    chunks.push(chunk);
    size += chunk.length;
  });
  for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
    inflate.push(bytes.subarray(at, at + SLICE_BYTES), at + SLICE_BYTES >= bytes.length);
    if (size > MAX_BLOB_BYTES) return undefined;
  }
  const whole = new Uint8Array(size);
  let at = 0;
  for (const chunk of chunks) {
    whole.set(chunk, at);
    at += chunk.length;
  }
  return strFromU8(whole);
}

/**
 * The checksum before a link's blob: a 32-bit FNV-1a hash of the text (seven characters), then the blob's length, both
 * in base 36. Each FNV-1a step is a bijection, so a single changed character is always detected. The length
 * distinguishes a truncated link from a corrupted one.
 * Source: Fowler, Noll, Vo; http://www.isthe.com/chongo/tech/comp/fnv/
 */
export function computeChecksum(text: string, blobLength: number): string {
  return fnv1a(text) + blobLength.toString(36);
}

export function fnv1a(text: string): string {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    hash = Math.imul(hash ^ (code & 0xff), 0x01000193);
    hash = Math.imul(hash ^ (code >> 8), 0x01000193);
  }
  return (hash >>> 0).toString(36).padStart(HASH_LENGTH, '0');
}

/** The blob length stored in a checksum, or undefined if the checksum is malformed. */
function parseBlobLength(checksum: string): number | undefined {
  return /^[0-9a-z]{7}[1-9a-z][0-9a-z]{0,3}$/.test(checksum)
    ? Number.parseInt(checksum.slice(HASH_LENGTH), 36)
    : undefined;
}
