import type { LogFinding } from '#engine/simulation/log-evidence/finding.ts';
import type { ClockFormat } from '../../values/dates.ts';
import { UnreadLines } from '../evidence.ts';
import type { ErrorLines } from '../logEntry.ts';
import { isDamagedRow } from '../table/otherLines.ts';
import { DayResolver, shiftToNearestDay } from './days.ts';
import { ErrorLineScanner } from './errorLines.ts';
import { isFailedRow } from './jsonRows.ts';
import type { LineCounter } from './lineCounter.ts';
import { getTimestamp, unwrapRecord } from './lines.ts';
import { readPrintedError } from './printedErrors.ts';
import { QueueErrors } from './queueErrors.ts';
import type { LogRecord } from './records.ts';
import { removeRepeats } from './repeats.ts';
import { type Calendar, type Timestamp, ZONE_STEP_MS } from './timestamps.ts';
import { type LogSystem, reportsFailure, type TimedEvent } from './types.ts';

export const NOT_ABOUT_A_JOB = 'are not about a job';

/** Microsoft's console logger writes the time, level and category on the line above the message. */
const CONSOLE_HEADER = /(?:trce|dbug|info|warn|fail|crit): \S{1,300}\[\d+\]$/;
const MAX_SEARCHED_LENGTH = 1_000;

type SourceState = {
  atMs?: number;
  tick: number;
  /** Its latest event, if that is a failure whose error is still unknown. */
  unexplained?: TimedEvent | undefined;
};

export type LoggedEvents = {
  readonly events: TimedEvent[];
  readonly clockFormat: ClockFormat | undefined;
  readonly findings: readonly LogFinding[];
  readonly errorLines: ErrorLines;
  readonly unreadLines: UnreadLines;
  /** The last record, if the system doesn't know it. */
  readonly lastUnread: LogRecord | undefined;
};

/** Turns records, oldest first, into a system's events in order of time. Counts the lines that are neither an event nor an error. */
export function readEvents(
  records: Iterable<LogRecord>,
  { system, sample }: { readonly system: LogSystem; readonly sample: Timestamp | undefined },
  calendar: Calendar,
  counter: LineCounter,
): LoggedEvents {
  const parse = system.createParser();
  const queueErrors = new QueueErrors();
  const errorLines = new ErrorLineScanner(system);
  const unreadLines = new UnreadLines(system);
  const days = new DayResolver(sample);
  const states = new Map<string | undefined, SourceState>();
  const events: TimedEvent[] = [];
  let first: Timestamp | undefined;
  let firstOfAnyLine: Timestamp | undefined;
  let lastUnread: LogRecord | undefined;
  for (const record of records) {
    const line = unwrapRecord(record);
    if (line === undefined) continue;
    counter.total++;
    const { number, message, fields, source, times } = line;
    const state = states.get(source) ?? { tick: 0 };
    states.set(source, state);
    const timestamp = getTimestamp(line, calendar);
    const logLine = { number, message, fields, source, times, atMs: timestamp?.ms };
    const parsed = parse(logLine);
    lastUnread = parsed === undefined ? record : undefined;
    if (parsed === 'unread') {
      counter.skip(number, 'have a word that we don’t know', true);
      continue;
    }
    const isUsed = typeof parsed === 'object' ? !(parsed.isTentative && parsed.type === 'started') : parsed === 'echo';
    if (!isUsed) unreadLines.add(logLine);
    if (typeof parsed !== 'object') {
      // Between rare jobs, only the worker's other lines show that a day has passed.
      if (timestamp?.hasDate === false && first?.hasDate === false && line.times.length > 0)
        days.resolve(timestamp, source);
      // Text that is copied from a console's table has each time on the line above its message.
      else if (timestamp !== undefined && message === '' && fields === undefined) days.resolve(timestamp, source);
      else if (timestamp !== undefined && CONSOLE_HEADER.test(message.slice(0, MAX_SEARCHED_LENGTH))) {
        first ??= timestamp;
        days.resolve(timestamp, source);
      }
      const printed = parsed === undefined && state.unexplained && readPrintedError(logLine, state.unexplained);
      firstOfAnyLine ??= timestamp;
      errorLines.add(line, timestamp && days.estimate(timestamp, source), printed ? printed.event : parsed);
      const error = errorLines.findError(line);
      const isQueueError = queueErrors.addLine(logLine, parsed !== undefined || error?.isKnown === true);
      if (printed && !isQueueError) events.push(printed);
      else if (!isQueueError && error === undefined)
        counter.skip(number, parsed === undefined ? NOT_ABOUT_A_JOB : 'say nothing new about a job');
      const isJobRow = () => (fields ? isFailedRow(fields) : message.startsWith('{"') && isDamagedRow(message));
      if (parsed === undefined && isJobRow()) counter.doubt(number);
      // Only the very next line can be a failure's error.
      if (parsed === undefined && message !== '') state.unexplained = undefined;
      continue;
    }
    first ??= timestamp;
    const atMs = timestamp ? days.resolve(timestamp, source) : days.getLatestMs(source);
    const entries = errorLines.add(line, timestamp && atMs, parsed);
    if (atMs !== state.atMs) state.tick++;
    state.atMs = atMs;
    if (parsed.type !== 'details' || parsed.error !== undefined) state.unexplained = undefined;
    if (atMs === undefined) {
      const isJobLine = parsed.type !== 'details' && !parsed.isTentative;
      counter.skip(number, 'have no time', isJobLine || reportsFailure(parsed));
      continue;
    }
    const event =
      parsed.arrivedMs === undefined || timestamp?.hasYear
        ? parsed
        : { ...parsed, arrivedMs: shiftToNearestDay(parsed.arrivedMs, atMs) };
    const isRounded = (timestamp ?? first)?.hasFraction === false;
    const timed = { event, atMs, isRounded, line: number, source, tick: state.tick, ...(entries && { entries }) };
    events.push(timed);
    queueErrors.addEvent(timed);
    // With threads, the next line may be any thread's.
    const mayPrintError = event.error === undefined && !event.mayRepeat && event.thread === undefined;
    if (event.type === 'failed' && mayPrintError) state.unexplained = timed;
  }
  events.sort((a, b) => a.atMs - b.atMs);
  first ??= firstOfAnyLine;
  return {
    events: alignArrivals(removeRepeats(events, first?.hasFraction ?? false, counter)),
    clockFormat: first && { hasDate: first.hasYear, utcOffsetMinutes: first.utcOffsetMinutes },
    findings: queueErrors.toFindings(),
    errorLines: errorLines.finish(),
    unreadLines,
    lastUnread,
  };
}

const MAX_ZONE_STEPS = 56;
const MAX_CLOCK_SKEW_MS = 60_000;

/** A message gives its arrival in UTC, while the line's time may be local. The shortest wait shows the difference. */
function alignArrivals(events: TimedEvent[]): TimedEvent[] {
  const shortestMs = events.reduce(
    (min, { event: { arrivedMs }, atMs }) => (arrivedMs === undefined ? min : Math.min(min, atMs - arrivedMs)),
    Number.POSITIVE_INFINITY,
  );
  const steps = Math.floor((shortestMs + MAX_CLOCK_SKEW_MS) / ZONE_STEP_MS);
  const offsetMs = steps * ZONE_STEP_MS;
  const isZone = steps < 0 || (steps >= 4 && steps <= MAX_ZONE_STEPS && shortestMs - offsetMs <= MAX_CLOCK_SKEW_MS);
  if (!isZone) return events;
  return events.map((timed) => {
    const { arrivedMs } = timed.event;
    return arrivedMs === undefined ? timed : { ...timed, event: { ...timed.event, arrivedMs: arrivedMs + offsetMs } };
  });
}
