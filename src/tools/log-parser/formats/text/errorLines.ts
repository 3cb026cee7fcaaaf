import { DISCARDED_PHRASE, parseDisposalLine } from '../../values/disposal.ts';
import { MAX_MESSAGE_LENGTH } from '../../values/errorMessages.ts';
import { isErrorResult } from '../../values/outcomes.ts';
import type { DisposalNotice, ErrorLines, Level, LogEntry } from '../logEntry.ts';
import { EnclosedEntries } from './enclosedEntries.ts';
import { splitLevel } from './levels.ts';
import type { UnwrappedLine } from './lines.ts';
import { ZONE_STEP_MS } from './timestamps.ts';
import type { JobEvent, LineParser, LogSystem } from './types.ts';

/* Finds the errors in any text log by their level and their shape. The report attaches them to jobs afterwards. */

const THREAD = /\b(?:\w{0,12}Worker-\d+(?::\d+)?|MainProcess|Beat)\b|(?<=\bTID-|\btid=)-?\w+/;
const FRAME = /^\s*(?:File "|at \S+.*[:(]|#\d+ |(?:from )?\S+:\d+:in |(?:Stack|Exception) trace:|\[stacktrace\])/;
const TRACEBACK = /^\W{0,8}(?:Exception Group )?Traceback \(most recent call last\)/;
const CHAIN = /^(?:During handling of|The above exception)|^"""|ExceptionWithTraceback|RemoteTraceback/;
const EXCEPTION = /^(?:[A-Z]\w*|\w+(?:\.\w+)+)(?:: |:?$)/;
/** A line without a level, as a runtime or a child process prints it. */
const PRINTED_ERROR =
  /^ {0,4}[\w.:\\]{0,150}(?:Error|Exception)\b(?![.=])|^(?=\S).{0,80}?\b(?:error|fatal|exception): |^(?:Killed|Segmentation fault)\b|\bjob:exception\b/i;
/** A message that opens like this is an error at any level. Rails puts its tags first. */
const FAILURE_OPENING = new RegExp(
  String.raw`^ {0,6}(?:\[[^\]]{1,80}\] ){0,5}(?:(?:Could ?n[o']t|Cannot|Unable to|Failed|Error) [a-z]|${DISCARDED_PHRASE.source}|Retrying .{1,300} due to a |SKIP \w+:\/\/)`,
);
/** A warning is an error if it reports one. A job may print “0 failed”, “failed: 2” or “Checking failed payments”. */
const REPORTED_FAILURE =
  /(?:error|exception)(?:: |\()(?![\d[]|None|False)|(?<!\d )\b(?:failed(?! (?!(?:to|with|for|after|because|due|in|on|at|as|and|while|when|during|again)\b)[a-z])|could ?n[o']t|cannot|unable to|timed out)\b(?!['"]?[:=]? ?[\d[])/i;
/** Some workers log the job, the message and the backtrace as three warnings. */
const JOB_PAYLOAD = /^\{.*['"](?:jid|context)\\?['"] ?(?::|=>)|^\{:context=>/;
/** Celery logs each write to the console as a line, and Python writes a name or a message in pieces. */
const JOINT = /^[.:] ?$/;
/** Python underlines the place of an error. */
const FILLER = /^[\s^~]*$/;
/** A class or a logger's category without its message, which is then on the next line. */
const BARE_EXCEPTION = /^[\w.:\\]{0,150}(?:Error|Exception)(?: \{#\d+)?$/;
const EXCEPTION_WITH_MESSAGE = /^\s{0,8}[\w.:\\]{0,150}(?:Error|Exception)(?: \(\w{1,20}\))?: /;
const CATEGORY = /^\S+\[\d+\]$/;
const NO_HEADLINE = new RegExp(`${JOB_PAYLOAD.source}|^$|${CATEGORY.source}`);
/** Monolog appends the exception as JSON, which ends many lines later. */
const EXCEPTION_CONTEXT = / \{(?:".{0,500}?,)?"exception":"\[object\] \(([\w\\]{1,200})\(code.*/;

const SAME_MESSAGE_MS = 1_000;
/** A worker may report an error to another service before it logs the backtrace. */
const LATE_BACKTRACE_MS = 60_000;
const MAX_LINE_LENGTH = 4_000;
const MAX_TEXT_LENGTH = 16_000;

function isError(body: string, level: Level | undefined): boolean {
  if (level === 'error' || TRACEBACK.test(body) || FRAME.test(body) || FAILURE_OPENING.test(body)) return true;
  if (level === undefined) return PRINTED_ERROR.test(body);
  if (level === 'warning' && parseDisposalLine(body) !== undefined) return true;
  return level === 'warning' && REPORTED_FAILURE.test(body.slice(0, 200)) && !/^[[({]['"{]|\wWarning: /.test(body);
}

type Line = Pick<LogEntry, 'level' | 'atMs' | 'timeCount'> & { readonly body: string };

function continues(entry: LogEntry, { body, level, atMs, timeCount }: Line): boolean {
  const isBacktrace = entry.isError && level !== undefined && level === entry.level && FRAME.test(body);
  const maxGapMs = isBacktrace ? LATE_BACKTRACE_MS : SAME_MESSAGE_MS;
  if (atMs !== undefined && Math.abs(atMs - (entry.atMs ?? atMs)) > maxGapMs) return false;
  if (TRACEBACK.test(body)) return (entry.isError || entry.level === 'warning') && entry.traceback !== 'closed';
  // Some loggers repeat their prefix on each line of a traceback. A printed one comes as warnings, in any pieces.
  const isTracebackLine = level === entry.level && (level === 'warning' || /^\s|^$/.test(body) || EXCEPTION.test(body));
  if (entry.traceback === 'open') return level === undefined || isTracebackLine;
  if (FRAME.test(body) || CHAIN.test(body) || FILLER.test(body) || JOINT.test(body) || entry.isUnfinished) return true;
  if (level !== undefined) return level === entry.level && JOB_PAYLOAD.test(entry.headline) && !body.startsWith('{');
  // Two printed errors are two, and one may follow the worker's line about a failure. But a logger's message may end with one.
  const mayEndWithError = entry.level !== undefined && (!entry.isKnown || entry.traceback !== undefined);
  if (PRINTED_ERROR.test(body) && !mayEndWithError && !BARE_EXCEPTION.test(entry.headline)) return false;
  if (/^\s/.test(body)) return entry.isError || NO_HEADLINE.test(entry.headline);
  // A collector adds its time to every line, but the program only to a message's first.
  return entry.isError && entry.level !== 'info' && (timeCount === 0 || timeCount < entry.timeCount);
}

function extend(entry: LogEntry, body: string, line: number): void {
  entry.lastLine = line;
  const isFrame = FRAME.test(body);
  if (isFrame) entry.isError = true;
  else if (entry.text.length < MAX_TEXT_LENGTH) entry.text += `\n${body}`;
  const isJoined = entry.isUnfinished;
  entry.isUnfinished = JOINT.test(body);
  if (TRACEBACK.test(body)) Object.assign(entry, { traceback: 'open', isError: true });
  else if ((isJoined || entry.isUnfinished) && entry.traceback !== 'open')
    entry[entry.exception === undefined ? 'headline' : 'exception'] += body.replace(/^:$/, ': ');
  else if (entry.traceback === 'closed' && /^\s*File "/.test(body)) entry.traceback = 'open';
  else if (CHAIN.test(body)) entry.traceback &&= 'chained';
  else if (entry.traceback === 'open') {
    if (EXCEPTION.test(body)) Object.assign(entry, { exception: body, traceback: 'closed' });
  } else if (isFrame || FILLER.test(body)) return;
  else if (NO_HEADLINE.test(entry.headline) && entry.level !== undefined) {
    entry.isError ||= JOB_PAYLOAD.test(entry.headline) || isError(body.trim(), entry.level);
    entry.headline = body.trim();
  } else if (BARE_EXCEPTION.test(entry.headline))
    entry.headline = `${entry.headline.split(' ')[0]}: ${body.replace(/^\s*(?:#message: )?/, '')}`;
  else if (entry.level !== undefined && EXCEPTION_WITH_MESSAGE.test(body)) entry.exception ??= body.trim();
}

/** Collects a log's errors while its events are read, so that the file needs no further pass. */
export class ErrorLineScanner {
  private readonly entries: LogEntry[] = [];
  private readonly notices: DisposalNotice[] = [];
  /** The entry that the next line may continue, by source, and by thread within it. */
  private readonly latest = new Map<string | undefined, LogEntry>();
  /** Each source's previous line, if it had neither a level nor an error. A stack trace may make it one. */
  private readonly plainLines = new Map<string | undefined, { readonly line: number; readonly body: string }>();
  private readonly echoes = new Set<LogEntry>();
  private readonly enclosed: EnclosedEntries;
  private fromMs = Number.POSITIVE_INFINITY;
  private toMs = Number.NEGATIVE_INFINITY;
  private jobFromMs = Number.POSITIVE_INFINITY;
  private jobToMs = Number.NEGATIVE_INFINITY;
  private hasOtherClock = false;
  private previousMs: number | undefined;

  constructor({ isSingleThreaded = false }: LogSystem) {
    this.enclosed = new EnclosedEntries(isSingleThreaded);
  }

  /**
   * `lineMs` is the time in the line, and `parsed` is what the system's parser made of it. If the line ends an attempt,
   * returns the entries that were logged during it.
   */
  add(line: UnwrappedLine, lineMs: number | undefined, parsed: ReturnType<LineParser>) {
    const event = typeof parsed === 'object' ? parsed : undefined;
    const enclosed = event && this.enclosed.addEvent(event, line.source, lineMs);
    const returnsError = event?.result !== undefined && isErrorResult(event.result);
    const isRoutine = event !== undefined && event.type !== 'details' && event.type !== 'failed';
    if (!isRoutine) this.scan(line, lineMs, parsed);
    else {
      this.latest.delete(line.source);
      this.plainLines.delete(line.source);
      this.addTime(lineMs);
    }
    if (event !== undefined && event.type !== 'details') this.addJobTime(lineMs);
    if (returnsError) {
      const entry = this.open(line.number, { body: event.result!, level: 'info', atMs: lineMs, timeCount: 1 }, '');
      Object.assign(entry, { isError: true, isResult: true, jobId: event.jobId });
    }
    return enclosed;
  }

  /** The error that the line which was added last is a part of. */
  findError({ number, source }: UnwrappedLine): LogEntry | undefined {
    const entry = this.latest.get(source);
    return entry?.isError && entry.lastLine === number ? entry : undefined;
  }

  finish(): ErrorLines {
    const shown = this.entries.filter((entry) => !CATEGORY.test(entry.headline) && !this.echoes.has(entry));
    const warningCount = shown.filter(({ isError, isKnown }) => !isError && !isKnown).length;
    const jobTimesMs = [this.jobFromMs, this.jobToMs].filter(Number.isFinite);
    const timesMs = [this.fromMs, this.hasOtherClock ? this.jobToMs : this.toMs].filter(Number.isFinite);
    const entries = shown.filter(({ isError }) => isError);
    return { entries, notices: this.notices, warningCount, timesMs, jobTimesMs };
  }

  private scan(line: UnwrappedLine, lineMs: number | undefined, parsed: ReturnType<LineParser>): void {
    const { number, source } = line;
    const event = typeof parsed === 'object' ? parsed : undefined;
    const isEnd = event?.type === 'failed';
    const { level, header, body: whole } = splitLevel(line, lineMs !== undefined);
    // A traceback may quote any time.
    const hasOwnTime = lineMs !== undefined && (header !== '' || level !== undefined || isEnd);
    const timeCount = line.times.length + Number(hasOwnTime);
    const atMs = timeCount > 0 ? lineMs : undefined;
    this.addTime(atMs);
    const [body = '', ...rest] = whole.split('\n').map((part) => part.slice(0, MAX_LINE_LENGTH));
    this.addNotice(header + body, event);

    const thread = THREAD.exec(header)?.[0];
    const threadKey = `${source}\0${thread}`;
    const current = { body, level, atMs, timeCount };
    const message = FRAME.test(body) ? this.plainLines.get(source) : undefined;
    this.plainLines.delete(source);
    let entry = this.latest.get(level === undefined ? source : threadKey);
    const hasError = isEnd || event?.error !== undefined || isError(body, level);
    if (entry !== undefined && !isEnd && continues(entry, current)) extend(entry, body, number);
    else if (hasError || level === 'warning') {
      entry = this.open(message?.line ?? number, { ...current, body: message?.body ?? body }, header);
      Object.assign(entry, { isError: hasError, lastLine: number });
      if (event === undefined) this.enclosed.addEntry(entry, source, thread);
    } else {
      this.latest.delete(source);
      this.latest.delete(threadKey);
      if (level === undefined && parsed === undefined) this.plainLines.set(source, { line: number, body });
      return;
    }
    for (const part of rest) extend(entry, part, number);
    entry.isKnown ||= parsed !== undefined;
    entry.jobId ??= event?.jobId;
    if (parsed === 'echo') this.echoes.add(entry);
    this.latest.set(threadKey, entry).set(source, entry);
  }

  private open(line: number, { body, level, timeCount }: Line, header: string): LogEntry {
    const isTraceback = TRACEBACK.test(body);
    const entry: LogEntry = {
      line,
      lastLine: line,
      atMs: this.previousMs,
      timeCount,
      level,
      headline: isTraceback || FRAME.test(body) ? '' : body.trim().replace(EXCEPTION_CONTEXT, ' ($1)'),
      text: header + body,
      isError: false,
      isKnown: false,
      ...(isTraceback && { traceback: 'open' }),
    };
    this.entries.push(entry);
    return entry;
  }

  private addNotice(text: string, event: JobEvent | undefined): void {
    // A failure's own text may mention anything.
    const disposal = event ? event.disposal : parseDisposalLine(text);
    if (disposal !== undefined) this.notices.push({ atMs: this.previousMs, text, jobId: event?.jobId, disposal });
  }

  private addTime(atMs: number | undefined): void {
    if (atMs === undefined) return;
    this.previousMs = atMs;
    this.fromMs = Math.min(this.fromMs, atMs);
    this.toMs = Math.max(this.toMs, atMs);
  }

  private addJobTime(atMs: number | undefined): void {
    if (atMs === undefined) return;
    this.jobFromMs = Math.min(this.jobFromMs, atMs);
    // The jobs' lines go forward in time, yet another line between them is far ahead.
    this.hasOtherClock ||= atMs >= this.jobToMs && this.toMs - atMs > ZONE_STEP_MS;
    this.jobToMs = Math.max(this.jobToMs, atMs);
  }
}

/** An entry's message, with its exception if the first line doesn't name it. */
export function describeEntry({ headline, exception }: LogEntry): string {
  const name = exception?.split(':', 1)[0]?.split('.').at(-1);
  const hasNewException = name !== undefined && !headline.includes(name);
  const withException = headline === '' ? exception! : `${headline} (${exception})`;
  return ((hasNewException ? withException : headline) || 'A stack trace without a message').slice(
    0,
    MAX_MESSAGE_LENGTH,
  );
}
