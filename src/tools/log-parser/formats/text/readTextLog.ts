import { sumBy } from '#common/utils/math.ts';
import { tryParseJson } from '#common/utils/values.ts';
import { LogParseError } from '../../file/logParseError.ts';
import { countLines, type OnProgress, scaleProgress, trackProgress } from '../../file/progress.ts';
import { type DateOrder, detectDateOrder } from '../../values/dates.ts';
import { listCutLine, type Omission } from '../omission.ts';
import type { ParsedAttempt, ParsedAttempts } from '../parsedAttempt.ts';
import { DirectionDetector } from './days.ts';
import { readEvents } from './events.ts';
import { fillMissingWorkers, fillStartsWithoutDurations } from './gaps.ts';
import { isTableRow } from './jsonRows.ts';
import { LineCounter } from './lineCounter.ts';
import { getTimestamp, unwrapRecord } from './lines.ts';
import { lacksId, pairEvents } from './pairing.ts';
import { type LogRecord, splitRecords } from './records.ts';
import { activeJob } from './systems/activeJob.ts';
import { SYSTEMS } from './systems/index.ts';
import { sidekiq } from './systems/sidekiq.ts';
import { type Calendar, findTimestamp, type Timestamp } from './timestamps.ts';
import { type LogSystem, reportsFailure } from './types.ts';
import { findUnlinkedRetryWarning, markUnlinkedFailures } from './unlinkedRetries.ts';
import { joinWrappedLines } from './wrappedLines.ts';

type Survey = {
  readonly system: LogSystem;
  readonly omissions: readonly Omission[];
  readonly isNewestFirst: boolean;
  /** The time of a job's line. */
  readonly sample: Timestamp | undefined;
  /** A timestamp for each date that may begin with the day or the month. */
  readonly dates: readonly string[];
};

/** For syslog, which writes no year. A leap year has every date, and one this early is never shown. */
const FALLBACK_YEAR = '1972';
const findYear = (text: string): string => /\b(20\d\d)-\d\d-\d\d/.exec(text.slice(0, 100_000))?.[1] ?? FALLBACK_YEAR;

const MAX_DIRECTION_SAMPLES = 5_000;
const MAX_ROW_SAMPLES = 200;
const MAX_ROWS_PER_EVENT = 5;

/** Every system reports an event in several words or in JSON. Most rows of a CSV have neither. */
const WORDS_OR_JSON = /[a-z:] |\s[a-z]|\{/i;

/** Finds the system that most lines are from, and how the file writes and orders its times. */
function surveyLog(records: Iterable<LogRecord>, calendar: Calendar): Survey | undefined {
  const candidates = SYSTEMS.map((system) => ({
    system,
    parse: system.createParser(),
    count: 0,
    arrivals: 0,
    starts: 0,
    failures: 0,
    /** Those that a line after the attempt's end reports. */
    lateFailures: 0,
  }));
  /** The systems that have a line which no other system reads. */
  const present = new Set<LogSystem>();
  const direction = new DirectionDetector();
  const dates = new Map<string, string>();
  let samples = 0;
  let sample: Timestamp | undefined;
  const rows = { count: 0, sampled: 0, ofTable: 0 };
  for (const record of records) {
    if (typeof record.content === 'string' && !WORDS_OR_JSON.test(record.content)) continue;
    const line = unwrapRecord(record);
    if (line === undefined) continue;
    let isMatched = false;
    let readerCount = 0;
    let owner: LogSystem | undefined;
    for (const candidate of candidates) {
      const event = candidate.parse(line);
      if (event !== undefined) readerCount++;
      if (typeof event !== 'object') continue;
      if (event.type === 'details') {
        if (reportsFailure(event) && candidate.failures === 0) candidate.lateFailures++;
        continue;
      }
      isMatched = true;
      if (event.isTentative) continue;
      owner = candidate.system;
      if (samples < MAX_DIRECTION_SAMPLES) direction.addEvent(event);
      candidate.count++;
      if (event.type === 'arrived') candidate.arrivals++;
      if (event.type === 'started') candidate.starts++;
      if (event.type === 'failed') candidate.failures++;
    }
    if (owner !== undefined && readerCount === 1) present.add(owner);
    if (!isMatched) {
      if (line.fields !== undefined && rows.count++ < MAX_ROW_SAMPLES) {
        rows.sampled++;
        if (isTableRow(line.fields)) rows.ofTable++;
      }
      continue;
    }
    const time = line.times[0] ?? findTimestamp(line.message) ?? '';
    const date = /^\d\d?[-/.]\d\d?[-/.]\d+/.exec(time)?.[0];
    if (date !== undefined) dates.set(date, time);
    const timestamp = samples++ < MAX_DIRECTION_SAMPLES ? getTimestamp(line, calendar) : undefined;
    if (timestamp !== undefined) direction.add(timestamp, line.source);
    sample ??= timestamp;
  }
  const best = candidates.reduce((a, b) => ((b.count - a.count || b.failures - a.failures) > 0 ? b : a));
  // Sidekiq logs the jobs that ActiveJob does, and may run others too. But only ActiveJob logs their arrival.
  const runner = candidates.find((candidate) => candidate.system === sidekiq)!;
  const knowsMore =
    runner.starts > best.starts || (runner.starts > 0 && runner.starts === best.starts && !best.arrivals);
  const { system, count } = best.system === activeJob && knowsMore ? runner : best;
  // A few of a system's lines between an application's own JSON rows don't make the file that system's log.
  const tableRowCount = (rows.count * rows.ofTable) / Math.max(1, rows.sampled);
  if (count === 0 || tableRowCount > count * MAX_ROWS_PER_EVENT) return undefined;
  present.delete(system);
  if (system === sidekiq) present.delete(activeJob);
  if (system === activeJob && runner.starts === best.starts) present.delete(sidekiq);
  const leftOut = Array.from(present, ({ name }) => name);
  const failedCount = sumBy(candidates, (other) =>
    present.has(other.system) ? other.failures + other.lateFailures : 0,
  );
  const omissions =
    leftOut.length > 0 ? [{ kind: 'otherSystems', read: system.name, leftOut, failedCount } as const] : [];
  return { system, omissions, sample, isNewestFirst: direction.isNewestFirst, dates: [...dates.values()] };
}

/** The last line, if it has no line break, says nothing that we know, and names a job whose end it may have been. */
function findCutLine(
  text: string,
  last: LogRecord | undefined,
  attempts: readonly ParsedAttempt[],
): number | undefined {
  if (typeof last?.content !== 'string' || last.content.endsWith('\r') || !text.endsWith(last.content))
    return undefined;
  const words = new Set(last.content.split(/[\s[\]()=",]+|:(?= |$)|JID-/));
  const isCut =
    (last.content.startsWith('{') && tryParseJson(last.content) === undefined) ||
    attempts.some(({ end, job, jobType = job }) => end === undefined && (words.has(job) || words.has(jobType)));
  return isCut ? last.number : undefined;
}

/** Reads what the workers of a known system print. Undefined if the text has no such line. */
export function readTextLog(
  file: string,
  dateOrder: DateOrder | undefined,
  warnings: string[],
  onProgress: OnProgress,
): ParsedAttempts | undefined {
  const wrapped = joinWrappedLines(file);
  const text = wrapped?.text ?? file;
  const records = splitRecords(text);
  const lineCount = countLines(text);
  const track = (lines: Iterable<LogRecord>, from: number, to: number) =>
    trackProgress(lines, lineCount, scaleProgress(onProgress, from, to));
  const year = findYear(text);
  const survey = records && surveyLog(track(records.read(false), 0, 0.45), { order: dateOrder ?? 'month first', year });
  if (records === undefined || survey === undefined) return undefined;
  const { system, omissions, isNewestFirst, dates } = survey;
  const { order, writtenDate } = (dateOrder ? { order: dateOrder } : detectDateOrder(dates)) ?? {};
  if (order === undefined)
    throw new LogParseError('file', `Does “${dates[0]}” begin with the day or with the month?`, {
      about: 'dateOrder',
      answers: ['day first', 'month first'],
    });
  const counter = new LineCounter();
  const lines = track(records.read(isNewestFirst), 0.45, 1);
  const { events, clockFormat, findings, errorLines, unreadLines, lastUnread } = readEvents(
    lines,
    survey,
    { order, year },
    counter,
  );
  if (events.length === 0)
    throw new LogParseError(
      'file',
      `These lines of ${system.name} have no times: expected a time on each, as “docker compose logs -t” and “kubectl logs --timestamps” add.`,
    );
  const loggedIds = new Set(events.map(({ event }) => event.jobId));
  const isPairedByOrder = events.some((timed) => lacksId(timed) && timed.event.type === 'started');
  const paired = fillMissingWorkers(pairEvents(events, counter));
  if (paired.every(({ startedMs, endedMs }) => (startedMs ?? endedMs) === undefined))
    throw new LogParseError(
      'file',
      `These lines of ${system.name} have no end of any job, and no start: expected the lines in which a worker reports each job’s outcome.`,
    );
  const filled = fillStartsWithoutDurations(system.adjust?.(paired, warnings) ?? paired, warnings);
  const attempts = markUnlinkedFailures(filled, loggedIds, system);
  for (const line of unreadLines.listDoubtful(attempts)) counter.doubt(line);
  const retryWarning = findUnlinkedRetryWarning(attempts, loggedIds, system);
  if (retryWarning !== undefined) warnings.unshift(retryWarning);
  return {
    attempts,
    clockFormat: clockFormat && { ...clockFormat, ...(writtenDate && { writtenDate }) },
    findings,
    errorLines,
    isPairedByOrder,
    missingSettings: system.missingSettings,
    omissions: [
      ...(wrapped ? [{ kind: 'wrappedLines', width: wrapped.width } as const] : []),
      ...omissions,
      ...listCutLine(findCutLine(text, lastUnread, attempts)),
    ],
    report: counter.toReport(system.name, records.unit),
  };
}

const NO_SYSTEM: LogSystem = { name: 'a text log', jobLayout: /(?!)/, createParser: () => () => undefined };

/** Reads a log in which no job starts or ends, for its errors and its arrivals. Undefined if it has neither. */
export function readJoblessLog(text: string): ParsedAttempts | undefined {
  const records = splitRecords(text);
  if (records === undefined) return undefined;
  const calendar = { order: 'month first', year: findYear(text) } as const;
  const { system = NO_SYSTEM, isNewestFirst = false, sample } = surveyLog(records.read(false), calendar) ?? {};
  const counter = new LineCounter();
  const { events, ...read } = readEvents(records.read(isNewestFirst), { system, sample }, calendar, counter);
  const hasTimedError = read.errorLines.entries.some(({ atMs, level }) => atMs !== undefined && level !== undefined);
  if (!hasTimedError && !events.some(({ event }) => event.type === 'arrived')) return undefined;
  return { ...read, attempts: pairEvents(events, counter), report: counter.toReport(system.name, records.unit) };
}
