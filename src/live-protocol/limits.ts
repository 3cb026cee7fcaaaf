/** Resource limits of one server, so that no client can exhaust its memory or CPU. */
export const LIVE_LIMITS = {
  /** Maximum number of live sessions, and of participants in each. */
  gatherings: 500,
  people: 500,
  /** Maximum message length in characters: from the presenter (it may hold a run as a link), and from anyone else. */
  lead: 64 * 1024,
  say: 8 * 1024,
  /** Token bucket per participant: its capacity and refill rate. */
  burst: 20,
  perSecond: 2,
  /** Maximum length of a name. */
  name: 24,
  /** Maximum length of a text answer, and maximum number of answers. */
  sentence: 500,
  sentences: 12,
  /** Maximum number and age of actions queued for the presenter. An older action would surprise whoever sent it. */
  presses: 20,
  pressMs: 10_000,
  /**
   * Cooldown between one participant's faults. It grows with the number of participants, to keep the picture readable.
   */
  againMs: 3_000,
  againMsForEach: 500,
  /** How long an empty session is kept. */
  emptyMs: 30 * 60_000,
} as const;
