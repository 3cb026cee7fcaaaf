import { formatCounted } from '#common/format/format.ts';
import { memoize } from '#common/utils/memoize.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import { type ImportQuestion, LogParseError } from '../../file/logParseError.ts';
import { type OnProgress, trackProgress } from '../../file/progress.ts';
import {
  type ClockFormat,
  type DateOrder,
  type DetectedDates,
  detectClockFormat,
  detectDateOrder,
  diagnoseTimestamp,
  parseTimestampMs,
} from '../../values/dates.ts';
import { type DurationUnit, detectGroupSeparator, detectUnitMs, parseDurationMs } from '../../values/durations.ts';
import { type JobEventType, parseEventType } from '../../values/eventTypes.ts';
import { parseRetryStatus } from '../../values/nextRetry.ts';
import { createOutcomeParser, hasError, isDeletion, isEmptyCell, isErrorColumn } from '../../values/outcomes.ts';
import { createSuccessCheck } from '../evidence.ts';
import type { ReportBuilder } from '../reportBuilder.ts';
import {
  type ColumnMapping,
  type ColumnRole,
  findClassColumn,
  getRoleCandidates,
  TIMESTAMP_ROLES,
} from './columnRoles.ts';
import { createDayResolver } from './midnight.ts';
import type { Row, Table } from './table.ts';
import { isTotalRow } from './totalRows.ts';

/** The user's overrides for what is otherwise inferred from the file. */
export type ImportChoices = {
  /** The role of each column, if it has one. */
  readonly columnRoles?: readonly (ColumnRole | undefined)[];
  readonly dateOrder?: DateOrder;
  readonly durationUnit?: DurationUnit;
  /** The meaning of unrecognised status words. */
  readonly words?: { readonly [word: string]: JobEventType };
};

export type CellReader = {
  /** Yields each row except totals, and counts its unreadable cells for `describeIgnoredCells`. Call it once. */
  readRows(): Iterable<Row>;
  text(role: ColumnRole, row: Row): string;
  worker(row: Row): string | undefined;
  jobType(row: Row): string | undefined;
  /** A column's name in quotes. */
  name(role: ColumnRole): string;
  timestamp(role: ColumnRole, row: Row): number | undefined;
  durationMs(row: Row): number | undefined;
  /** The row's event type; undefined for an unrecognised word. */
  eventType(row: Row): JobEventType | 'nothing' | undefined;
  /** The attempt's outcome, or undefined if the file doesn't say. Without an end time, it may still be running. */
  end(row: Row, hasTime: boolean): 'done' | 'failed' | undefined;
  /** Whether a finished row that isn't known to have failed may be used. If not, it is reported as left out. */
  confirmSuccess(row: Row): boolean;
  /** The question about a status that is unknown, or that is more frequent than any known success. */
  askAboutStatus(): LogParseError | undefined;
  /** Whether the outcome column reports a failure. */
  saysFailed(row: Row): boolean;
  /** Some tables have a column for the time of a failure, beside that for the time of a success. */
  failedAtMs(row: Row): number | undefined;
  errorMessage(row: Row): string | undefined;
  clockFormat(): ClockFormat | undefined;
  attemptNumber(row: Row): number | undefined;
  /** One sentence for each column with unreadable cells that were read as empty. It names the first of them. */
  describeIgnoredCells(): readonly string[];
  error(row: Row, sentence: string, question?: ImportQuestion): LogParseError;
};

/** Placeholders for a missing timestamp, as written by databases, .NET and programs that use Unix time. */
export const isNullTimestamp = (text: string): boolean =>
  isEmptyCell(text) || /^(?:0|0000-00-00.*|0001-01-01.*|1970-01-01[T ]00:00:00(?:\.0+)?Z?)$/.test(text);

/** Unlike a null, which a waiting or running job has, these stand where a value should be. */
const isUnavailable = (text: string): boolean => /^(?:n\/a|nan)$/i.test(text);

const parseAttemptNumber = (text: string): number | undefined =>
  /^\d/.test(text) ? Number.parseInt(text, 10) : undefined;

/** A status such as `retry_scheduled` or `exhausted` follows only a failure. */
const parseRetryOutcome = (status: string): 'failed' | undefined =>
  parseRetryStatus(status) === undefined ? undefined : 'failed';

/** Such an event fails only an attempt that is running: a waiting job may be rescheduled too. */
const parseRetryEvent = (event: string): JobEventType | undefined =>
  parseRetryStatus(event) === 'announced' ? 'delayed' : parseRetryOutcome(event);

const UNITS = { seconds: 1_000, milliseconds: 1 };

/** Counts the unreadable cells of a column. */
type ColumnCheck = {
  readonly column: number;
  readonly expected: string;
  readonly isIgnored: (value: string) => boolean;
  count: number;
  first: Row | undefined;
};

/** A column needs `isReadable` only if its reader passes over bad values without reporting them. */
function checkColumn(
  column: number | undefined,
  expected: string,
  isReadable = (_value: string) => true,
): ColumnCheck[] {
  if (column === undefined || column < 0) return [];
  const isIgnored = (value: string) => isUnavailable(value) || !(isReadable(value) || isEmptyCell(value));
  return [{ column, expected, isIgnored, count: 0, first: undefined }];
}

function* readColumns({ rows }: Table, columns: readonly number[]): Generator<string> {
  for (const { cells } of rows) for (const column of columns) yield cells[column]!;
}

export function createCellReader(
  table: Table,
  columns: ColumnMapping,
  choices: ImportChoices,
  report: ReportBuilder,
  onProgress: OnProgress,
): CellReader {
  const getHeader = (role: ColumnRole) => table.headers[columns[role] ?? -1] ?? '';
  const text = (role: ColumnRole, row: Row) => {
    const column = columns[role];
    return column === undefined ? '' : (row.cells[column] ?? '');
  };
  // All rows of a worker share one string.
  const toWorker = memoize((value) => value || undefined);
  const classColumn = findClassColumn(table.headers, columns);
  const toJobType = memoize((value) => (isEmptyCell(value) ? undefined : value));
  const name = (role: ColumnRole) => describeValue(getHeader(role));
  const refusal = ({ line }: Row, sentence: string, question?: ImportQuestion) =>
    new LogParseError(`${table.rowLabel.toLowerCase()} ${line}`, `${table.rowLabel} ${line}: ${sentence}`, question);
  const customWords = new Map(Object.entries(choices.words ?? {}));
  const toKnownType = memoize((value) => customWords.get(value) ?? parseEventType(value));
  const toEventType = memoize((value) => toKnownType(value) ?? parseRetryEvent(value));
  const parseOutcome = createOutcomeParser(getHeader('outcome'));
  const toOutcome = (value: string) => parseOutcome?.(value) ?? toKnownType(value) ?? parseRetryOutcome(value);
  let hasSuccess: boolean | undefined;
  const namesSuccess = () => (hasSuccess ??= table.rows.some((row) => toOutcome(text('outcome', row)) === 'done'));
  const hasErrorOutcome = isErrorColumn(getHeader('outcome'));
  const failedAtColumn = table.headers.findIndex((header) =>
    /^(?:failed|discarded|errored)[ _]?(?:at|on)$/i.test(header),
  );

  const timeColumns = TIMESTAMP_ROLES.flatMap((role) => columns[role] ?? []);
  const dates: DetectedDates | undefined = choices.dateOrder
    ? { order: choices.dateOrder }
    : detectDateOrder(readColumns(table, timeColumns));
  if (dates === undefined) {
    const findDate = ({ cells }: Row) =>
      timeColumns.map((column) => cells[column]!).find((value) => detectDateOrder([value])?.writtenDate);
    let row: Row | undefined;
    for (row of table.rows) if (findDate(row)) break;
    throw refusal(row!, `does ${describeValue(findDate(row!))} begin with the day or with the month?`, {
      about: 'dateOrder',
      answers: ['day first', 'month first'],
    });
  }
  const { order, writtenDate } = dates;
  const resolveDay = createDayResolver(table.rows, timeColumns);
  const unitMs = choices.durationUnit === undefined ? detectUnitMs(getHeader('lasted')) : UNITS[choices.durationUnit];
  let grouping: { readonly separator: ReturnType<typeof detectGroupSeparator> } | undefined;
  const findGroupSeparator = () => {
    grouping ??= { separator: detectGroupSeparator(readColumns(table, [columns.lasted!]), unitMs) };
    return grouping.separator;
  };
  const countsRetries = /retr[yi]/i.test(getHeader('attempt'));
  const needsDurations = columns.started === undefined || columns.ended === undefined;

  const checks = [
    ...timeColumns.flatMap((column) => checkColumn(column, 'date with a time')),
    ...(timeColumns.includes(failedAtColumn)
      ? []
      : checkColumn(
          failedAtColumn,
          'date with a time',
          (value) => isNullTimestamp(value) || parseTimestampMs(value, order) !== undefined,
        )),
    ...(hasErrorOutcome ? [] : checkColumn(columns.outcome, 'outcome')),
    ...checkColumn(columns.event, 'event'),
    ...checkColumn(columns.lasted, 'duration', (value) => parseDurationMs(value, unitMs) !== undefined),
    ...checkColumn(columns.attempt, 'attempt number', (value) => parseAttemptNumber(value) !== undefined),
  ];

  const checkSuccess = createSuccessCheck(table, columns, report);
  const attemptNumber = (row: Row) => {
    const number = parseAttemptNumber(text('attempt', row));
    return number !== undefined && countsRetries ? number + 1 : number;
  };
  // A column that was found by its values may name only the failures.
  const mayBeBlank = !parseOutcome && !getRoleCandidates(getHeader('outcome')).some(({ role }) => role === 'outcome');
  let firstUnknown: Row | undefined;
  let firstUnclear: Row | undefined;
  let clearLead = 0;

  const isKnownSuccess = (value: string) =>
    toOutcome(value) === 'done' || isDeletion(value) || (isEmptyCell(value) && mayBeBlank && !namesSuccess());

  function describeIgnored({ column, expected, count, first }: ColumnCheck) {
    if (first === undefined) return [];
    const cell = `${describeValue(table.headers[column])} is ${describeValue(first.cells[column])}`;
    const more = count > 1 ? ` and ${formatCounted(count - 1, 'more such cell')}` : '';
    return [`${table.rowLabel} ${first.line}: ${cell}, which is no ${expected}. We read it${more} as empty.`];
  }

  return {
    *readRows() {
      for (const row of trackProgress(table.rows, table.rows.length, onProgress)) {
        if (isTotalRow(row, table, columns)) {
          report.skip('hold a total instead of a job', row.line, toKnownType(text('outcome', row)) === 'failed');
          continue;
        }
        for (const check of checks) {
          if (!check.isIgnored(row.cells[check.column]!)) continue;
          check.first ??= row;
          check.count++;
          if (check.column === failedAtColumn && !isUnavailable(row.cells[check.column]!)) report.doubt(row.line);
        }
        yield row;
      }
    },
    text,
    worker: (row) => toWorker(text('worker', row)),
    jobType: (row) => (classColumn === undefined ? undefined : toJobType(row.cells[classColumn] ?? '')),
    name,
    error: refusal,
    timestamp(role, row) {
      const value = text(role, row);
      if (isNullTimestamp(value)) return undefined;
      const ms = parseTimestampMs(value, order);
      if (ms !== undefined) return resolveDay(ms, row);
      const hint = diagnoseTimestamp(value);
      throw refusal(
        row,
        `${name(role)} is ${describeValue(value)}, which is no date with a time.${hint ? ` ${hint}` : ''}`,
      );
    },
    durationMs(row) {
      const value = text('lasted', row);
      if (isEmptyCell(value)) return undefined;
      const ms = parseDurationMs(value, unitMs, findGroupSeparator);
      if (ms === undefined && !needsDurations) return undefined;
      if (ms === undefined) throw refusal(row, `${name('lasted')} is ${describeValue(value)}, which is no duration.`);
      if (ms !== 'unit') return ms;
      throw refusal(row, `${name('lasted')} is ${describeValue(value)}. Are these seconds or milliseconds?`, {
        about: 'durationUnit',
        answers: ['seconds', 'milliseconds'],
      });
    },
    attemptNumber,
    confirmSuccess(row) {
      const value = text('outcome', row);
      const hasKnownStatus = columns.outcome === undefined || isKnownSuccess(value);
      if (hasKnownStatus) clearLead++;
      else if (!isEmptyCell(value)) {
        clearLead--;
        firstUnclear ??= row;
        if (toOutcome(value) === undefined) firstUnknown ??= row;
      }
      return checkSuccess(row, { hasKnownStatus, isRetry: (attemptNumber(row) ?? 1) > 1 });
    },
    askAboutStatus() {
      const row = firstUnknown ?? (clearLead < 0 ? firstUnclear : undefined);
      if (row === undefined || columns.event !== undefined) return undefined;
      const word = text('outcome', row);
      return refusal(row, `${name('outcome')} is ${describeValue(word)}. Does that mean done or failed?`, {
        about: 'word',
        word,
        answers: ['done', 'failed'],
      });
    },
    describeIgnoredCells: () => checks.flatMap(describeIgnored),
    eventType: (row) => toEventType(text('event', row)),
    failedAtMs(row) {
      const value = failedAtColumn < 0 ? undefined : row.cells[failedAtColumn];
      const ms = value === undefined || isNullTimestamp(value) ? undefined : parseTimestampMs(value, order);
      return ms === undefined ? undefined : resolveDay(ms, row);
    },
    errorMessage(row) {
      const value = [text('error', row), hasErrorOutcome ? text('outcome', row) : ''].find(hasError);
      return value === undefined || /^(?:true|t|yes|1)$/i.test(value) ? undefined : value;
    },
    saysFailed: (row) => columns.outcome !== undefined && toOutcome(text('outcome', row)) === 'failed',
    clockFormat() {
      for (const row of table.rows)
        for (const role of ['started', 'ended', 'at', 'arrived'] as const)
          if (!isNullTimestamp(text(role, row)))
            return { ...detectClockFormat(text(role, row)), ...(writtenDate && { writtenDate }) };
      return undefined;
    },
    end(row, hasTime) {
      if (columns.outcome === undefined) return undefined;
      const value = text('outcome', row);
      const eventType = toOutcome(value);
      // Unless the table has another word for a success, a deletion may be the job's acknowledgement.
      if (isDeletion(value) && hasTime && namesSuccess()) return 'failed';
      if (hasErrorOutcome && eventType === 'done' && !hasTime) return undefined;
      if (eventType === 'nothing' && hasTime && isErrorColumn(getHeader('error')) && hasError(text('error', row)))
        return 'failed';
      if (eventType === 'done' || eventType === 'failed') return eventType;
      const isUnknown = eventType === undefined && !isEmptyCell(value);
      if (!hasTime && (isUnknown || /^stalled$/i.test(value))) report.doubt(row.line);
      return undefined;
    },
  };
}
