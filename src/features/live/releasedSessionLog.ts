import type { Poll } from '../../live-protocol/messages.ts';
import type { AnsweredPoll, PlayedRun, RunEntry } from '../room/recordedRuns.ts';
import { browserStorage, readRoomValue, readTabJson } from './browserStorage.ts';

type StoredLog = {
  /** The live session's name. */
  readonly workshop: string;
  readonly played: readonly RunEntry[];
  readonly polls?: readonly Poll[];
  /** The keys of the questions that were asked. */
  readonly asked?: readonly string[];
  readonly bets: { readonly [ask: string]: readonly number[] };
};

type SessionLog = { readonly runs: readonly PlayedRun[]; readonly polls: readonly AnsweredPoll[] };

const STORAGE_KEY = 'lockstep.played';

/** The runs and polls of a live session, as releases up to 1.10.0 stored them in the browser or its tab. */
export function readReleasedSessionLog(workshop: string): SessionLog {
  const tabLog = readTabJson(STORAGE_KEY) as StoredLog | null | undefined;
  const log =
    readRoomValue<StoredLog>(browserStorage, STORAGE_KEY, workshop) ??
    (tabLog?.workshop === workshop ? tabLog : undefined);
  if (log === undefined) return { runs: [], polls: [] };
  const { played, polls = [], asked, bets } = log;
  return {
    runs: played.map((run) => ({ ...run, bets: bets[run.ask] ?? [], isAsked: asked?.includes(run.ask) })),
    polls: polls.map((poll) => ({ ...poll, counts: bets[poll.key] ?? [] })),
  };
}
