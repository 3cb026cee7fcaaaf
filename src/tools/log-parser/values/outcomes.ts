import { splitIdentifier } from './eventTypes.ts';

/* Outcomes that only make sense with their column's name: flags, exit codes, error messages and log levels. */

export const isEmptyCell = (text: string): boolean => text === '' || /^(?:-|null|none|nil|nan|n\/a|\\N)$/i.test(text);

const MAX_NAME_LENGTH = 60;
const toWords = (name: string): string => splitIdentifier(name.slice(0, MAX_NAME_LENGTH)).join(' ');

/** Whether the name suggests a column that is empty, false or 0 on success. */
export const isErrorColumn = (name: string): boolean =>
  /reason|error|exception|fehler/i.test(name) ||
  /^(?:err\b|(?:is |has |did )?fail(?:ed|ure)?$|(?:exit|return) ?(?:code|status)$|(?:exit|rc)$)/.test(toWords(name));

export const hasError = (value: string): boolean =>
  !isEmptyCell(value) && !/^(?:0|false|f|no?|\[\]|\{\})$/i.test(value);

export const isSuccessFlag = (name: string): boolean =>
  /^(?:is |was )?(?:succe[a-z]*|ok|passed|done|completed?)$/.test(toWords(name));
export const isLevelColumn = (name: string): boolean =>
  /^(?:(?:log )?level(?: ?name)?|lvl|severity(?: text)?)$/.test(toWords(name));
const isHttpStatusColumn = (name: string): boolean =>
  /^(?:http|response|result|status) ?(?:status|code|status code)$/.test(toWords(name));

export type OutcomeParser = (value: string) => 'done' | 'failed' | undefined;

/** Undefined if the name says nothing about how to read the column's values. */
export function createOutcomeParser(name: string): OutcomeParser | undefined {
  if (isErrorColumn(name)) return (value) => (hasError(value) ? 'failed' : 'done');
  const match =
    (done: RegExp, failed: RegExp): OutcomeParser =>
    (value) => {
      if (done.test(value)) return 'done';
      return failed.test(value) ? 'failed' : undefined;
    };
  if (isSuccessFlag(name)) return match(/^(?:1|t|true|y|yes)$/i, /^(?:0|f|false|n|no)$/i);
  if (isHttpStatusColumn(name)) return match(/^(?:0|[23]\d\d)$/, /^[45]\d\d$/);
  if (isLevelColumn(name)) return match(/^(?:trace|debug|info|notice|warn|[1-4]0$)/i, /^(?:err|fatal|crit|[56]0$)/i);
  return undefined;
}

/** Hangfire's state for a job that was given up or removed. Other queues delete a job to acknowledge it. */
export const isDeletion = (value: string): boolean => /^deleted$/i.test(value);

/** A job that was withdrawn. If it hadn't started, there was no attempt. */
export const isCancellation = (value: string): boolean =>
  isDeletion(value) || /(?:cancell?ed|revoked)$/i.test(value.slice(-20));

export const isWaitingStatus = (value: string): boolean =>
  /^(?:scheduled|delayed|pending|waiting|(?:en)?queued|available)$/i.test(value);

export const looksLikeFailure = (text: string): boolean =>
  /fail|error|exception|fatal|crash|kill|panic|time[d _-]*out|fehler/i.test(text);

/** A job may catch its error, and return it: as a field, as a text or as the exception itself. */
const ERROR_RESULT =
  /^\{.{0,200}?['"](?:(?:status|state|result)['"]: ?u?['"](?:error|fail)|(?:success|ok)['"]: ?false|(?:errors?|error_message|exception)['"]: ?(?:true|u?['"][^'"]|[[{][^\]}]))|^u?['"](?:error|failed|failure)\b(?!:? \d)|^[\w.]{0,150}(?:Error|Exception)\(/i;

export const isErrorResult = (result: string): boolean => ERROR_RESULT.test(result);
