import * as v from 'valibot';
import { isObject } from '#common/utils/values.ts';
import { pollSchema } from '#runs/live-protocol/messages.ts';
import { migrateHandRecord } from '../../state/migrations/room.ts';
import { saveFile } from '../../state/saveFile.ts';
import { readStored, writeStored } from '../../state/storage.ts';
import { listAnsweredPolls, listPlayedRuns, runSchema } from './recordedRuns.ts';
import {
  getSummaryFileName,
  groupAnswersByQuestion,
  renderSessionSummary,
  type SessionSummary,
} from './sessionSummary.ts';

/* The record of a lesson that is projected without a live server. Each lesson has its own. */

export const MAX_HANDS = 999;

const countSchema = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_HANDS));

const handRecordSchema = v.object({
  updatedAtMs: v.number(),
  runs: v.array(runSchema),
  /** The keys of the questions that the projector has asked. */
  asked: v.pipe(v.array(v.string()), v.readonly()),
  polls: v.pipe(v.array(pollSchema), v.readonly()),
  /** The numbers that the trainer has entered, by the key of the bet or the choice. */
  counts: v.record(v.string(), v.pipe(v.array(countSchema), v.readonly())),
  /** What the trainer has typed for the room, by text field. */
  texts: v.record(v.string(), v.string()),
});

export type HandRecord = v.InferOutput<typeof handRecordSchema>;

const EMPTY_RECORD: HandRecord = { updatedAtMs: 0, runs: [], asked: [], polls: [], counts: {}, texts: {} };
const NO_COUNTS: readonly number[] = [];

export const getHandRecordKey = (lessonId: string): string => `lockstep.hands.${lessonId}`;

/** The storage returns the same object while its text is unchanged, and so must `readHandRecord`. */
const records = new WeakMap<object, HandRecord>();

export function readHandRecord(lessonId: string): HandRecord {
  const stored = readStored(getHandRecordKey(lessonId), isObject);
  if (stored === undefined) return EMPTY_RECORD;
  if (!records.has(stored)) {
    const migrated = migrateHandRecord(stored);
    records.set(stored, v.is(handRecordSchema, migrated) ? migrated : EMPTY_RECORD);
  }
  return records.get(stored)!;
}

export function updateHandRecord(lessonId: string, getChange: (record: HandRecord) => Partial<HandRecord>): void {
  const record = readHandRecord(lessonId);
  const next = { ...record, ...getChange(record) };
  if (JSON.stringify(next) !== JSON.stringify(record))
    writeStored(getHandRecordKey(lessonId), { ...next, updatedAtMs: Date.now() });
}

export function deleteHandRecord(lessonId: string): void {
  writeStored(getHandRecordKey(lessonId), undefined);
}

/** Empty if the trainer has entered nothing, or only zeros. */
export function getHandCounts({ counts }: HandRecord, key: string): readonly number[] {
  const entered = counts[key];
  return entered?.some((count) => count > 0) ? entered : NO_COUNTS;
}

export function summarizeHandRecord(record: HandRecord, title: string): SessionSummary {
  const getCounts = (key: string) => getHandCounts(record, key);
  return {
    title,
    date: new Date(record.updatedAtMs || Date.now()),
    runs: listPlayedRuns(record.runs, record.asked, getCounts),
    formatBets: (bets) => `${bets} bet on it.`,
    polls: listAnsweredPolls(record.polls, getCounts),
    formatPeople: String,
    sentences: groupAnswersByQuestion(
      Object.fromEntries(Object.entries(record.texts).map(([field, text]) => [field, text.trim() ? [text] : []])),
    ),
    programs: [],
    rules: [],
  };
}

/** Downloads a lesson's record as a page. */
export function saveHandRecord(lessonId: string, title: string): void {
  const summary = summarizeHandRecord(readHandRecord(lessonId), title);
  saveFile(getSummaryFileName(summary.date), renderSessionSummary(summary), 'text/html');
}
