import type { Poll } from '../../live-protocol/messages.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { isChangedRun } from '../../state/scenarioChanges.ts';
import { browserStorage, readTabJson } from './browserStorage.ts';
import { isSameRunLink } from './isSameRunLink.ts';
import { getQuestionKey } from './questionKey.ts';

type RunLinks = {
  /** Link to the run as it was opened. */
  readonly opened: string;
  /** Link to the run with the user actions applied. */
  readonly now?: string | undefined;
};

/** A run played during the live session. */
type RunEntry = RunLinks & {
  readonly title: string;
  /** The question's key. Empty if the run has no question. */
  readonly ask: string;
  readonly question?: string | undefined;
  readonly answers: readonly { readonly text: string; readonly right?: true }[];
};

/** A played run, with the number of bets on each answer. */
export type PlayedRun = RunEntry & { readonly bets: readonly number[] };

/** A goal or a choice, with the number of participants who gave each answer. */
export type AnsweredPoll = Poll & { readonly counts: readonly number[] };

/** Adds a poll, or updates it in its place. */
export const addPoll = (polls: readonly Poll[], poll: Poll): readonly Poll[] => [
  ...new Map([...polls, poll].map((entry) => [entry.key, entry])).values(),
];

/** A participant's runs and bets, in order. Stored in the browser, so it survives closing the tab. */
export type SessionLog = {
  readonly runs: () => readonly PlayedRun[];
  /** Records a played run, or updates its entry if it is already recorded. */
  readonly recordRun: (opened: Scenario, links: RunLinks) => void;
  /** Records the number of bets on each answer to a question. */
  readonly recordBets: (ask: string, bets: readonly number[]) => void;
  readonly polls: () => readonly AnsweredPoll[];
  readonly recordPollAnswer: (poll: Poll, answerIndex: number) => void;
};

type StoredLog = {
  /** The live session's name. A log stored under another name is discarded. */
  readonly workshop: string;
  readonly played: readonly RunEntry[];
  readonly polls?: readonly Poll[];
  readonly bets: { readonly [ask: string]: readonly number[] };
};

const STORAGE_KEY = 'lockstep.played';

/** A changed run inherits its preset's title and question, but the right answer may no longer be right. */
export function createRunEntry(opened: Scenario, links: RunLinks): RunEntry {
  const title = isChangedRun(opened, opened) ? `${opened.title} (changed)` : opened.title;
  const ask = getQuestionKey(opened);
  const { question, answers = [] } = ask === '' ? {} : opened;
  return {
    title,
    question,
    ask,
    opened: links.opened,
    now: links.now,
    answers: answers.map(({ text, right }) => ({ text, ...(right && { right }) })),
  };
}

export function openSessionLog(workshop: string): SessionLog {
  const stored = (browserStorage.read(STORAGE_KEY) ?? readTabJson(STORAGE_KEY)) as StoredLog | null | undefined;
  let log: StoredLog = stored?.workshop === workshop ? stored : { workshop, played: [], bets: {} };
  const save = (change: Partial<StoredLog>) => {
    log = { ...log, ...change };
    browserStorage.write(STORAGE_KEY, log);
  };
  return {
    runs: () => log.played.map((run) => ({ ...run, bets: log.bets[run.ask] ?? [] })),
    recordRun(opened, { opened: first, now }) {
      const existing = log.played.find((run) => isSameRunLink(run.opened, first) && run.ask === getQuestionKey(opened));
      if (existing !== undefined && existing.now === now) return;
      const run = createRunEntry(opened, { opened: first, now });
      save({ played: existing ? log.played.map((entry) => (entry === existing ? run : entry)) : [...log.played, run] });
    },
    recordBets(ask, bets) {
      if (ask !== '' && bets.length > 0) save({ bets: { ...log.bets, [ask]: bets } });
    },
    polls: () => (log.polls ?? []).map((poll) => ({ ...poll, counts: log.bets[poll.key] ?? [] })),
    recordPollAnswer(poll, answerIndex) {
      const counts = Array.from({ length: answerIndex + 1 }, (_, index) => (index === answerIndex ? 1 : 0));
      save({ polls: addPoll(log.polls ?? [], poll), bets: { ...log.bets, [poll.key]: counts } });
    },
  };
}
