import { isObject } from '#common/utils/values.ts';
import { readStored } from '../storage.ts';
import { readTabValue } from '../tabStorage.ts';

/* What the browsers in a room have stored: the presenter's records, and a participant's submission. */

/** A live session's first records had none of these lists: `polls` came in 1.4.0, and `closedBets` after 1.11.0. */
export const migrateWorkshopRecord = (stored: object): object => ({
  asked: [],
  polls: [],
  games: [],
  settings: [],
  closedBets: [],
  ...stored,
});

/** Up to 1.11.0, the record of a lesson without a live server had no `texts`. */
export const migrateHandRecord = (stored: object): object => ({ texts: {}, ...stored });

/** Early releases stored a participant's submission for each tab. */
export const migrateSubmission = (key: string, stored: unknown): unknown => stored ?? readTabValue(key, isObject);

type StoredLog = {
  /** The live session's name. */
  readonly workshop: string;
  readonly played: readonly { readonly ask: string }[];
  readonly polls?: readonly { readonly key: string }[];
  readonly bets: { readonly [ask: string]: readonly number[] };
};

type SessionLog = { readonly runs: readonly object[]; readonly polls: readonly object[] };

const LOG_KEY = 'lockstep.played';

/** The runs and polls of a live session, as releases up to 1.10.0 stored them in the browser or its tab. */
export function readReleasedSessionLog(workshop: string): SessionLog {
  const isOwnLog = (value: unknown): value is StoredLog => isObject(value) && value.workshop === workshop;
  const log =
    readStored(LOG_KEY, isOwnLog) ?? readStored(`${LOG_KEY}.${workshop}`, isOwnLog) ?? readTabValue(LOG_KEY, isOwnLog);
  if (log === undefined) return { runs: [], polls: [] };
  const { played, polls = [], bets } = log;
  return {
    runs: played.map((run) => ({ ...run, bets: bets[run.ask] ?? [] })),
    polls: polls.map((poll) => ({ ...poll, counts: bets[poll.key] ?? [] })),
  };
}
