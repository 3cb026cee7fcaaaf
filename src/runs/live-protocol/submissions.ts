import { LIVE_LIMITS } from './limits.ts';
import type {
  ExerciseScore,
  Submission,
  SubmissionChange,
  Submissions,
  SubmittedProgram,
  TextAnswers,
} from './messages.ts';

/*
 * A submission is everything that one participant has handed in. The participant, the server and the presenter each
 * hold a copy, and merge entry by entry. So a copy may be sent any number of times, and nothing is counted twice.
 */

export const EMPTY_SUBMISSION: Submission = { bets: {}, sentences: {}, results: [] };

export const isEmptySubmission = (submission: Submission): boolean =>
  Object.values(submission).every((entries = []) => Object.keys(entries).length === 0);

/** Merges two records, and keeps the last `maxEntries` keys. */
function mergeEntries<Value>(
  older: Readonly<Record<string, Value>> | undefined,
  newer: Readonly<Record<string, Value>> | undefined,
  combine: (older: Value, newer: Value) => Value,
  maxEntries: number,
): Record<string, Value> | undefined {
  const merged = new Map(Object.entries(older ?? {}));
  for (const [key, value] of Object.entries(newer ?? {})) merged.set(key, combine(merged.get(key) ?? value, value));
  return merged.size === 0 ? undefined : Object.fromEntries([...merged].slice(-maxEntries));
}

const addValues = (older: number[], newer: number[]): number[] =>
  [...new Set([...older, ...newer])].slice(0, LIVE_LIMITS.maxTriedValues);

type Tries = NonNullable<Submission['shifts']>[string];

/** A play only ever adds tries, so any others are from an earlier moment or from a second play. */
const keepFirstPlay = (older: Tries, newer: Tries): Tries =>
  older.every((ids, incident) => ids.every((id, index) => newer[incident]?.[index] === id)) ? newer : older;

/** An entry of `newer` replaces the one for the same question, text field or exercise. Solved dares, tried values, tries and best scores stay. */
export function mergeSubmissions(older: Submission, newer: Partial<Submission>): Submission {
  const { bets, sentences, results = [] } = newer;
  const isReplaced = (old: ExerciseScore) => results.some(({ exercise }) => exercise === old.exercise);
  const dares = [...new Set([...(older.dares ?? []), ...(newer.dares ?? [])])].slice(0, LIVE_LIMITS.maxSolvedDares);
  const programs = (newer.programs ?? []).reduce(addProgram, older.programs ?? []);
  const scores = mergeEntries(older.scores, newer.scores, Math.min, LIVE_LIMITS.maxScores);
  const triedValues = mergeEntries(older.triedValues, newer.triedValues, addValues, LIVE_LIMITS.maxSettings);
  const shifts = mergeEntries(older.shifts, newer.shifts, keepFirstPlay, LIVE_LIMITS.maxShifts);
  return limitSize({
    bets: { ...older.bets, ...bets },
    sentences: Object.fromEntries(
      Object.entries({ ...older.sentences, ...sentences }).slice(-LIVE_LIMITS.maxTextAnswers),
    ),
    results: [...older.results.filter((old) => !isReplaced(old)), ...results],
    ...(dares.length > 0 && { dares }),
    ...(programs.length > 0 && { programs }),
    ...(scores && { scores }),
    ...(triedValues && { triedValues }),
    ...(shifts && { shifts }),
  });
}

/** The newer code replaces the older with its failure and recording, but a passed level stays passed. */
function addProgram(
  programs: SubmittedProgram[],
  { program, passed, code, failure, link }: SubmittedProgram,
): SubmittedProgram[] {
  const older = findSubmittedProgram({ programs }, program);
  const hasCode = code !== undefined && code.length <= LIVE_LIMITS.maxProgramLength;
  const merged = {
    program,
    passed: [...new Set([...(older?.passed ?? []), ...passed])].slice(0, LIVE_LIMITS.maxLevels),
    ...(hasCode && { code }),
    ...(failure && { failure: { ...failure, sentence: failure.sentence.slice(0, LIVE_LIMITS.maxFailureLength) } }),
    ...(hasCode && link !== undefined && { link }),
  };
  return [...programs.filter((entry) => entry !== older), merged].slice(-LIVE_LIMITS.maxPrograms);
}

export const findSubmittedProgram = (
  submission: Pick<Submission, 'programs'> | undefined,
  id: string,
): SubmittedProgram | undefined => submission?.programs?.find(({ program }) => program === id);

export const collectPrograms = (submissions: readonly Submission[]): SubmittedProgram[] =>
  submissions.flatMap(({ programs = [] }) => programs);

/** The number of participants who have passed a level. */
export const countPassed = (programs: readonly SubmittedProgram[], programId: string, levelId: string): number =>
  programs.filter(({ program, passed }) => program === programId && passed.includes(levelId)).length;

/** Merges a participant's change, which may also name a single bet or result. */
export function applyChange(submission: Submission, { bet, tried, ...lists }: SubmissionChange): Submission {
  return mergeSubmissions(mergeSubmissions(submission, lists), {
    bets: bet?.ask ? { [bet.ask]: bet.place } : {},
    results: tried ? [tried] : [],
  });
}

/** Drops the oldest programs' recordings, their code, the longest results, and then the oldest bets, until it fits one message. */
function limitSize(submission: Submission): Submission {
  const fits = (candidate: Submission) => JSON.stringify(candidate).length <= LIVE_LIMITS.maxSubmissionLength;
  let limited = submission;
  for (const [index, { link: _, ...withoutLink }] of (submission.programs ?? []).entries()) {
    if (fits(limited)) return limited;
    limited = { ...limited, programs: limited.programs?.with(index, withoutLink) };
  }
  for (const [index, { program, passed }] of (submission.programs ?? []).entries()) {
    if (fits(limited)) return limited;
    limited = { ...limited, programs: limited.programs?.with(index, { program, passed }) };
  }
  for (const longest of submission.results.toSorted((a, b) => b.link.length - a.link.length)) {
    if (fits(limited)) return limited;
    limited = { ...limited, results: limited.results.filter((result) => result !== longest) };
  }
  // Halving keeps the cost of an oversized message low.
  for (let bets = Object.entries(limited.bets); bets.length > 0 && !fits(limited);) {
    bets = bets.slice(Math.ceil(bets.length / 2));
    limited = { ...limited, bets: Object.fromEntries(bets) };
  }
  return limited;
}

export const countBets = (submissions: readonly Submission[], ask: string): number[] =>
  countAnswers(submissions.flatMap(({ bets }) => (ask !== '' && Object.hasOwn(bets, ask) ? [bets[ask]!] : [])));

/** How often each answer was chosen, up to the last one that anybody chose. */
export function countAnswers(choices: readonly number[]): number[] {
  return Array.from(
    { length: Math.max(-1, ...choices) + 1 },
    (_, at) => choices.filter((choice) => choice === at).length,
  );
}

/** The number of participants who have solved each dare. */
export function countSolvedDares(submissions: readonly Submission[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const id of submissions.flatMap(({ dares = [] }) => dares)) counts.set(id, (counts.get(id) ?? 0) + 1);
  return counts;
}

const findEntry = <Value>(entries: Readonly<Record<string, Value>> | undefined, key: string): Value | undefined =>
  entries !== undefined && Object.hasOwn(entries, key) ? entries[key] : undefined;

/** Each participant's best score in a game's round, the best first. */
export const collectScores = (submissions: readonly Submission[], roundKey: string): number[] =>
  submissions.flatMap(({ scores }) => findEntry(scores, roundKey) ?? []).sort((a, b) => a - b);

/** The number of participants who have tried this value of a goal's setting. */
export const countTries = (submissions: readonly Submission[], settingKey: string, value: number): number =>
  submissions.filter(({ triedValues }) => findEntry(triedValues, settingKey)?.includes(value)).length;

/** An empty text is a withdrawn answer. */
export function collectSentences(submissions: readonly Submission[]): TextAnswers {
  const byField = new Map<string, string[]>();
  for (const [field, text] of submissions.flatMap(({ sentences }) => Object.entries(sentences)))
    byField.set(field, [...(byField.get(field) ?? []), ...(text === '' ? [] : [text])]);
  return Object.fromEntries(byField);
}

/** Splits submissions into batches that each fit into one message of the presenter. */
export function splitIntoBatches(submissions: Submissions): Submissions[] {
  const batches: { [id: string]: Submission }[] = [];
  let length = Number.POSITIVE_INFINITY;
  for (const [id, submission] of Object.entries(submissions)) {
    const added = JSON.stringify({ [id]: submission }).length;
    if (length + added > LIVE_LIMITS.maxSubmissionLength) {
      batches.push({});
      length = 0;
    }
    batches.at(-1)![id] = submission;
    length += added;
  }
  return batches;
}
