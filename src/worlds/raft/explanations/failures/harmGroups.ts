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

/** What became of the requests that the cluster couldn't serve. */
export const describeFate = (harmId: string): string => (harmId === 'operationsUnknown' ? 'failed' : 'had to wait');

/** Continues an explanation of why no leader could work, up to the harm. Elections are a harm of their own. */
export function withOutage(explanation: string, harmId: string): string {
  if (harmId === 'elections' || harmId === 'leaderChanges') return explanation;
  if (harmId === 'leaderlessMs') return `${explanation} Until a leader is in charge, nothing new can be saved.`;
  return `${explanation} Meanwhile, requests ${describeFate(harmId)}.`;
}
