import type { DareTracker } from '../../dares/dareTracker.ts';
import type { Session } from '../../playback/session.ts';

/** The tracker behind a session's dare card, while the page has one. */
export const dareTrackers = new WeakMap<Session, DareTracker>();
