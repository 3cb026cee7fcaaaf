import { formatCounted } from '#common/format/format.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import { LogParseError } from '../../file/logParseError.ts';
import { parseDisposalStatus } from '../../values/disposal.ts';
import type { JobEventType } from '../../values/eventTypes.ts';
import { isCancellation, isDeletion } from '../../values/outcomes.ts';
import { findOverlappingStarts } from '../overlappingStarts.ts';
import type { ParsedAttempt } from '../parsedAttempt.ts';
import type { ReportBuilder } from '../reportBuilder.ts';
import type { CellReader } from './cells.ts';
import type { ColumnMapping } from './columnRoles.ts';
import { removeDuplicates } from './duplicates.ts';
import { LoggedJob } from './loggedJob.ts';
import type { RetryReader } from './retryCells.ts';
import type { Row, Table } from './table.ts';

type Event = {
  readonly line: number;
  readonly row: Row;
  readonly atMs: number;
  readonly job: string;
  readonly worker: string | undefined;
  readonly eventType: JobEventType;
};

const END_EVENTS: readonly JobEventType[] = ['done', 'failed'];

/** A sentence such as “connection failed” may be about anything. */
const isOtherSentence = (event: string): boolean => event.includes(' ') && !/job|task|message|attempt/i.test(event);

/** Parses one event per row and sorts them by time. Some programs list the newest first. */
function parseEvents(table: Table, cells: CellReader, report: ReportBuilder, warnings: string[]): readonly Event[] {
  const events: Event[] = [];
  const unknown: Row[] = [];
  for (const row of cells.readRows()) {
    const atMs = cells.timestamp('at', row);
    const job = cells.text('job', row);
    const eventType = isDeletion(cells.text('event', row)) ? 'failed' : cells.eventType(row);
    const isFailure = eventType === 'failed' || cells.saysFailed(row);
    const isJobFailure = isFailure && eventType !== undefined && eventType !== 'nothing';
    if (job === '') report.skip('name no job', row.line, isJobFailure && !isOtherSentence(cells.text('event', row)));
    else if (eventType === 'nothing') report.skip('say nothing about an attempt', row.line, isFailure);
    else if (atMs === undefined) report.skip('have no time', row.line, true);
    else if (eventType === undefined) {
      report.skip('have a word that we don’t know', row.line, true);
      unknown.push(row);
    }
    // "Finished" may come with a status that says how.
    else if (eventType !== 'done' || isFailure || cells.confirmSuccess(row))
      events.push({
        line: row.line,
        row,
        atMs,
        job,
        worker: cells.worker(row),
        eventType: eventType === 'done' && isFailure ? 'failed' : eventType,
      });
  }
  const [firstUnknown] = unknown;
  const word = firstUnknown && cells.text('event', firstUnknown);
  // A log without end events is accepted if all its words are known: the queue may be stuck.
  if (events.length === 0 || (unknown.length > 0 && !events.some(({ eventType }) => END_EVENTS.includes(eventType))))
    throw new LogParseError(
      'columns',
      `${cells.name('event')} never says that a job ended: expected words such as done, completed or failed.`,
      word === undefined ? undefined : { about: 'word', word, answers: ['arrived', 'started', 'done', 'failed'] },
    );
  if (firstUnknown !== undefined)
    warnings.push(
      `${table.rowLabel} ${firstUnknown.line}: we don’t know what ${describeValue(word)} means, and leave out ${formatCounted(unknown.length, 'row')} with such words.`,
    );
  const unique = removeDuplicates(
    events,
    {
      getKeyTime: ({ atMs }) => atMs,
      getKey: ({ job, eventType, worker }) => [job, eventType, worker],
      getTime: ({ atMs }) => atMs,
    },
    warnings,
  );
  report.skipRemoved('repeat an earlier one', events, unique);
  const isNewestFirst = unique[0]!.atMs > unique.at(-1)!.atMs;
  return (isNewestFirst ? unique.toReversed() : unique).toSorted((a, b) => a.atMs - b.atMs);
}

/** Builds attempts from a table with one row per job event: arrival, start or end. */
export function parseEventRows(
  table: Table,
  columns: ColumnMapping,
  cells: CellReader,
  readRetry: RetryReader,
  report: ReportBuilder,
  warnings: string[],
): readonly ParsedAttempt[] {
  const events = parseEvents(table, cells, report, warnings);
  const hasDuration = columns.lasted !== undefined;
  const startEvent = hasDuration || events.some(({ eventType }) => eventType === 'started') ? 'started' : 'received';
  const logsSuccesses = events.some(({ eventType }) => eventType === 'done');
  const jobs = new Map<string, LoggedJob>();
  const attempts: ParsedAttempt[] = [];
  const overlapping = findOverlappingStarts(events, ({ job, atMs, worker, eventType }) => {
    if (eventType === startEvent) return { job, atMs, worker, type: 'started' };
    // A further failure may be only a notice, such as “dead”.
    return eventType === 'done' ? { job, atMs, worker, type: eventType } : undefined;
  });
  for (const event of events) {
    const { row, atMs, job, worker, eventType } = event;
    const end = eventType === 'done' || eventType === 'failed' ? eventType : undefined;
    const isArrival = end === undefined && eventType !== startEvent && eventType !== 'delayed';
    let logged = jobs.get(job);
    // A deletion ends no attempt. If a success follows, it was the job's acknowledgement.
    if (isDeletion(cells.text('event', row))) {
      if (logged?.isRunning !== true || logsSuccesses) logged?.discard(atMs);
      continue;
    }
    // An id may be reused for a new job once the old one is done.
    if (logged === undefined || (isArrival && logged.isDone)) {
      logged?.finish();
      logged = new LoggedJob(job, attempts);
      jobs.set(job, logged);
    }
    logged.jobType ??= cells.jobType(row);
    logged.line = event.line;
    const arrivedMs = isArrival ? atMs : cells.timestamp('arrived', row);
    if (eventType === 'delayed' || (isArrival && logged.hasArrived)) logged.requeue(atMs);
    if (eventType === 'delayed' || isArrival) logged.setNextRetry('announced');
    if (arrivedMs !== undefined) logged.arrive(arrivedMs);
    if (eventType === startEvent) logged.start({ atMs, worker, isOverlapping: overlapping.has(event) });
    else if (end !== undefined) {
      const getDurationMs = () => (hasDuration ? cells.durationMs(row) : undefined);
      const isWithdrawn =
        (logged.hasArrived || logged.hasEndedInFailure) &&
        !logged.isRunning &&
        isCancellation(cells.text('event', row)) &&
        !getDurationMs();
      const nextRetry = end === 'failed' ? readRetry.getNextRetry(row, atMs) : undefined;
      // A row such as “retrying” or “dead” may follow the row of the failure, and is then no further attempt.
      const isNotice = nextRetry !== undefined && logged.hasEndedInFailure;
      if (!isWithdrawn && !isNotice) logged.end(atMs, worker, end, getDurationMs, cells.errorMessage(row));
      if (isWithdrawn) logged.setNextRetry('ruledOut');
      else if (nextRetry !== undefined) logged.setNextRetry(nextRetry);
      if (end === 'failed')
        logged.disposal =
          parseDisposalStatus(cells.text('event', row)) ?? parseDisposalStatus(cells.text('outcome', row));
    }
    logged.markSeen(atMs);
  }
  for (const logged of jobs.values()) logged.finish();
  return attempts;
}
