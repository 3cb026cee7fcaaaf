import { MAX_LINK_LENGTH } from '../../simulation/scenarios/linkFormat.ts';

/*
 * A picture of a run has the run's link in it, as a text that nobody sees (https://www.w3.org/TR/png-3/#11tEXt). A PNG is a signature and
 * then chunks: four bytes for the length of what is in it, four letters for its kind, the content, and a checksum.
 */

const SIGNATURE = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a];
const KEYWORD = 'URL\0';
/** The header comes first, and is always as long. */
const HEADER_END = SIGNATURE.length + 12 + 13;

const isPng = (bytes: Uint8Array): boolean => SIGNATURE.every((byte, place) => bytes[place] === byte);

/** The picture with an address in it. */
export function withLink(png: Uint8Array, address: string): Uint8Array<ArrayBuffer> {
  const text = new TextEncoder().encode(`tEXt${KEYWORD}${address}`);
  const chunk = new Uint8Array(text.length + 8);
  const view = new DataView(chunk.buffer);
  view.setUint32(0, text.length - 4);
  chunk.set(text, 4);
  view.setUint32(text.length + 4, checksum(text));
  const whole = new Uint8Array(png.length + chunk.length);
  whole.set(png.subarray(0, HEADER_END));
  whole.set(chunk, HEADER_END);
  whole.set(png.subarray(HEADER_END), HEADER_END + chunk.length);
  return whole;
}

/**
 * The link in a picture that may come from anyone: only what begins with `#/`, so that it leads nowhere else. Undefined where there is
 * none. It is yet to be checked like every link.
 */
export function linkIn(png: Uint8Array): string | undefined {
  if (!isPng(png)) return undefined;
  const view = new DataView(png.buffer, png.byteOffset, png.byteLength);
  for (let at = SIGNATURE.length; at + 12 <= png.length; ) {
    const length = view.getUint32(at);
    if (view.getUint32(at + 4) === TEXT && length <= BYTES_MOST) {
      const text = String.fromCharCode(...png.subarray(at + 8, at + 8 + length));
      const link = text.slice(text.indexOf('#/'));
      if (text.startsWith(KEYWORD) && text.length === length && /^#\/[!-~]*$/.test(link)) return link;
    }
    at += length + 12;
  }
  return undefined;
}

/** The longest link, and the address of the page before it. */
const BYTES_MOST = MAX_LINK_LENGTH + 1_000;
/** `tEXt` */
const TEXT = 0x7445_5874;

/** CRC-32 as the standard asks for it. */
function checksum(bytes: Uint8Array): number {
  let rest = 0xffff_ffff;
  for (const byte of bytes) {
    rest ^= byte;
    for (let bit = 0; bit < 8; bit++) rest = (rest >>> 1) ^ (rest & 1 ? 0xedb8_8320 : 0);
  }
  return ~rest >>> 0;
}
