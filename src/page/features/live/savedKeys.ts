import { browserStorage, readTabText, writeTabText } from './browserStorage.ts';

/* The keys with which this page authenticates itself to the live server. */

export const SECRET_TAB_KEY = 'lockstep.lead';
export const NOTES_TAB_KEY = 'lockstep.notes';
const PARTICIPANT_KEY = 'lockstep.phone';

/** The `localStorage` key of a session's secret, which lets the presenter back in after closing the tab. */
export const getSecretKey = (workshop: string): string => `lockstep.lead.${workshop}`;

export function readBrowserKey(storageKey: string): string | undefined {
  const key = browserStorage.read(storageKey);
  return typeof key === 'string' ? key : undefined;
}

/** Saves a key for this tab, so that its role survives a reload. */
export const saveTabKey = (storageKey: string, workshop: string, key: string): void =>
  void writeTabText(storageKey, `${workshop} ${key}`);

/** Reads this tab's key, ignoring one from an earlier session. */
export function readTabKey(storageKey: string, workshop: string): string | undefined {
  const [sessionName, key] = readTabText(storageKey)?.split(' ') ?? [];
  return sessionName === workshop ? key : undefined;
}

/**
 * A random key that authenticates this participant. It outlives the tab, so that scanning the QR code again doesn't
 * count as another person. `crypto.randomUUID` is unavailable over plain HTTP.
 */
export function getParticipantKey(): string {
  const key =
    readTabText(PARTICIPANT_KEY) ??
    readBrowserKey(PARTICIPANT_KEY) ??
    [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  if (!browserStorage.write(PARTICIPANT_KEY, key)) writeTabText(PARTICIPANT_KEY, key);
  return key;
}

/** On a shared host, each session has its own URL, so a new one doesn't end an earlier one. */
export const hasOwnUrl = (workshop: string): boolean => location.pathname.toLowerCase().endsWith(`/${workshop}`);
