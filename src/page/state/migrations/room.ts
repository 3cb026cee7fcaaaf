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

const LOG_KEY = 'lockstep.played';

/** The log has only counts, so its voters get numbers as ids. */
const toAnswers = (counts: readonly number[] = []) =>
  Object.fromEntries(counts.flatMap((count, answer) => Array<number>(count).fill(answer)).entries());

/** The fields of a live session's record, from the log that releases up to 1.10.0 stored in the browser or its tab. */
export function readReleasedSessionLog(workshop: string): object {
  const isOwnLog = (value: unknown): value is StoredLog => isObject(value) && value.workshop === workshop;
  const log =
    readStored(LOG_KEY, isOwnLog) ?? readStored(`${LOG_KEY}.${workshop}`, isOwnLog) ?? readTabValue(LOG_KEY, isOwnLog);
  if (log === undefined) return {};
  const { played, polls = [], bets } = log;
  return {
    runs: played.map((run) => ({ ...run, bets: bets[run.ask] ?? [] })),
    polls,
    closedBets: polls.map(({ key }) => ({ ask: key, answers: toAnswers(bets[key]), isFinal: false })),
  };
}
