/** Resource limits of one server, so that no client can exhaust its memory or CPU. */
export const LIVE_LIMITS = {
  maxSessions: 500,
  maxParticipants: 500,
  /** Maximum length of the presenter's message, in characters. It may hold a run as a link. */
  maxPresenterMessageLength: 64 * 1024,
  /** Maximum length of anyone else's message, in characters. */
  maxParticipantMessageLength: 32 * 1024,
  /** Maximum length of one participant's bets, sentences, results and programs together, as JSON. */
  maxSubmissionLength: 31 * 1024,
  /** Token bucket per participant: its capacity and refill rate. */
  rateLimitBurst: 20,
  rateLimitPerSecond: 2,
  maxNameLength: 24,
  maxTextAnswerLength: 500,
  /** Maximum number of text answers per participant. */
  maxTextAnswers: 40,
  /** Maximum number of checks, and of stress test runs, in an exercise result. */
  maxChecks: 100,
  maxStressTestRuns: 100,
  /** Maximum number of solved dares per participant. */
  maxSolvedDares: 64,
  /** Maximum number of game rounds with a score per participant, and the highest score. */
  maxScores: 8,
  maxScoreSeconds: 99_999,
  /** Maximum number of shifts of *On call* per participant, of incidents in each, and of tries at each incident. */
  maxShifts: 7,
  maxIncidents: 3,
  maxTries: 7,
  /** Maximum number of goals' settings per participant, and of tried values for each. */
  maxSettings: 32,
  maxTriedValues: 12,
  /** Maximum number of programs per participant, and of levels in each. */
  maxPrograms: 8,
  maxLevels: 16,
  /** Maximum length of a program's code, in characters. A longer program is submitted without it. */
  maxProgramLength: 10_000,
  maxFailureLength: 500,
  maxQueuedActions: 20,
  /** Maximum number of commands in one action, such as the links that a swipe cuts. */
  maxGestureCommands: 50,
  /** Maximum age of a queued action. An older one would surprise its sender. */
  maxActionAgeMs: 10_000,
  /**
   * Cooldown between one participant's faults. It grows with the number of participants, to keep the picture readable.
   */
  minCooldownMs: 3_000,
  cooldownPerParticipantMs: 500,
  /** How long the presenter's page may be disconnected, as for a reload, before another open one takes over. */
  presenterGraceMs: 3_000,
  /** How long a disconnected participant still counts as here. Long polling disconnects after every update. */
  participantGraceMs: 5_000,
  /** How long an empty session is kept. */
  emptySessionTtlMs: 30 * 60_000,
} as const;
