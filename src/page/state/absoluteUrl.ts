import type { PageLiveSession } from './liveSession.ts';
import { isLocalUrl } from './publishedUrl.ts';

/** The live session, if a live server serves this page. */
export type LiveHost = Pick<PageLiveSession, 'getBaseUrl'> | undefined;

/**
 * The public site's URL, as injected by a live server: '' if the server knows none, and undefined on the public site
 * itself.
 */
const getPublicSiteUrl = (): string | undefined => document.documentElement.dataset.site;

const getPageUrl = (): string => `${location.origin}${location.pathname}`;

/** The absolute URL of a fragment for immediate use, such as a QR code in a workshop. Prefers the live server. */
export const getLiveUrl = (fragment: string, live: LiveHost): string =>
  `${live?.getBaseUrl() || getPublicSiteUrl() || getPageUrl()}${fragment}`;

/** The absolute URL of a fragment for later use. Prefers the public site, because a live server is temporary. */
export const getPermanentUrl = (fragment: string, live: LiveHost): string =>
  `${getPublicSiteUrl() || live?.getBaseUrl() || getPageUrl()}${fragment}`;

/** The public site's URL, if this page is another copy, such as that of a live server or the one-file build. */
export function getOtherSiteUrl(): string | undefined {
  const site = getPublicSiteUrl();
  return site && site !== new URL('.', location.href).href ? site : undefined;
}

/** Whether links stop working when the live server shuts down. */
export const areLinksTemporary = (): boolean => getPublicSiteUrl() === '';

export const LOCAL_LINK_WARNING = 'Other devices can’t open this address, so use a hosted copy of Lockstep.';

/** Warns the sender of a link that its recipient may be unable to open. */
export function describeLinkReach(url: string): string | undefined {
  if (isLocalUrl(url)) return LOCAL_LINK_WARNING;
  return areLinksTemporary() ? 'The link works only while the laptop that serves this page is on.' : undefined;
}

/** Whether a live server serves this page, even if this tab takes no part in its session. */
export const isServedLive = (): boolean => document.documentElement.dataset.live !== undefined;

/** Added to the links of a saved summary, so that they replay their run instead of following the presenter's. */
export const REPLAY_QUERY = '?replay';
