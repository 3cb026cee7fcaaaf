// Checked against Laravel 13.50.0 (3ef6e12063), which has printed RELEASED since 13.40.
// Sources: Illuminate\Queue\Console\WorkCommand in Laravel 6 and 8, and laravel/framework#44971 (RUNNING, and ids with
// -v, since 9). Horizon passes on the same output. laravel/framework#16795: up to 8, only a job's last failure is logged.

import { SAME_END_MS } from '../../overlappingStarts.ts';
import { getNumber, getText } from '../jsonFields.ts';
import { type JobEvent, type LineParser, type LogLine, type LogSystem, RELEASED } from '../types.ts';
import { parseDurationMs } from './duration.ts';

const CLASS = String.raw`(?<![\w\\])(\w{1,100}(?:\\{1,2}\w{1,100}){1,20}(?:@\w{1,100})?|Closure(?: \([^)]{1,200}\))?)`;
// Up to Laravel 8: "[time][id] Processing: App\Jobs\Crop".
const OLD_LINE = new RegExp(String.raw`(?:\[([\w-]{1,100})\] )?\b(Processing|Processed|Failed): {1,9}${CLASS}$`);
// Since Laravel 9: "time App\Jobs\Crop id connection queue ..... 2s 40ms 24MB DONE".
const STATUS = / (RUNNING|DONE|FAIL|RELEASED)$/;
const NAME_AND_ID = new RegExp(String.raw`${CLASS}(?: {1,2}(\d{1,20}|[\w-]{20,100})(?= |$))?`);
// A name without a namespace is a job's only in the exact layout.
const PLAIN_OLD_LINE = /:\d\d\]\[([\w-]{1,100})\] (Processing|Processed|Failed): {1,9}(\S.{0,200})$/;
const PLAIN_NAME =
  /^ *(?:[\d-]{10} [\d:]{8} )?([A-Z]\w{0,100})(?: (\d{1,20}|[\w-]{20,100})(?: [^\s.]\S{0,200}){0,2})? \.\./;
// After the worker's own time, a job's `displayName()` may be anything. A long one leaves no room for dots.
const DISPLAY_NAME =
  /^ *\d{4}-\d\d-\d\d \d\d:\d\d:\d\d (\S.{0,500}?)(?: (\d{1,20}(?= \S+ \S+ \.)|[\da-f-]{36}|\w{32})(?: [^\s.]\S{0,200}){0,2})? \.*(?= (?:\d[\w., ]{0,40} )?[A-Z]+$)/;
const EXCEPTION = /"exception":"\[object\] \(([\w\\]{1,200})\(code: [^)]{0,20}\): (.{0,500}?) at \S{1,300}:\d/;
// A line is written in two halves, the job and then its status, so another worker's may come between them.
const LINE_START = / \d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?= )/;
const SECOND_HALF = /^[ .]*(?:\d[\w.,]{0,20} (?:[a-z]{1,4} )?){0,5}(?:RUNNING|DONE|FAIL|RELEASED)$/;
/** The scheduler and the seeders use the same layout. */
const OTHER_COMMAND = /(?:^|\d) *Running \[|\bDatabase\\Seeders\\|^ *\w{0,100}Seeder /;
/** So do migrations and other commands, whose successes are harmless. */
const JOB_LAYOUT = new RegExp(
  [
    String.raw`(?: \.{1,500} \d[\w., ]{0,40}(?<=\d ?(?:m?s|m|MB)) (?!(?:DONE|[Dd]one|OK|ok)$)[A-Za-z_]{2,30}|(?:\.\.|\d ?(?:m?s|MB)|^[ .]*) ?FAIL)$(?<!(?:${OTHER_COMMAND.source}).*)`,
    String.raw`:\d\d\](?:\[.{1,100}\])? Failed: `,
  ].join('|'),
);
/** `WorkerStopReason::TimedOut`. The line names no job. */
const TIMED_OUT = 'Job timed out';
const MAX_LINE_LENGTH = 2000;
/** The database queue's id is the row's, and `DatabaseJob::release` deletes that row and inserts another. */
const ROW_ID = /^\d+$/;
/** A longer run may have outlasted `retry_after` or SQS's visibility timeout, which also brings a job back. */
const MAX_RELEASED_RUN_MS = 30_000;

const TYPES: Readonly<Record<string, JobEvent['type']>> = {
  Processing: 'started',
  RUNNING: 'started',
  starting: 'started',
  Processed: 'done',
  DONE: 'done',
  success: 'done',
  Failed: 'failed',
  FAIL: 'failed',
  RELEASED: 'failed',
  failed: 'failed',
  released_after_exception: 'failed',
};

/** The output of `queue:work --json`. */
function parseJson({ fields }: LogLine): JobEvent | undefined {
  if (!fields || !('connection' in fields && 'uuid' in fields)) return undefined;
  const status = getText(fields, 'status') ?? '';
  // A job that releases itself returns normally, so its status is “success”.
  const isReleased = status === 'success' && getText(fields, 'result') === 'released';
  const type = isReleased ? 'failed' : TYPES[status];
  const error = isReleased ? RELEASED : (getText(fields, 'message') ?? getText(fields, 'exception'));
  const seconds = getNumber(fields, 'duration');
  if (typeof type !== 'string') return undefined;
  return {
    type,
    jobId: getText(fields, 'uuid') ?? getText(fields, 'id'),
    jobType: getText(fields, 'job'),
    attemptNumber: getNumber(fields, 'attempts'),
    durationMs: seconds === undefined ? undefined : seconds * 1000,
    isLastAttempt: status === 'failed',
    nextRetry: isReleased || status === 'released_after_exception' ? 'announced' : undefined,
    error: type === 'failed' ? error : undefined,
  };
}

function parseText(text: string, time = ''): JobEvent | undefined {
  const [, jobId, word = '', jobType] = OLD_LINE.exec(text) ?? PLAIN_OLD_LINE.exec(text) ?? [];
  const oldType = TYPES[word];
  if (oldType) return { type: oldType, jobId, jobType, mayFailSilently: true, isLastAttempt: oldType === 'failed' };

  const status = STATUS.exec(text)?.[1] ?? '';
  const type = TYPES[status];
  const job = type && (NAME_AND_ID.exec(text) ?? PLAIN_NAME.exec(text) ?? DISPLAY_NAME.exec(time + text));
  if (!job || OTHER_COMMAND.test(text)) return undefined;
  const rest = job.input.slice(job.index + job[0].length);
  const durationMs = type === 'started' ? undefined : parseDurationMs(rest);
  const event = { type, jobType: job[1], jobId: job[2], durationMs };
  return status === 'RELEASED' ? { ...event, error: RELEASED, nextRetry: 'announced' } : event;
}

/** A later version may add a status, as 13.40 did. */
const hasUnknownStatus = ({ fields }: LogLine): boolean =>
  fields !== undefined && ['connection', 'uuid', 'status', 'job'].every((name) => name in fields);

const isTimeout = ({ fields, message }: LogLine): boolean =>
  message.endsWith(`Worker STOPPED ${TIMED_OUT}`) || (fields?.status === 'stopped' && fields.reason === 'timed_out');

function createParser(): LineParser {
  const running = new Map<string, number>();
  const failedAtMs = new Map<string, number>();
  const startedAtMs = new Map<string, number>();
  /** The jobs whose text says “DONE”, as it did before 13.40 for a job that released itself. */
  const maybeReleased = new Set<string>();
  let printsReleases = false;
  /** By source, the failure that the latest end reported, until its exception follows. */
  const unexplained = new Map<string | undefined, JobEvent & { readonly atMs: number }>();

  /** By source, the starts that have no end yet. */
  const openStarts = new Map<string | undefined, Map<string, JobEvent>>();
  /** By source, the time of the latest line, if that was a job's failure. */
  const lastFailedMs = new Map<string | undefined, number>();
  const firstHalves = new Map<string | undefined, string[]>();

  function parseMixedText({ message, source, times }: LogLine): JobEvent | undefined {
    if (message.length > MAX_LINE_LENGTH) return undefined;
    const text = message.trimEnd();
    if (!STATUS.test(text)) return parseText(text);
    if (SECOND_HALF.test(text)) return parseText(`${firstHalves.get(source)?.shift() ?? ''} .. ${text}`);
    const jobs = text.split(LINE_START).filter((part) => NAME_AND_ID.test(part));
    // Without its indentation, the worker's time is taken for a prefix.
    if (jobs.length < 2) return parseText(text, /^ *\d{4}-/.test(text) ? '' : `${times?.at(-1)} `);
    firstHalves.set(source, jobs.slice(0, -1));
    return parseText(jobs.at(-1)!);
  }

  return (line) => {
    const { source, atMs = 0 } = line;
    const json = parseJson(line);
    const open = openStarts.get(source) ?? new Map<string, JobEvent>();
    openStarts.set(source, open);
    let event = json ?? parseMixedText(line);
    if (!event && isTimeout(line)) {
      // A job that has no tries left has just been reported as failed.
      if (atMs - lastFailedMs.get(source)! <= SAME_END_MS) {
        const failure = unexplained.get(source);
        return failure
          ? { type: 'details', jobId: failure.jobId, jobType: failure.jobType, error: TIMED_OUT }
          : 'ignored';
      }
      if (open.size !== 1) return 'unread';
      const [start] = open.values();
      event = { ...start, type: 'failed', error: TIMED_OUT };
    }
    if (!event && hasUnknownStatus(line)) return 'unread';
    if (!event) {
      // The application's log, if it goes to the same stream, reports the exception right after the failure.
      const failure = unexplained.get(source);
      const exception = failure && atMs - failure.atMs <= SAME_END_MS && EXCEPTION.exec(line.message);
      if (!exception) return undefined;
      unexplained.delete(source);
      return { type: 'details', jobId: failure.jobId, jobType: failure.jobType, error: exception[2] || exception[1] };
    }
    const key = event.jobId ?? `${source} ${event.jobType}`;
    const count = running.get(key);
    if (event.type === 'started') open.set(key, event);
    else open.delete(key);
    if (event.type === 'failed' && event.error !== TIMED_OUT) lastFailedMs.set(source, atMs);
    else lastFailedMs.delete(source);
    // A job that calls $this->fail() returns normally, so older versions report it as failed and then as done.
    // If another run of it is open, a much later line is that run's end.
    const isSoon = event.jobId !== undefined && count !== undefined && atMs - (failedAtMs.get(key) ?? 0) <= SAME_END_MS;
    if (event.type === 'done' && (count === 0 || isSoon) && failedAtMs.delete(key)) return 'ignored';
    if (event.type === 'started') running.set(key, (count ?? 0) + 1);
    else if (count) running.set(key, count - 1);
    printsReleases ||= json === undefined && event.error === RELEASED;
    if (event.type === 'failed') failedAtMs.set(key, atMs);
    else failedAtMs.delete(key);
    if (event.type === 'started') {
      startedAtMs.set(key, atMs);
      return maybeReleased.delete(key) && !printsReleases ? { ...event, followsRelease: true } : event;
    }
    const keepsId = event.jobId !== undefined && !ROW_ID.test(event.jobId);
    const wasShort = count === 1 && atMs - startedAtMs.get(key)! < MAX_RELEASED_RUN_MS;
    startedAtMs.delete(key);
    if (event.type === 'done' && json === undefined && keepsId && wasShort) maybeReleased.add(key);
    if (event.type === 'failed' && !event.error) unexplained.set(source, { ...event, atMs });
    else unexplained.delete(source);
    return event;
  };
}

export const laravel: LogSystem = {
  name: 'Laravel',
  jobLayout: JOB_LAYOUT,
  createParser,
  isSingleThreaded: true,
  changingIds: { pattern: ROW_ID, reason: 'Laravel’s database queue gives each retry a new id' },
};
