import { memoize } from '#common/utils/memoize.ts';
import { takeFirst } from '../collections/lists.ts';
import { parseEventType, splitIdentifier } from '../values/eventTypes.ts';
import {
  createOutcomeParser,
  hasError,
  isEmptyCell,
  isErrorResult,
  isLevelColumn,
  isSuccessFlag,
  looksLikeFailure,
} from '../values/outcomes.ts';
import type { ParsedAttempt } from './parsedAttempt.ts';
import type { ReportBuilder } from './reportBuilder.ts';
import type { ColumnMapping } from './table/columnRoles.ts';
import type { Row, Table } from './table/table.ts';
import { SYSTEMS } from './text/systems/index.ts';
import type { LineParser, LogLine, LogSystem } from './text/types.ts';

/*
 * A clean verdict needs evidence. This file judges what the readers didn't use: a line or a cell is either known to be
 * harmless, or reported, because it may hide a failure.
 */

const MAX_LINE_LENGTH = 2_000;

/** A long line's name or payload lies between its beginning and its status. */
const shorten = (text: string): string =>
  text.length > MAX_LINE_LENGTH ? text.slice(0, MAX_LINE_LENGTH / 2) + text.slice(-MAX_LINE_LENGTH / 2) : text;

/** Whether any system writes such a line about a job. */
export const hasJobLayout = (text: string): boolean => SYSTEMS.some(({ jobLayout }) => jobLayout.test(shorten(text)));

const isEvent = (parsed: ReturnType<LineParser>): boolean => typeof parsed === 'object' && !parsed.isTentative;

/** Collects the lines that have a job's layout, but that no system reads. */
export class UnreadLines {
  private readonly lines: { readonly number: number; readonly text: string }[] = [];

  constructor(private readonly reader: LogSystem) {}

  /** `reader` found no event in this line. */
  add(line: LogLine): void {
    const text = shorten(line.fields ? `${JSON.stringify(line.fields)} ${line.message}` : line.message);
    const owners = SYSTEMS.filter(({ jobLayout }) => jobLayout.test(text));
    // The lines that another system reads are counted as that system's.
    const isUnreadBy = (system: LogSystem) => system === this.reader || !isEvent(system.createParser()(line));
    if (owners.length > 0 && owners.every(isUnreadBy)) this.lines.push({ number: line.number, text });
  }

  /** An application may imitate the layout, so a line is harmless if it names no failure, and a job whose every attempt is done. */
  listDoubtful(attempts: readonly ParsedAttempt[]): readonly number[] {
    if (this.lines.length === 0) return [];
    const doneIds = new Set(attempts.map(({ job }) => job));
    for (const { job, end } of attempts) if (end !== 'done') doneIds.delete(job);
    const isDoneId = (word: string) => /\D/.test(word) && doneIds.has(word);
    const isHarmless = (text: string) => !looksLikeFailure(text) && text.split(/JID-|[^\w-]+/).some(isDoneId);
    return this.lines.filter(({ text }) => !isHarmless(text)).map(({ number }) => number);
  }
}

/** What a cell says against its row's success. A row that `disagrees` is left out, and an `unreadable` one is kept. */
type Objection = 'disagrees' | 'unreadable' | undefined;

/* Column names, as lower-case words without a prefix such as “job”. */
const toName = (header: string): string =>
  splitIdentifier(header.slice(0, 100))
    .join(' ')
    .replace(/^(?:(?:job|task|run|final|execution|attempt|processing|worker|last(?! (?:err|exc|fail))) )+/, '');
const STATUS_NAME = /^(?:outcome|status|state|state name)$/;
const RESULT_NAME = /^(?:result|ergebnis|verdict|conclusion|resolution|disposition)$/;
const ERROR_NAME =
  /^(?:(?:has |is )?(?:err|errors?|exception|fehler|traceback|stack ?trace)|fail(?:ed|ure) reason)(?: ?(?:message|msg|text|code|class|type|name|details?))?$/;
/** A setting, a route, or something about earlier attempts. */
const HARMLESS_NAME = /\b(?:last|prev|previous|prior|old|from|count|max|limit|rate|on|ignore|expected|queue|topic)\b/;
const ABOUT_OUTCOME = /\b(?:status|state|result|outcome|response)\b/;

/** A value that is a failure in any column. */
const FAILED = /^(?:job|task)?[ ._:-]?(?:fail(?:ed|ure)?|error(?:ed)?|crashed|timed[ _]?out)(?:$|: )/i;
const FAILURE_WORD =
  /(?<!\b(?:no|without|0) )\b(?:errors?|fail(?:ed|ures?)?|exceptions?|crashed|killed|aborted|timed out|false)\b(?![:=] ?0)/i;
/** A job's return value: JSON, a path, or a number that is no flag. */
const DATA = /^[[{]|^\S*(?:\/\S*|\.[a-z]{2,4})$|^(?![01]$)\d[\d.,]*$/;
const SAMPLE_SIZE = 200;

const isFailure = (value: string): boolean => parseEventType(value) === 'failed' || FAILURE_WORD.test(value);

type Judge = (value: string) => Objection;

const judgeStatus: Judge = (value) => {
  if (isFailure(value)) return 'disagrees';
  return parseEventType(value) === 'done' || /^2\d\d$/.test(value) ? undefined : 'unreadable';
};

/** The job may have handled its error. */
const judgeError: Judge = (value) =>
  hasError(value) && !/^(?:ok|success|no errors?)$/i.test(value) ? 'unreadable' : undefined;

/** A result is a status, unless it is the job's return value. */
function createResultJudge(values: readonly string[]): Judge {
  const numbers = values.filter((value) => /^\d/.test(value));
  const hasHttpCodes = numbers.includes('200') && numbers.every((value) => /^[2-5]\d\d$/.test(value));
  const hasCounts = !hasHttpCodes && numbers.some((value) => DATA.test(value));
  return (value) => {
    const isData = /^[\d.,]+$/.test(value) ? hasCounts : DATA.test(value);
    if (!isData) return judgeStatus(value);
    return isErrorResult(value) ? 'unreadable' : undefined;
  };
}

/** How to judge a column's values. Undefined if the column is harmless. */
function chooseJudge({ headers, rows, payloadColumns }: Table, column: number): Judge | undefined {
  const name = toName(headers[column]!);
  if (payloadColumns?.includes(column) || isLevelColumn(name) || HARMLESS_NAME.test(name)) return undefined;
  if (ERROR_NAME.test(name)) return judgeError;
  if (STATUS_NAME.test(name)) return judgeStatus;
  if (RESULT_NAME.test(name)) return createResultJudge(takeFirst(rows, SAMPLE_SIZE).map(({ cells }) => cells[column]!));
  const parse = /reason|error|exception/.test(name) ? undefined : createOutcomeParser(name);
  if (parse)
    return (value) => {
      const end = parse(value);
      if (end !== undefined) return end === 'failed' ? 'disagrees' : undefined;
      // A column such as `completed` may hold a count or a time.
      return /^\d/.test(value) && !/code|status/.test(name) ? undefined : judgeStatus(value);
    };
  // Any other column may be about something else than the job, so it never takes a success away.
  const isAboutOutcome = ABOUT_OUTCOME.test(name);
  return (value) =>
    FAILED.test(value) || (isAboutOutcome && !DATA.test(value) && isFailure(value)) ? 'unreadable' : undefined;
}

/**
 * Checks a finished row that isn't known to have failed, and reports it if a cell speaks against its success. Returns
 * whether the row is kept. `isRetry`: its error may be that of an earlier attempt.
 */
export type SuccessCheck = (
  row: Row,
  facts: { readonly hasKnownStatus: boolean; readonly isRetry: boolean },
) => boolean;

const NO_CLEAR_OUTCOME = 'have no clear outcome';

export function createSuccessCheck(table: Table, columns: ColumnMapping, report: ReportBuilder): SuccessCheck {
  const { headers } = table;
  const { error: _, outcome, ...roles } = columns;
  const isEventTable = columns.event !== undefined;
  // Beside an event, the outcome is a second opinion too.
  const read = [...Object.values(roles), isEventTable ? undefined : outcome];
  const others = headers.flatMap((_, column) => {
    const judge = read.includes(column) ? undefined : chooseJudge(table, column);
    return judge ? [{ column, judge: memoize(judge), isError: judge === judgeError }] : [];
  });
  // A column that is empty throughout has no role.
  const unusedStatus = others.find(({ column }) => STATUS_NAME.test(toName(headers[column]!)))?.column;
  const isFilled = (column: number) => table.rows.some(({ cells }) => !isEmptyCell(cells[column]!));
  const flag = others.find(({ column }) => isSuccessFlag(toName(headers[column]!)) && isFilled(column))?.column;
  // Without these, a finished row has no verdict, or has lost one that the other rows have.
  const required = isEventTable ? [] : [outcome === undefined ? unusedStatus : undefined, flag];
  const isQualified = memoize((value) => FAILURE_WORD.test(value) && parseEventType(value) === 'done');
  const hasWords = outcome !== undefined && createOutcomeParser(headers[outcome]!) === undefined;

  return ({ line, cells }, { hasKnownStatus, isRetry }) => {
    const object = (column: number, objection: Objection) => {
      report.doubt(line, { column: headers[column]!, value: cells[column]! });
      if (objection === 'disagrees') report.skip(NO_CLEAR_OUTCOME, line);
      return objection !== 'disagrees';
    };
    if (!isEventTable && outcome !== undefined && (!hasKnownStatus || (hasWords && isQualified(cells[outcome]!))))
      return object(outcome, 'disagrees');
    let unreadable: number | undefined;
    for (const { column, judge, isError } of others) {
      const objection = isEmptyCell(cells[column]!) || (isError && isRetry) ? undefined : judge(cells[column]!);
      if (objection === 'disagrees') return object(column, objection);
      if (objection === 'unreadable') unreadable ??= column;
    }
    unreadable ??= required.find((column) => column !== undefined && isEmptyCell(cells[column]!));
    return unreadable === undefined || object(unreadable, 'unreadable');
  };
}
