import * as v from 'valibot';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Poll, PresenterRun } from '#runs/live-protocol/messages.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getCurrentTitle } from '../../state/catalogues.ts';
import { createPublicLink } from '../../state/links.ts';
import { isChangedRun } from '../../state/scenarioChanges.ts';
import { getCounterfactualKeys } from '../../state/viewLink.ts';
import { usePanelStore } from '../lessons/panelStore.ts';
import { isSameRunLink } from './isSameRunLink.ts';
import { getQuestionKey } from './questionKey.ts';

/* The runs, goals and choices of a workshop, as a browser records them for *Keep this workshop*. */

export type RunLinks = {
  /** Link to the run as it was opened. */
  readonly opened: string;
  /** Link to the run with the user actions applied. */
  readonly now?: string | undefined;
};

/** A run played during the workshop. */
type RunEntry = RunLinks & {
  readonly title: string;
  /** The question's key. Empty if the run has no question. */
  readonly ask: string;
  readonly question?: string | undefined;
  readonly answers: readonly { readonly text: string; readonly right?: true }[];
};

/** The counts of each round in which a live room was asked again. */
type LaterRounds = { readonly laterRounds?: readonly (readonly number[])[] };

/** A played run, with the number of bets on each answer. */
export type PlayedRun = RunEntry &
  LaterRounds & {
    readonly bets: readonly number[];
    /** The room was asked to bet. A goal, a choice or a reading also plays a preset, but never asks its question. */
    readonly isAsked: boolean;
  };

/** A goal or a choice, with the number of participants who gave each answer. */
export type AnsweredPoll = Poll & LaterRounds & { readonly counts: readonly number[] };

export const runSchema = v.object({
  title: v.string(),
  opened: v.string(),
  now: v.optional(v.string()),
  ask: v.string(),
  question: v.optional(v.string()),
  answers: v.pipe(v.array(v.object({ text: v.string(), right: v.optional(v.literal(true)) })), v.readonly()),
  /** The run was only shown. It is part of the summary if somebody has bet on it. */
  isUnplayed: v.optional(v.boolean()),
  /** Bet counts for which the record has no submissions. */
  bets: v.optional(v.array(v.number())),
});

type ProjectorRun = v.InferOutput<typeof runSchema>;

/** Links to the run as it was opened and, if it has changed, as it is now. */
export function getRunLinks(state: SessionState): PresenterRun | undefined {
  const { opened, scenario, isPlayground } = state;
  const first = createPublicLink(opened);
  const now = createPublicLink(scenario, getCounterfactualKeys(state));
  if (first === undefined || now === undefined) return undefined;
  return { opened: first, ...(first !== now && { now }), ...(isPlayground && { hasDesk: true }) };
}

/** A changed run inherits its preset's title and question, but the right answer may no longer be right. */
function createRunEntry(opened: Scenario, links: RunLinks): RunEntry {
  // A goal or a choice opens its own variants of its preset.
  const isChanged = usePanelStore.getState().task === undefined && isChangedRun(opened, opened);
  const title = isChanged ? `${getCurrentTitle(opened)} (changed)` : getCurrentTitle(opened);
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

/** Returns a function that adds the projector's run to a list, or updates its entry. */
export function createRunTracker() {
  /** After a reload, a changed run opens under its changed link. Maps that link to the one that was recorded. */
  const originalLinks = new Map<string, string>();
  return (runs: ProjectorRun[], opened: Scenario, links: RunLinks, isPlaying: boolean): ProjectorRun[] => {
    const original = originalLinks.get(links.opened) ?? links.opened;
    // An entry that asked another question about this run keeps its bets.
    const ask = getQuestionKey(opened);
    const candidates = runs.filter((run) => ask === '' || run.ask === '' || run.ask === ask);
    const existing =
      candidates.findLast((run) => isSameRunLink(run.opened, original)) ??
      candidates.find((run) => isSameRunLink(run.now, links.opened));
    if (existing === undefined)
      return isPlaying || ask !== '' ? [...runs, { ...createRunEntry(opened, links), isUnplayed: !isPlaying }] : runs;
    originalLinks.set(links.opened, existing.opened);
    const current = links.now ?? links.opened;
    // Opening a run again doesn't erase what was done to it.
    const now = isSameRunLink(existing.opened, current) ? existing.now : current;
    const isUnplayed = existing.isUnplayed && !isPlaying;
    return runs.map((run) => (run === existing ? { ...run, now, isUnplayed } : run));
  };
}

/** Adds a poll, or updates it in its place. */
export const addPoll = (polls: readonly Poll[], poll: Poll): readonly Poll[] => [
  ...new Map([...polls, poll].map((entry) => [entry.key, entry])).values(),
];

export const addQuestion = (asked: readonly string[], opened: Scenario): readonly string[] => [
  ...new Set([...asked, getQuestionKey(opened)]),
];

/** The answers to a question, a goal or a choice, by its key. Empty if nobody has answered. */
type GetCounts = (key: string) => readonly number[];

/** The runs that were played or bet on, in the order in which they were opened. */
export const listPlayedRuns = (
  runs: readonly ProjectorRun[],
  asked: readonly string[],
  getCounts: GetCounts,
): PlayedRun[] =>
  runs.flatMap(({ isUnplayed, bets: earlierBets = [], ...run }) => {
    const bets = getCounts(run.ask);
    if (isUnplayed && bets.length === 0) return [];
    const counts = bets.length > 0 ? bets : earlierBets;
    const hasBets = counts.some((count) => count > 0);
    return [{ ...run, bets: counts, isAsked: run.ask !== '' && (hasBets || asked.includes(run.ask)) }];
  });

/** The goals and choices that somebody has met or voted on, in the order in which they were shown. */
export const listAnsweredPolls = (polls: readonly Poll[], getCounts: GetCounts): AnsweredPoll[] =>
  polls.map((poll) => ({ ...poll, counts: getCounts(poll.key) })).filter(({ counts }) => counts.length > 0);
