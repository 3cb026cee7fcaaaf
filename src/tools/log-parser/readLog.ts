import { withoutVisibilityTimeout } from '#engine/simulation/log-evidence/finding.ts';
import type { Problem } from '#engine/simulation/scenarios/types.ts';
import { type ImportQuestion, LogParseError, UnknownFormatError } from './file/logParseError.ts';
import { type OnProgress, scaleProgress } from './file/progress.ts';
import { describeJoblessLog, hasLogLine, recognizeSystem } from './file/refusals.ts';
import { checkSize } from './file/sizeLimits.ts';
import { decodeLogText } from './file/text.ts';
import type { ImportReport } from './formats/importReport.ts';
import type { ParsedAttempts } from './formats/parsedAttempt.ts';
import type { ImportChoices } from './formats/table/cells.ts';
import type { ColumnMapping, ColumnRole } from './formats/table/columnRoles.ts';
import { type Column, describeColumns, detectColumns, sampleColumns } from './formats/table/columns.ts';
import { expandJsonColumns, isJson, readJson } from './formats/table/json.ts';
import { parseTable } from './formats/table/table.ts';
import { parseTableAttempts } from './formats/table/tableAttempts.ts';
import { unprefixJsonLines } from './formats/text/jsonRows.ts';
import { readJoblessLog, readTextLog } from './formats/text/readTextLog.ts';
import { parseTraceAttempts } from './formats/traces/traces.ts';
import { buildJobs } from './jobs/jobs.ts';
import { buildLog } from './replay/history/buildLog.ts';
import type { QueueLog } from './replay/history/log.ts';
import { toStartedJobs } from './replay/history/startedJobs.ts';
import { createReport, gatherFacts } from './report/createReport.ts';
import type { LogReport } from './report/logReport.ts';

/** A successfully parsed file. The user confirms it before anything plays. */
export type ParsedLog = {
  readonly ok: true;
  /** Empty for traces and text logs. */
  readonly columns: readonly Column[];
  readonly log: QueueLog;
  readonly logReport: LogReport;
  readonly report: ImportReport;
  /** Warnings for the user, one sentence each. */
  readonly warnings: readonly string[];
};

/**
 * A rejected file: where the problem is, and what was expected. Answering `question` or changing the column roles may
 * fix it.
 */
export type LogParseFailure = {
  readonly ok: false;
  readonly problem: Problem;
  readonly columns: readonly Column[];
  readonly question: ImportQuestion | undefined;
  /** The system that the file seems to come from. */
  readonly system?: string | undefined;
  /** A log with jobs or errors gets a report, even if it can't be replayed. */
  readonly report?: LogReport | undefined;
};

const SAMPLE_LENGTH = 200_000;

const toColumnMapping = (columnRoles: readonly (ColumnRole | undefined)[]): ColumnMapping =>
  Object.fromEntries(columnRoles.flatMap((role, column) => (role === undefined ? [] : [[role, column]])));

function reportJoblessLog(text: string): LogReport | undefined {
  const parsed = readJoblessLog(text);
  return parsed && createReport(gatherFacts(parsed, buildJobs(parsed.attempts, [])), parsed.findings ?? []);
}

/** Parses a queue's log. Bad input gives a failure result, not an exception. */
export function readLog(
  file: Uint8Array | string,
  choices: ImportChoices = {},
  onProgress: OnProgress = () => {},
): ParsedLog | LogParseFailure {
  let columns: readonly Column[] = [];
  let system: ReturnType<typeof recognizeSystem>;
  const warnings: string[] = [];
  /** Set while the file may still turn out to be a text log without jobs. */
  let unreadText: string | undefined;
  let columnLimitNote: string | undefined;
  // Each step has its own function, so that the memory of the step before it can be freed.
  const parse = (): ParsedAttempts => {
    const decoded = decodeLogText(file);
    checkSize(decoded);
    unreadText = decoded;
    system = recognizeSystem(decoded.slice(0, SAMPLE_LENGTH));
    const textLog = choices.columnRoles
      ? undefined
      : readTextLog(decoded, choices.dateOrder, warnings, scaleProgress(onProgress, 0, 0.8));
    if (textLog !== undefined) return textLog;
    const text = unprefixJsonLines(decoded);
    const onRows = scaleProgress(onProgress, 0.4, 0.5);
    const content = isJson(text) ? readJson(text, onRows) : parseTable(text, onRows);
    if ('traces' in content) return parseTraceAttempts(content, warnings);
    const table = expandJsonColumns(content);
    const samples = sampleColumns(table);
    columnLimitNote = table.columnLimitNote;
    warnings.push(...(table.warnings ?? []), ...(columnLimitNote ? [columnLimitNote] : []));
    const mapping = choices.columnRoles ? toColumnMapping(choices.columnRoles) : detectColumns(table, samples);
    columns = describeColumns(table, samples, mapping);
    onProgress(0.55);
    return parseTableAttempts(table, mapping, choices, warnings, scaleProgress(onProgress, 0.6, 0.75));
  };
  /** Set once the jobs are read, so that a log that can't be replayed still has it. */
  let logReport: LogReport | undefined;
  const group = () => {
    const parsed = parse();
    unreadText = undefined;
    const { attempts, clockFormat, report, findings = [], refusal } = parsed;
    onProgress(0.8);
    const parsedJobs = buildJobs(attempts, warnings);
    const facts = gatherFacts(parsed, parsedJobs);
    const jobs = toStartedJobs(parsedJobs, facts.fates, warnings);
    const lacksTimeout = parsed.missingSettings?.includes('visibilityTimeout');
    const own = lacksTimeout ? jobs.findings.map(withoutVisibilityTimeout) : jobs.findings;
    return { jobs: { ...jobs, findings: [...findings, ...own] }, facts, clockFormat, report, refusal };
  };
  try {
    const { jobs, facts, clockFormat, report, refusal } = group();
    logReport = createReport(facts, jobs.findings);
    if (refusal) throw refusal;
    onProgress(0.9);
    return { ok: true, columns, log: buildLog(jobs, warnings, clockFormat), logReport, report, warnings };
  } catch (error) {
    if (!(error instanceof LogParseError)) throw error;
    const { where, message, question } = error;
    // A system's own JSON lines make a table, in which the user may still find the job's column.
    const lacksJobs = columns.length > 0 && columns.every(({ meaning }) => meaning !== 'job') && !choices.columnRoles;
    if (error instanceof UnknownFormatError && !hasLogLine(unreadText?.slice(0, SAMPLE_LENGTH) ?? ''))
      system = undefined;
    const hint = system && describeJoblessLog(system);
    const sentence =
      hint && error instanceof UnknownFormatError ? hint : hint && lacksJobs ? `${hint} ${message}` : message;
    const isTable = columns.some(({ meaning }) => meaning === 'job');
    const report = unreadText === undefined || question || isTable ? logReport : reportJoblessLog(unreadText);
    return {
      ok: false,
      // A missing column may be among those that were left out.
      problem: { where, sentence: columnLimitNote ? `${columnLimitNote} ${sentence}` : sentence },
      columns,
      question,
      system: system?.name,
      ...(report && { report }),
    };
  }
}
