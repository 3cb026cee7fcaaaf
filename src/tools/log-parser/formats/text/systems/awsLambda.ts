// Lambda's platform is closed source. Checked against real output: awslabs/aws-lambda-redshift-loader#80 (2016, the
// timeout comes after REPORT), DataBiosphere/azul#5622 (before END) and #8140 (only "Status: timeout"), and
// awslabs/lambda-streams-to-firehose#30 (a bare error object). For .NET: aws/aws-lambda-dotnet#1016 and #1737,
// and LambdaBootstrap and DefaultLogMessageFormatter in that repository.

import { getNumber, getText, isFields } from '../jsonFields.ts';
import type { JobEvent, LineParser, LogLine, LogSystem } from '../types.ts';

const PLATFORM = /\b(START|END|REPORT) RequestId: ?([\w<>*-]{1,100})/;
const DURATION = /(?<!Billed |Init |Restore )Duration: ([\d.]{1,20}) ms/;
const STATUS = /\bStatus: ([a-z]{1,20})(?:\s{1,9}Error Type: (\S{1,200}))?/;
const REQUEST_ID = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b/;
const OTHER_PLATFORM = /\b(?:INIT_START|RESTORE_START|RESTORE_REPORT|XRAY TraceId:|LAMBDA_WARNING:) /;
const ERROR_MESSAGE = /"errorMessage": ?"((?:[^"\\]|\\.){0,500})/;
/** What the platform and the runtimes write when an invocation fails. An application's own ERROR line is no failure. */
const FAILURES = [
  /(Task timed out after (?<seconds>[\d.]{1,20}) seconds)/,
  /RequestId: \S{1,100} (?:Error: )?((?:Runtime exited|Runtime failed|Process exited before) .*)/,
  // Node.js
  /\b(Invoke Error|Uncaught Exception|Unhandled Promise Rejection)\s{1,9}(?:\{|$)/,
  // Go, and Node.js up to 8
  /(?:^|[\da-f]{12}\s{1,9}|\d\d:\d\d:\d\d )\{"(errorMessage|errorType)":/,
  // Python
  /\[ERROR\] ((?:Runtime\.\w{1,100}|\w{0,100}(?:Error|Exception|Timeout|Exists?|Found)|(?:[A-Z][a-z\d]{1,30}){2,9})(?:: .*|$))/m,
  /\[ERROR\] (\w{1,100}(?:: .{0,1000})?)[\r\n]{1,2}Traceback /,
  // .NET since 6: the exception is the whole message
  /[\da-f]{12}\s{1,9}fail\s{1,9}((?:\w{1,100}\.){0,12}\w{0,100}Exception(?: \(\w{1,20}\))?(?:: .*|$))/m,
  // Ruby
  /(Error raised from handler method)/,
  // Java, Python up to 3.6, .NET up to 3.1, and older Go
  /^(?!Caused by|Suppressed|\[|\s)([^\t\r\n]{1,500}: (?:[a-z]\w{0,50}\.){0,9}(?:Exception|errorString|[A-Z]\w{0,100}(?:Exception|Error)))(?:$|[\r\n])/,
];

/** One line's part in an invocation. */
type Step = {
  readonly kind: 'start' | 'end' | 'report' | 'error';
  readonly requestId: string | undefined;
  readonly durationMs?: number;
  readonly error?: string;
};

const describeStatus = (status: string | undefined, errorType: string | undefined): string | undefined =>
  status === undefined || status === 'success'
    ? undefined
    : status === 'timeout'
      ? 'Task timed out'
      : (errorType ?? status);

function parseJson({ fields }: LogLine): Step | 'ignored' | undefined {
  if (!fields) return undefined;
  const type = getText(fields, 'type');
  const { record } = fields;
  if (isFields(record) && type?.startsWith('platform.')) {
    const requestId = getText(record, 'requestId');
    if (type === 'platform.start') return { kind: 'start', requestId };
    if (type !== 'platform.report' && type !== 'platform.runtimeDone') return 'ignored';
    return {
      kind: type === 'platform.report' ? 'report' : 'end',
      requestId,
      durationMs: getNumber(record.metrics, 'durationMs'),
      error: describeStatus(getText(record, 'status'), getText(record, 'errorType')),
    };
  }
  const thrown = isFields(fields.message) ? fields.message : fields;
  // Node.js adds these fields to an error that the application only logs, too, but then there is a text beside them.
  if (typeof fields.message === 'string' && !['', 'Invoke Error'].includes(fields.message)) return undefined;
  if (thrown.errorType === undefined || thrown.errorMessage === undefined) return undefined;
  const error = getText(thrown, 'errorMessage') || getText(thrown, 'errorType');
  return error ? { kind: 'error', requestId: getText(fields, 'requestId'), error } : undefined;
}

function parseText({ message }: LogLine): Step | 'ignored' | undefined {
  const [, word, requestId] = PLATFORM.exec(message) ?? [];
  if (word === 'START') return { kind: 'start', requestId };
  if (word === 'END') return { kind: 'end', requestId };
  if (word === 'REPORT') {
    const [, status, errorType] = STATUS.exec(message) ?? [];
    const duration = DURATION.exec(message)?.[1];
    const durationMs = duration ? Number(duration) : undefined;
    return { kind: 'report', requestId, durationMs, error: describeStatus(status, errorType) };
  }
  if (OTHER_PLATFORM.test(message)) return 'ignored';
  const text = message.trimEnd();
  for (const pattern of FAILURES) {
    const match = pattern.exec(text);
    if (!match) continue;
    const error = ERROR_MESSAGE.exec(text)?.[1]?.replaceAll('\\"', '"') || match[1];
    const durationMs = Number(match.groups?.seconds) * 1000 || undefined;
    // An id further on belongs to the error's text.
    return { kind: 'error', requestId: REQUEST_ID.exec(text.slice(0, match.index + 50))?.[0], durationMs, error };
  }
  return undefined;
}

function createParser(): LineParser {
  /** What has been logged of each request's latest invocation. An asynchronous retry has the same request id. */
  const invocations = new Map<string, Set<Step['kind']>>();
  const runningBySource = new Map<string | undefined, Set<string>>();
  /** Errors without a request id, while it isn't clear whose they are. Each END takes the oldest. */
  const pendingErrors = new Map<string | undefined, (string | undefined)[]>();

  return (line): JobEvent | 'ignored' | undefined => {
    const step = parseJson(line) ?? parseText(line);
    const pending = pendingErrors.get(line.source) ?? [];
    if (step === undefined && pending.length > 0 && line.message.startsWith('Traceback ')) return 'ignored';
    if (step === undefined || step === 'ignored') return step;
    const running = runningBySource.get(line.source) ?? new Set();
    runningBySource.set(line.source, running);

    const isAnonymous = step.kind === 'error' && !(step.requestId && invocations.has(step.requestId));
    const jobId = isAnonymous && running.size === 1 ? [...running][0] : step.requestId;
    if (!jobId) {
      if (pending.length >= running.size) pending.pop();
      pending.push(step.error);
      pendingErrors.set(line.source, pending);
      return running.size > 0 ? 'ignored' : undefined;
    }
    if (step.kind === 'start') {
      if (running.size === 0) pendingErrors.delete(line.source);
      running.add(jobId);
      invocations.set(jobId, new Set());
      return { type: 'started', jobId };
    }

    const seen = invocations.get(jobId) ?? new Set();
    // The REPORT of an invocation that has ended must not take the error of one that still runs.
    const isEnding = step.kind !== 'error' && (running.delete(jobId) || running.size === 0 || seen.size === 0);
    const error = (isEnding ? pending.shift() : undefined) ?? step.error;
    if (isEnding && running.size === 0) pendingErrors.delete(line.source);
    // The log may have been filtered, so that a retry has no START.
    if (seen.has('report') && seen.has(step.kind) && (step.kind !== 'error' || !seen.has('end'))) seen.clear();
    const type = seen.size > 0 ? 'details' : error ? 'failed' : 'done';
    // The runtime's message says more than the platform's status, which follows it.
    const isExplained = seen.has('error');
    invocations.set(jobId, seen.add(step.kind));
    const isFailure = error !== undefined;
    return { type, jobId, durationMs: step.durationMs, isFailure, error: isExplained ? undefined : error };
  };
}

export const awsLambda: LogSystem = {
  name: 'AWS Lambda',
  jobLayout: /\bStatus: [a-z]{1,20}\s{1,9}Error Type: |\bMB\s{1,9}Status: (?!success)|\bRequestId: \S{1,100} Error: /,
  createParser,
  isSingleThreaded: true,
  changingIds: { pattern: /./, reason: 'A message that SQS delivers again gets a new request id' },
};
