/** Marks the 503 for a session that the server doesn't know, which a proxy's own 503 lacks. */
export const UNKNOWN_SESSION_HEADER = 'x-lockstep-unknown-session';

/** The build id of the page that the server serves. */
export const BUILD_HEADER = 'x-lockstep-build';
