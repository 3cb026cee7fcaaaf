import { describePolicy, type ImportedLog } from '../log-parser/index.ts';
import type { LogParseFailure } from '../log-parser/readLog.ts';

/** Control characters could move the cursor, retitle the window or reorder the line. */
const replaceControls = (text: string): string =>
  text.replaceAll('\t', ' ').replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, '?');

/** The indented lines that follow a log's summary on standard error. */
export function formatLogOverview({ overview, settings, assumed, maxDelayMs }: ImportedLog): string {
  const { period, cut, lines, notes, errors, workersCaveat } = overview;
  const policy = `Settings: ${describePolicy(settings, assumed, maxDelayMs)}`;
  const errorLines = errors.length === 0 ? [] : ['Errors:', ...errors.map((error) => `  ${error}`)];
  return [period, cut, policy, workersCaveat, ...lines, ...notes, ...errorLines]
    .filter((line) => line !== undefined)
    .map((line) => `  ${replaceControls(line)}`)
    .join('\n');
}

/** Why a log was refused, and where to find the query that exports a readable one. */
export function formatLogRefusal({ problem, system }: LogParseFailure): string {
  const hint = system === undefined ? '“logs” prints export queries' : `“logs ${system}” prints its export query`;
  return `${problem.sentence} The command ${hint}.`;
}
