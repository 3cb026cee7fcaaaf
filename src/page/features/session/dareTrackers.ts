import type { DareTracker } from '#runs/dares/dareTracker.ts';
import type { Session } from '#runs/playback/session.ts';

/** The tracker behind a session's dare card, while the page has one. */
export const dareTrackers = new WeakMap<Session, DareTracker>();
