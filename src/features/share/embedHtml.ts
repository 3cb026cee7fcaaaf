/** The app can't load without `allow-same-origin`. The popup flags let *Open* lead to an unsandboxed page. */
const SANDBOX = 'allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox';

const HEIGHT_PX = 430;
/** In a narrow frame, a statechart is laid out as a column and needs more height. */
const STATES_HEIGHT_PX = 560;

/** A full-width `<iframe>` that shows only the stage. The title is untrusted, so it is escaped. */
export function embedHtml(title: string, url: string): string {
  const stageUrl = url.replace('#/play?', '#/play?ui=stage&');
  const height = url.includes('&view=states&') ? STATES_HEIGHT_PX : HEIGHT_PX;
  return `<iframe src="${escapeHtml(stageUrl)}" title="${escapeHtml(title)}" width="100%" height="${height}" loading="lazy" sandbox="${SANDBOX}" style="border:0"></iframe>`;
}

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;');

/**
 * The response header that restricts framing, or undefined if any page may embed the site. CSP `frame-ancestors` takes
 * precedence over `X-Frame-Options`.
 */
export function findFrameBlockingHeader(headers: Headers): string | undefined {
  const policy = /frame-ancestors\b([^;,]*)/i.exec(headers.get('Content-Security-Policy') ?? '');
  if (policy) return /\s(\*|https?:)(?=\s|$)/.test(policy[1]!) ? undefined : policy[0].trim();
  const frameOptions = headers.get('X-Frame-Options') ?? '';
  return /^\s*(deny|sameorigin)/i.test(frameOptions) ? `X-Frame-Options: ${frameOptions}` : undefined;
}
