import * as v from 'valibot';
import { pollSchema, submissionsSchema } from '#runs/live-protocol/messages.ts';
import { migrateWorkshopRecord, readReleasedSessionLog } from '../../state/migrations/room.ts';
import {
  type AnsweredPoll,
  listAnsweredPolls,
  listPlayedRuns,
  type PlayedRun,
  runSchema,
} from '../room/recordedRuns.ts';
import { browserStorage, type DeviceStorage } from './browserStorage.ts';
import { closedBetsSchema, countRecordedBets, listLaterRoundKeys } from './closedBets.ts';
import { closedShiftsSchema } from './closedShifts.ts';

/* The record of a live session, as the presenter's browser stores it. It holds no participant's name. */

const listOf = <Entries extends v.ObjectEntries>(entries: Entries) => v.pipe(v.array(v.object(entries)), v.readonly());

const gamesSchema = listOf({
  title: v.string(),
  rounds: listOf({ key: v.string(), label: v.string() }),
  policies: listOf({ label: v.string(), seconds: v.number() }),
});

const settingsSchema = listOf({
  key: v.string(),
  goal: v.string(),
  label: v.string(),
  values: listOf({ value: v.number(), text: v.string() }),
});

const recordSchema = v.object({
  version: v.literal(1),
  updatedAtMs: v.number(),
  /** The id of the lesson that was projected last. */
  lesson: v.string(),
  runs: v.array(runSchema),
  /** The keys of the questions that the projector has asked. */
  asked: v.pipe(v.array(v.string()), v.readonly()),
  /** The goals and choices that were shown. */
  polls: v.pipe(v.array(pollSchema), v.readonly()),
  /** The games and the goals' settings that were shown. */
  games: gamesSchema,
  settings: settingsSchema,
  submissions: submissionsSchema,
  /** The bets as they stood when each run started. */
  closedBets: closedBetsSchema,
  closedShifts: v.optional(closedShiftsSchema),
  askedAgain: v.optional(v.array(v.string())),
  areActionsAllowed: v.boolean(),
  revealedQuestion: v.optional(v.string()),
  shownSentences: v.pipe(v.array(v.string()), v.readonly()),
});

export type WorkshopRecord = v.InferOutput<typeof recordSchema>;

const EMPTY_RECORD: WorkshopRecord = {
  version: 1,
  updatedAtMs: 0,
  lesson: '',
  runs: [],
  asked: [],
  polls: [],
  games: [],
  settings: [],
  submissions: {},
  closedBets: [],
  areActionsAllowed: false,
  shownSentences: [],
};

/** For a session that has no stored record. */
export function createRecord(workshop: string): WorkshopRecord {
  const migrated = v.safeParse(recordSchema, { ...EMPTY_RECORD, ...readReleasedSessionLog(workshop) });
  return migrated.success ? migrated.output : EMPTY_RECORD;
}

const KEY_PREFIX = 'lockstep.record.';
export const getRecordKey = (workshop: string): string => `${KEY_PREFIX}${workshop}`;

/** The storage returns the same object while its text is unchanged, so each is validated once. */
const parsed = new WeakMap<object, WorkshopRecord | undefined>();

/** Returns undefined if there is none, or if it is damaged or from a later release. */
export function readRecord(workshop: string, storage: DeviceStorage): WorkshopRecord | undefined {
  const stored = storage.read(getRecordKey(workshop));
  if (typeof stored !== 'object' || stored === null) return undefined;
  if (!parsed.has(stored)) {
    const result = v.safeParse(recordSchema, migrateWorkshopRecord(stored));
    parsed.set(stored, result.success ? result.output : undefined);
  }
  return parsed.get(stored);
}

function addLaterRounds<Entry>(record: WorkshopRecord, entry: Entry, ask: string): Entry {
  const laterRounds = listLaterRoundKeys(record, ask)
    .map((key) => countRecordedBets(record, key))
    .filter((counts) => counts.length > 0);
  return laterRounds.length === 0 ? entry : { ...entry, laterRounds };
}

export const getRecordedRuns = (record: WorkshopRecord): PlayedRun[] =>
  listPlayedRuns(record.runs, record.asked, (key) => countRecordedBets(record, key)).map((run) =>
    addLaterRounds(record, run, run.ask),
  );

export const getRecordedPolls = (record: WorkshopRecord): AnsweredPoll[] =>
  listAnsweredPolls(record.polls, (key) => countRecordedBets(record, key)).map((poll) =>
    addLaterRounds(record, poll, poll.key),
  );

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
