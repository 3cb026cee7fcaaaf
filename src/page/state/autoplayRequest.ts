let isRequested = false;

/**
 * A one-shot autoplay request, for the replay of a log or a finding. The next run plays as soon as it opens, unless it
 * has an unanswered question.
 */
export const autoplayRequest = {
  /** Requests autoplay for the next run. */
  ask(): void {
    isRequested = true;
  },
  /** Returns whether autoplay was requested, and clears the request. */
  take(): boolean {
    const wasRequested = isRequested;
    isRequested = false;
    return wasRequested;
  },
};
