import * as v from 'valibot';
import { pollSchema, submissionsSchema } from '../../live-protocol/messages.ts';
import { countBets } from '../../live-protocol/submissions.ts';
import { browserStorage, type DeviceStorage } from './browserStorage.ts';
import type { AnsweredPoll, PlayedRun } from './sessionLog.ts';

/* The record of a live session, as the presenter's browser stores it. It holds no participant's name. */

export const runSchema = v.object({
  title: v.string(),
  opened: v.string(),
  now: v.optional(v.string()),
  ask: v.string(),
  question: v.optional(v.string()),
  answers: v.pipe(v.array(v.object({ text: v.string(), right: v.optional(v.literal(true)) })), v.readonly()),
  /** The run was only shown. It is part of the summary if somebody has bet on it. */
  isUnplayed: v.optional(v.boolean()),
  /** Bet counts from a release that kept no submissions. */
  bets: v.optional(v.array(v.number())),
});

const recordSchema = v.object({
  version: v.literal(1),
  updatedAtMs: v.number(),
  /** The id of the lesson that was projected last. */
  lesson: v.string(),
  runs: v.array(runSchema),
  /** The goals and choices that were shown. Releases up to 1.3.0 have none. */
  polls: v.optional(v.pipe(v.array(pollSchema), v.readonly()), []),
  submissions: submissionsSchema,
  areActionsAllowed: v.boolean(),
  revealedQuestion: v.optional(v.string()),
  shownSentences: v.pipe(v.array(v.string()), v.readonly()),
});

export type WorkshopRecord = v.InferOutput<typeof recordSchema>;

export const EMPTY_RECORD: WorkshopRecord = {
  version: 1,
  updatedAtMs: 0,
  lesson: '',
  runs: [],
  polls: [],
  submissions: {},
  areActionsAllowed: false,
  shownSentences: [],
};

const KEY_PREFIX = 'lockstep.record.';
export const getRecordKey = (workshop: string): string => `${KEY_PREFIX}${workshop}`;

/** The storage returns the same object while its text is unchanged, so each is validated once. */
const parsed = new WeakMap<object, WorkshopRecord | undefined>();

/** Returns undefined if there is none, or if it is damaged or from a later release. */
export function readRecord(workshop: string, storage: DeviceStorage): WorkshopRecord | undefined {
  const stored = storage.read(getRecordKey(workshop));
  if (typeof stored !== 'object' || stored === null) return undefined;
  if (!parsed.has(stored)) {
    const result = v.safeParse(recordSchema, stored);
    parsed.set(stored, result.success ? result.output : undefined);
  }
  return parsed.get(stored);
}

/** The runs that were played or bet on, in the order in which they were opened. */
export function getRecordedRuns({ runs, submissions }: WorkshopRecord): PlayedRun[] {
  return runs.flatMap(({ isUnplayed, bets: earlierBets = [], ...run }) => {
    const bets = countBets(Object.values(submissions), run.ask);
    return isUnplayed && bets.length === 0 ? [] : [{ ...run, bets: bets.length > 0 ? bets : earlierBets }];
  });
}

/** The goals and choices that somebody has met or voted on, in the order in which they were shown. */
export const getRecordedPolls = ({ polls, submissions }: WorkshopRecord): AnsweredPoll[] =>
  polls
    .map((poll) => ({ ...poll, counts: countBets(Object.values(submissions), poll.key) }))
    .filter(({ counts }) => counts.length > 0);

const isEmptyRecord = (record: WorkshopRecord): boolean =>
  Object.keys(record.submissions).length === 0 && getRecordedRuns(record).length === 0;

/** The records in this browser that hold anything, the latest first. */
export function listRecords(): { readonly workshop: string; readonly record: WorkshopRecord }[] {
  return getStorageKeys()
    .filter((key) => key.startsWith(KEY_PREFIX))
    .map((key) => key.slice(KEY_PREFIX.length))
    .flatMap((workshop) => {
      const record = readRecord(workshop, browserStorage);
      return record === undefined || isEmptyRecord(record) ? [] : [{ workshop, record }];
    })
    .sort((a, b) => b.record.updatedAtMs - a.record.updatedAtMs);
}

function getStorageKeys(): string[] {
  try {
    return Object.keys(localStorage);
  } catch {
    return [];
  }
}
