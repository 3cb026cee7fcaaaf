/** The invariants about logs, terms and votes. No metric measures them, so each is a harm of its own. */
export const LOG_INVARIANTS = [
  'electionSafety',
  'leaderCompleteness',
  'stateMachineSafety',
  'committedNeverRewritten',
  'logMatching',
  'leaderAppendOnly',
  'leaderOwnsItsTerm',
  'leaderCommitsOwnTermOnly',
  'committedIsOnAQuorum',
  'oneVotePerTerm',
  'diskReturnsWhatWasAcknowledged',
  'matchIndexIsTrue',
  'matchIndexNeverFalls',
  'termsNeverFall',
  'termsInLogRise',
  'candidateTermIsNew',
  'commitNeverFalls',
  'appliedInOrder',
  'oneChangeAtATime',
  'noAcknowledgedJobLost',
] as const;

/** What clients see of a damaged log, or of a request that was applied twice. */
export const RESULT_HARMS = ['jobsDoneTwice', 'exactlyOnceInSession', 'linearizable'] as const;

export const WAIT_HARMS = ['operationLatencyP95Ms', 'oldestOpenRequestMs'] as const;

/** What follows from losing a leader. */
export const AVAILABILITY_HARMS = [
  'leaderlessMs',
  'leaderChanges',
  'elections',
  'operationsUnknown',
  ...WAIT_HARMS,
] as const;
