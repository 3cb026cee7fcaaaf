/** Resource limits of one server, so that no client can exhaust its memory or CPU. */
export const LIVE_LIMITS = {
  /** Maximum number of live sessions. */
  maxSessions: 500,
  /** Maximum number of participants in a session. */
  people: 500,
  /** Maximum length of the presenter's message, in characters. It may hold a run as a link. */
  lead: 64 * 1024,
  /** Maximum length of anyone else's message, in characters. */
  say: 8 * 1024,
  /** Token bucket per participant: its capacity and refill rate. */
  burst: 20,
  perSecond: 2,
  /** Maximum length of a name. */
  name: 24,
  /** Maximum length of a text answer. */
  sentence: 500,
  /** Maximum number of text answers per participant. */
  sentences: 12,
  /** Maximum number of actions queued for the presenter. */
  presses: 20,
  /** Maximum age of a queued action. An older one would surprise whoever sent it. */
  maxActionAgeMs: 10_000,
  /**
   * Cooldown between one participant's faults. It grows with the number of participants, to keep the picture readable.
   */
  minCooldownMs: 3_000,
  cooldownPerParticipantMs: 500,
  /** How long an empty session is kept. */
  emptySessionTtlMs: 30 * 60_000,
} as const;
