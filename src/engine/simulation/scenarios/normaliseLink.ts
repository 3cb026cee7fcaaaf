/*
 * Undoes what happens to links in transit. Mail, chat apps and trackers break them across lines, encode them, wrap them
 * in redirects and append to them. Our own links are plain ASCII without `%`, and end in a letter or digit.
 */

/** The most layers of percent-encoding to undo. */
const MAX_ENCODING_LAYERS = 3;

/** Recovers the original link from a text. A trailing `=` or `&` is kept, because it reveals truncation. */
export function normaliseLink(text: string): string {
  let rest = joinLines(text);
  // A link scanner wraps our URL in a query parameter of its own.
  if (!rest.includes('#')) rest = /[?&]\w+=(https?(?::|%3A)[^&]*)/i.exec(rest)?.[1] ?? rest;
  for (let round = 0; round < MAX_ENCODING_LAYERS && rest.includes('%'); round++) rest = joinLines(percentDecode(rest));
  // Strip a text fragment (`:~:text=`), and non-ASCII text that follows the link without a space.
  rest = rest.replace(/:~:.*|[^ -~][^=&]*$/, '');
  const [link] = /^[^#]*(?:#[^#]*)?/.exec(rest)!;
  return link.replace(link.includes('&d=') ? /[^\w=&-]+$/ : /[^a-z0-9=&]+$/i, '');
}

function joinLines(text: string): string {
  const joined = text
    .replaceAll('&amp;', '&')
    .replace(/&(?:[a-z]+|#\w+);/gi, ' ')
    // Strip whitespace, mail quote markers (`>`), and invisible characters such as zero-width spaces and direction
    // marks.
    .replace(/\n[\s>]+|[\s\p{Cf}]/gu, '');
  // Quoted-printable encodes `=` as `=3D`, and marks a soft line break with a lone `=`.
  return /[?&](?:[rs]|shift)=3D/.test(joined) ? joined.replace(/=(3D)?/g, (_, equals) => (equals ? '=' : '')) : joined;
}

/** Invalid escape sequences are left unchanged. */
const percentDecode = (text: string): string =>
  text.replace(/(?:%[0-9a-f]{2})+/gi, (codes) => {
    try {
      return decodeURIComponent(codes);
    } catch {
      return codes;
    }
  });

/** Tracking parameters that apps and newsletters append. */
const TRACKER =
  /^(?:utm_|mtm_|matomo_|pk_|_*hs|mc_|mkt_|gad_|_g[al]$|_ke$|li_fat_id$|igshi?d?$|srsltid$|vero_|oly_|ref$|ref_|si$|source$)|cl(?:ic)?k?id$|braid$/;

export const isTracker = (key: string): boolean => TRACKER.test(key);
