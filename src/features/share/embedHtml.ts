/** What the frame may do. Without `allow-same-origin`, nothing of the page would load. What *Open* leads to is a page like any other. */
const SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';

const HEIGHT_PX = 430;
/** In a narrow frame, a statechart is a column. */
const STATES_HEIGHT_PX = 560;

/** A run as HTML for another page: the stage alone, as wide as there is room. The title may be a stranger's: it stays text. */
export function embedHtml(title: string, address: string): string {
  const alone = address.replace('#/play?', '#/play?ui=stage&');
  const height = address.includes('&view=states&') ? STATES_HEIGHT_PX : HEIGHT_PX;
  return `<iframe src="${escaped(alone)}" title="${escaped(title)}" width="100%" height="${height}" loading="lazy" sandbox="${SANDBOX}" style="border:0"></iframe>`;
}

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

/**
 * What a host sends with its pages so that no other page, or only some, can show them in a frame; undefined where all can. A
 * policy that speaks of frames counts more than the older header.
 */
export function forbidsFrames(headers: Headers): string | undefined {
  const policy = /frame-ancestors\b([^;,]*)/i.exec(headers.get('Content-Security-Policy') ?? '');
  if (policy) return /\s(\*|https?:)(?=\s|$)/.test(policy[1]!) ? undefined : policy[0].trim();
  const old = headers.get('X-Frame-Options') ?? '';
  return /^\s*(deny|sameorigin)/i.test(old) ? `X-Frame-Options: ${old}` : undefined;
}
