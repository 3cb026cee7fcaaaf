import { MAX_LINK_LENGTH } from '#engine/simulation/scenarios/linkFormat.ts';

/*
 * Stores a run's link in a PNG `tEXt` chunk (https://www.w3.org/TR/png-3/#11tEXt). A PNG is a signature followed by
 * chunks, each with a 4-byte length, a 4-byte type, the data and a CRC.
 */

const SIGNATURE = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];
const KEYWORD = 'URL\0';
/** The end of the IHDR chunk, which comes first and has a fixed size. */
const HEADER_END = SIGNATURE.length + 12 + 13;

export const isPng = (bytes: Uint8Array): boolean => SIGNATURE.every((byte, index) => bytes[index] === byte);

/** Returns a copy of the PNG with the URL embedded. */
export function embedLinkInPng(png: Uint8Array, url: string): Uint8Array<ArrayBuffer> {
  const text = new TextEncoder().encode(`tEXt${KEYWORD}${url}`);
  const chunk = new Uint8Array(text.length + 8);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, text.length - 4);
  chunk.set(text, 4);
  view.setUint32(text.length + 4, crc32(text));
  const result = new Uint8Array(png.length + chunk.length);
  result.set(png.subarray(0, HEADER_END));
  result.set(chunk, HEADER_END);
  result.set(png.subarray(HEADER_END), HEADER_END + chunk.length);
  return result;
}

/**
 * Extracts the link from an untrusted PNG, if it has one. Returns only the `#/…` fragment, so that it can't lead to
 * another site. It still needs validating like any link.
 */
export function extractLinkFromPng(png: Uint8Array): string | undefined {
  if (!isPng(png)) return undefined;
  const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
  for (let offset = SIGNATURE.length; offset + 12 <= png.length;) {
    const length = view.getUint32(offset);
    if (view.getUint32(offset + 4) === TEXT_CHUNK_TYPE && length <= MAX_CHUNK_BYTES) {
      const text = String.fromCharCode(...png.subarray(offset + 8, offset + 8 + length));
      const link = text.slice(text.indexOf('#/'));
      if (text.startsWith(KEYWORD) && text.length === length && /^#\/[!-~]*$/.test(link)) return link;
    }
    offset += length + 12;
  }
  return undefined;
}

/** The longest link, plus room for the page's URL. */
const MAX_CHUNK_BYTES = MAX_LINK_LENGTH + 1_000;
/** `tEXt` */
const TEXT_CHUNK_TYPE = 0x7445_5874;

/** CRC-32, as the PNG specification defines it. */
function crc32(bytes: Uint8Array): number {
  let crc = 0xffff_ffff;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb8_8320 : 0);
  }
  return ~crc >>> 0;
}
