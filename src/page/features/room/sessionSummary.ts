import { escapeHtml } from '#common/utils/text.ts';
import { textFields } from '#worlds/registry/workshops/textFields.prepared.ts';
import { areLinksTemporary, getPermanentUrl, type LiveHost, REPLAY_QUERY } from '../../state/absoluteUrl.ts';
import { GOAL_MET } from '../lessons/polls.ts';
import type { ShownGame, ShownSetting } from '../lessons/tallies.ts';
import type { AnsweredPoll, PlayedRun } from './recordedRuns.ts';
import type { ShiftResults } from './shiftResults.ts';

/** The summary of a workshop, saved as a self-contained HTML page with links that replay each run. */
export type SessionSummary = {
  readonly title: string;
  readonly date: Date;
  readonly runs: readonly PlayedRun[];
  /** Formats the note next to an answer that received bets. */
  readonly formatBets: (bets: number) => string;
  readonly polls: readonly AnsweredPoll[];
  /** Names those who met a goal or voted for an option: “You”, or their number. */
  readonly formatPeople: (count: number) => string;
  /** A live room's games. Scores are in seconds of waiting, the best first. */
  readonly games?: readonly (Pick<ShownGame, 'title' | 'policies'> & {
    readonly rounds: readonly { readonly label: string; readonly scores: readonly number[] }[];
  })[];
  readonly shifts?: readonly ShiftResults[];
  /** For each setting of a goal, how many people in a live room tried each value. */
  readonly tries?: readonly (Pick<ShownSetting, 'goal' | 'label'> & {
    readonly values: readonly { readonly text: string; readonly count: number }[];
  })[];
  /** Free-text answers, by question. */
  readonly sentences: readonly { readonly question: string; readonly texts: readonly string[] }[];
  readonly programs: readonly {
    readonly title: string;
    /** A line for each level. */
    readonly levels: readonly string[];
    readonly versions: readonly { readonly caption: string; readonly code: string | undefined }[];
  }[];
  /** The rules written for exercises. */
  readonly rules: readonly {
    readonly question: string;
    /** A sentence about the rule's result. May be empty. */
    readonly words: string;
    readonly link?: string;
    readonly code?: string;
  }[];
};

const STYLE = `
body { max-width: 44rem; margin: 2rem auto; padding: 0 1rem; font: 1rem/1.5 system-ui, sans-serif; color-scheme: light dark }
h2 { margin-top: 2.5rem } li { margin: .25rem 0; overflow-wrap: anywhere } pre { overflow: auto }
`.trim();

export function renderSessionSummary(
  {
    title,
    date,
    runs,
    formatBets: betWords,
    polls,
    formatPeople,
    sentences,
    programs,
    rules,
    games = [],
    shifts = [],
    tries = [],
  }: SessionSummary,
  live?: LiveHost,
): string {
  const baseUrl = getPermanentUrl('', live);
  const link = (fragment: string, words: string) =>
    `<a href="${escapeHtml(`${baseUrl}${areLinksTemporary() ? REPLAY_QUERY : ''}${fragment}`)}">${words}</a>`;
  const section = (heading: string, parts: readonly string[]) =>
    parts.length === 0 ? [] : [`<h2>${heading}</h2>`, ...parts];
  const list = (items: readonly string[]) =>
    `<ul>\n${items.map((item) => `<li dir="auto">${item}</li>`).join('\n')}\n</ul>`;
  const codeBlock = (code: string | undefined) =>
    code === undefined ? [] : [`<pre translate="no">${escapeHtml(code)}</pre>`];
  const formatAnswer = ({ text, right }: PlayedRun['answers'][number], bets: number) =>
    [escapeHtml(text), right && '<strong>This was right.</strong>', bets > 0 && betWords(bets)]
      .filter(Boolean)
      .join(' ');
  const listRounds = (rounds: readonly (readonly string[])[]) => rounds.map(list).join('\n<p>Asked again:</p>\n');
  const formatBet = ({ question, answers, bets, laterRounds = [], isAsked }: PlayedRun) => {
    if (!isAsked || !question || answers.length === 0) return [];
    const rounds = [bets, ...laterRounds].map((round) =>
      answers.map((answer, index) => formatAnswer(answer, round[index] ?? 0)),
    );
    return [`<p dir="auto">${escapeHtml(question)}</p>`, listRounds(rounds)];
  };
  const formatPoll = ({ kind, question, options, counts, laterRounds = [] }: AnsweredPoll) => {
    if (kind === 'goal') return [`<p>${escapeHtml(question)} ${formatPeople(counts[GOAL_MET] ?? 0)} did it.</p>`];
    const rounds = [counts, ...laterRounds].map((round) =>
      options.map(({ text, right }, index) => {
        const votes = round[index] ? ` ${formatPeople(round[index])} voted for it.` : '';
        return `${escapeHtml(text)}.${right ? ' <strong>This works in this run.</strong>' : ''}${votes}`;
      }),
    );
    return [`<p>${escapeHtml(question)}</p>`, listRounds(rounds)];
  };
  const day = new Intl.DateTimeFormat('en', { dateStyle: 'long' }).format(date);
  return [
    '<!doctype html>',
    `<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">`,
    `<title>${escapeHtml(title)}</title><style>${STYLE}</style></head><body>`,
    `<h1 dir="auto">${escapeHtml(title)}</h1>`,
    `<p>${day}. ${escapeHtml(describeLinks(baseUrl))}</p>`,
    ...section(
      'The runs',
      runs.flatMap((run) => [
        `<h3>${escapeHtml(run.title)}</h3>`,
        `<p>${link(run.opened, 'Play it')}${run.now === undefined ? '' : ` · ${link(run.now, 'with all the changes made to it')}`}</p>`,
        ...formatBet(run),
      ]),
    ),
    ...section(
      'The game',
      games.flatMap(({ title: name, rounds, policies }) => [
        `<p>${escapeHtml(name)}. A score is the customers’ total wait, and each person’s best counts.</p>`,
        list(
          rounds.map(
            ({ label, scores }) => `${escapeHtml(label)}: ${scores.length} finished, with ${scores.join(', ')} s.`,
          ),
        ),
        '<p>The policies, on the same jobs:</p>',
        list(policies.map(({ label, seconds }) => `${escapeHtml(label)}: ${seconds} s`)),
      ]),
    ),
    ...section(
      'On call',
      shifts.flatMap(({ scores, incidents }) => [
        `<p>${scores.length} finished${scores.length > 0 ? `, with ${scores.join(', ')} points` : ''}.</p>`,
        ...incidents.flatMap(({ title: name, playerCount, options, isHardest, isTiedForHardest }) => [
          `<p>${escapeHtml(name)}${isHardest ? ' (the hardest)' : isTiedForHardest ? ' (tied for hardest)' : ''}. ${playerCount} played, and tried this first:</p>`,
          list(
            options.map(
              ({ phrase, verdict, percent }) =>
                `${escapeHtml(phrase)}: ${percent}%.${verdict === 'fixes' ? ' <strong>This works.</strong>' : ''}`,
            ),
          ),
        ]),
      ]),
    ),
    ...section('Goals and choices', polls.flatMap(formatPoll)),
    ...section(
      'What people tried',
      tries.flatMap(({ goal, label, values }) => [
        `<p>${escapeHtml(goal)}</p>`,
        list(values.map(({ text, count }) => `${escapeHtml(label)}: ${escapeHtml(text)}. ${count} tried it.`)),
      ]),
    ),
    ...section(
      'What was written',
      sentences.flatMap(({ question, texts }) => [`<p>${escapeHtml(question)}</p>`, list(texts.map(escapeHtml))]),
    ),
    ...section(
      'The programs',
      programs.flatMap(({ title: name, levels, versions }) => [
        `<h3>${escapeHtml(name)}</h3>`,
        list(levels.map(escapeHtml)),
        ...versions.flatMap(({ caption, code }) => [`<p>${escapeHtml(caption)}</p>`, ...codeBlock(code)]),
      ]),
    ),
    ...section(
      'The rules',
      rules.flatMap(({ question, words, link: run, code }) => [
        `<p>${escapeHtml(question)} ${escapeHtml(words)}${run === undefined ? '' : ` ${link(run, 'Play it')}`}</p>`,
        ...codeBlock(code),
      ]),
    ),
    '</body></html>',
    '',
  ].join('\n');
}

/** Says where the links lead, and what they need there. */
const describeLinks = (baseUrl: string): string =>
  areLinksTemporary()
    ? `The links lead to the trainer’s computer, ${baseUrl}, and work only while you can reach Lockstep there. Each link holds its whole run: to replay it later, copy everything from “#” onwards and add it to the address of any other copy of Lockstep.`
    : `Each link replays its run exactly, at ${baseUrl}.`;

export const getSummaryFileName = (date: Date): string => `workshop-${date.toISOString().slice(0, 10)}.html`;

/** Pairs the answers for each text field with its question. */
export const groupAnswersByQuestion = (written: {
  readonly [field: string]: readonly string[];
}): SessionSummary['sentences'] =>
  Object.entries(textFields).flatMap(([field, question]) => {
    const texts = written[field] ?? [];
    return texts.length === 0 ? [] : [{ question, texts }];
  });
