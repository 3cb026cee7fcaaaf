import type { LiveSession } from './liveSession.ts';

/** The live session, if a live server serves this page. */
export type LiveHost = Pick<LiveSession, 'getBaseUrl'> | undefined;

/** Where this page is published, as the laptop says that serves it; '' where it doesn't know, undefined on a published page. */
const siteHere = (): string | undefined => document.documentElement.dataset.site;

const addressHere = (): string => `${location.origin}${location.pathname}`;

/** The whole address of a fragment, for whoever opens it now: a QR code in the room. */
export const addressForNow = (fragment: string, live: LiveHost): string =>
  `${live?.getBaseUrl() || siteHere() || addressHere()}${fragment}`;

/** The whole address of a fragment, to keep: the laptop that serves a workshop is gone tomorrow. */
export const addressToKeep = (fragment: string, live: LiveHost): string =>
  `${siteHere() || live?.getBaseUrl() || addressHere()}${fragment}`;

/** Whether links end with the laptop that serves this page. */
export const isPassing = (): boolean => siteHere() === '';
