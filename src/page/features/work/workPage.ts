import { hashText32 } from '#engine/simulation/kernel/mix32.ts';
import { decodeBase64url, encodeBase64url } from '#engine/simulation/scenarios/base64url.ts';
import { WORK_FORMAT } from '#engine/simulation/scenarios/workFileFormat.ts';

/*
 * A take-home is an HTML page that carries a work file in a `<meta>` tag. Base64url keeps the users' text out of the
 * markup, and survives any change of encoding, line endings or quotes. A checksum catches every other change.
 */

const DATA_TAG_NAME = `${WORK_FORMAT}-data`;

/** It goes near the page's start, where `isWorkFile` looks. */
export const WORK_PAGE_TAG = `<meta name="${WORK_FORMAT}" content="take-home">`;

const getChecksum = (data: string): string => (hashText32(data) >>> 0).toString(36);

export function formatWorkTag(workFile: string): string {
  const data = encodeBase64url(new TextEncoder().encode(workFile));
  return `<meta name="${DATA_TAG_NAME}" content="${getChecksum(data)}.${data}">`;
}

/** The text of the page's work file. Undefined unless it has exactly one, and that is intact. */
export function extractWorkFile(html: string): string | undefined {
  // Unlike a parsed document, a template's content never loads anything.
  const template = document.createElement('template');
  template.innerHTML = html;
  const tags = template.content.querySelectorAll(`meta[name="${DATA_TAG_NAME}"]`);
  if (tags.length !== 1) return undefined;
  // An editor may wrap the long line.
  const [checksum, data = ''] = (tags[0]!.getAttribute('content') ?? '').replace(/\s/g, '').split('.');
  const bytes = checksum === getChecksum(data) ? decodeBase64url(data) : undefined;
  return bytes && new TextDecoder().decode(bytes);
}
