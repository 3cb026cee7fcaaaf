import type { Poll } from '../../live-protocol/messages.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { isSameRunLink } from '../room/isSameRunLink.ts';
import { getQuestionKey } from '../room/questionKey.ts';
import {
  type AnsweredPoll,
  addPoll,
  addQuestion,
  createRunEntry,
  type PlayedRun,
  type RunEntry,
  type RunLinks,
} from '../room/recordedRuns.ts';
import { browserStorage, readRoomValue, readTabJson, writeRoomValue } from './browserStorage.ts';

/** A participant's runs and bets, in order. Stored in the browser, so it survives closing the tab. */
export type SessionLog = {
  readonly runs: () => readonly PlayedRun[];
  /** Records a played run, or updates its entry if it is already recorded. */
  readonly recordRun: (opened: Scenario, links: RunLinks) => void;
  /** Records that the room was asked a run's question. */
  readonly recordQuestion: (opened: Scenario) => void;
  /** Records the number of bets on each answer to a question. */
  readonly recordBets: (ask: string, bets: readonly number[]) => void;
  readonly polls: () => readonly AnsweredPoll[];
  readonly recordPollAnswer: (poll: Poll, answerIndex: number) => void;
};

type StoredLog = {
  /** The live session's name. */
  readonly workshop: string;
  readonly played: readonly RunEntry[];
  readonly polls?: readonly Poll[];
  /** The keys of the questions that were asked. */
  readonly asked?: readonly string[];
  readonly bets: { readonly [ask: string]: readonly number[] };
};

const STORAGE_KEY = 'lockstep.played';

export function openSessionLog(workshop: string): SessionLog {
  const tabLog = readTabJson(STORAGE_KEY) as StoredLog | null | undefined;
  const initial: StoredLog = tabLog?.workshop === workshop ? tabLog : { workshop, played: [], bets: {} };
  // Read the storage each time, because all tabs of a browser share the log.
  const read = () => readRoomValue<StoredLog>(browserStorage, STORAGE_KEY, workshop) ?? initial;
  const save = (change: Partial<StoredLog>) => writeRoomValue(browserStorage, STORAGE_KEY, { ...read(), ...change });
  return {
    runs() {
      const { played, bets, asked } = read();
      return played.map((run) => ({ ...run, bets: bets[run.ask] ?? [], isAsked: asked?.includes(run.ask) }));
    },
    recordRun(opened, { opened: first, now }) {
      const { played } = read();
      const existing = played.find((run) => isSameRunLink(run.opened, first) && run.ask === getQuestionKey(opened));
      if (existing !== undefined && existing.now === now) return;
      const run = createRunEntry(opened, { opened: first, now });
      save({ played: existing ? played.map((entry) => (entry === existing ? run : entry)) : [...played, run] });
    },
    recordQuestion: (opened) => save({ asked: addQuestion(read().asked ?? [], opened) }),
    recordBets(ask, bets) {
      if (ask !== '' && bets.length > 0) save({ bets: { ...read().bets, [ask]: bets } });
    },
    polls: () => (read().polls ?? []).map((poll) => ({ ...poll, counts: read().bets[poll.key] ?? [] })),
    recordPollAnswer(poll, answerIndex) {
      const counts = Array.from({ length: answerIndex + 1 }, (_, index) => (index === answerIndex ? 1 : 0));
      save({ polls: addPoll(read().polls ?? [], poll), bets: { ...read().bets, [poll.key]: counts } });
    },
  };
}
