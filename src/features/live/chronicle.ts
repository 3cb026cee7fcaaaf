import type { Scenario } from '../../simulation/scenarios/types.ts';
import { questionOf } from './questionOf.ts';

/** The run as it was opened, and with all that people did there, as links. */
type Links = { readonly opened: string; readonly now?: string | undefined };

/** A run that was played in this workshop. */
type Played = Links & {
  readonly title: string;
  /** Names its question; empty where it asks nothing. */
  readonly ask: string;
  readonly question?: string | undefined;
  readonly answers: readonly { readonly text: string; readonly right?: true }[];
};

/** The same, with how many bet on each answer. */
export type PlayedRun = Played & { readonly bets: readonly number[] };

/** What was played and bet in this workshop, in its order. It outlasts a reload of this tab, and nothing else. */
export type Chronicle = {
  readonly runs: () => readonly PlayedRun[];
  /** A run is played: the same one again, with what was done to it since, takes its own place. */
  readonly note: (opened: Scenario, links: Links) => void;
  /** How many bet on each answer to a question. */
  readonly count: (ask: string, bets: readonly number[]) => void;
};

type Kept = {
  readonly workshop: string;
  readonly played: readonly Played[];
  readonly bets: { readonly [ask: string]: readonly number[] };
};

const KEY = 'lockstep.played';

export function openChronicle(workshop: string): Chronicle {
  const before: Kept | null = JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
  let kept: Kept = before?.workshop === workshop ? before : { workshop, played: [], bets: {} };
  const keep = (change: Partial<Kept>) => {
    kept = { ...kept, ...change };
    sessionStorage.setItem(KEY, JSON.stringify(kept));
  };
  return {
    runs: () => kept.played.map((run) => ({ ...run, bets: kept.bets[run.ask] ?? [] })),
    note(opened, { opened: first, now }) {
      const known = kept.played.find((run) => run.opened === first);
      if (known !== undefined && known.now === now) return;
      const { title, question, answers = [] } = opened;
      const run: Played = {
        ...{ title, question, ask: questionOf(opened), opened: first, now },
        answers: answers.map(({ text, right }) => ({ text, ...(right && { right }) })),
      };
      keep({ played: known ? kept.played.map((one) => (one === known ? run : one)) : [...kept.played, run] });
    },
    count(ask, bets) {
      if (ask !== '' && bets.length > 0) keep({ bets: { ...kept.bets, [ask]: bets } });
    },
  };
}
