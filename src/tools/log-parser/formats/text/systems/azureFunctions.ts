// Sources: FunctionInstanceLogger in the Azure WebJobs SDK, the console output in its "Get started" guide, and the
// timeout line in Azure/Azure-Functions#1639. The SDK's LogFunctionRetryAttempt announces a retry policy's next attempt.
import type { JobEvent, LineParser, LogLine, LogSystem } from '../types.ts';
import { parseUtcMs } from './utcTime.ts';

const EXECUTING = /Executing '([^']{1,300})' \(Reason=/;
const INVOCATION_ID = /, Id=([^\s,)]{1,100})\)/;
const EXECUTED =
  /Executed '([^']{1,300})' \((Succeeded|Failed), Id=([^\s,)]{1,100})(?:, Duration=(\d{1,12}) ?ms)?\)(.*)/s;
// Version 1 of the runtime.
const STARTED = /Function started \(Id=([^\s,)]{1,100})\)/;
const COMPLETED = /Function completed \((Success|Failure), Id=([^\s,)]{1,100})(?:, Duration=(\d{1,12})ms)?\)/;
const TIMEOUT = /(Timeout value of [\d:.]{1,20}) exceeded by function '([^']{1,300})' \(Id: '([^']{1,100})'\)/;
const MESSAGE_ID = /Trigger Details: MessageId: ([^,\s]{1,200})/;
const DELIVERY_COUNT = /(?:Delivery|Dequeue)Count: (\d{1,9})/;
const ENQUEUED = /(?:EnqueuedTime(?:Utc)?|InsertionTime|InsertedOn): ([^,]{1,50})/;
const NO_MESSAGE = /Reason='(?:Timer fired|This function was programmatically called)/;
const RETRY = /Waiting for `[\d:.]{1,30}` before retrying function execution/;
/** `QueueProcessor` moves a message that fails at this count, and names neither it nor its invocation. */
const POISON = /Message has reached MaxDequeueCount of (\d{1,9})\. Moving message to queue/;
const WRAPPER = /Exception while executing function: ?\S{1,300}\s*(.*)/s;
/** How a language worker or an inner exception introduces the message. */
const CAUSE = /(?:^|Result: Failure\s?)Exception: (.+)|---> (.+)/;
/** The host writes a message's details right after "Executing". */
const MAX_DETAILS_DELAY_MS = 1000;
const MAX_LINES_TO_CAUSE = 4;

function findCause(text: string): string | undefined {
  const cause = CAUSE.exec(text);
  const message = (cause?.[1] ?? cause?.[2] ?? text.split('\n', 1)[0] ?? '').split('Stack:', 1)[0]?.trim();
  return message && !message.includes('Result: Failure') ? message : undefined;
}

function createParser(): LineParser {
  const states = new Map<string, 'running' | 'ended'>();
  // "Trigger Details" doesn't name its invocation, so it goes to the oldest one that is waiting for it.
  const waitingBySource = new Map<string | undefined, Map<string, number | undefined>>();
  /** The notice of a retry doesn't name its invocation either. It follows the failure. */
  const lastFailedBySource = new Map<string | undefined, string>();
  /** The latest delivery of each message, until it succeeds or is moved. */
  const deliveries = new Map<string, { readonly attemptId: string; readonly count: number }>();
  const messageIds = new Map<string, string>();
  let unexplained: { attemptId: string; line: number } | undefined;

  function start(line: LogLine, attemptId: string, jobType?: string): JobEvent | 'ignored' {
    // Version 1 logs two lines, and only one of them names the function.
    if (states.get(attemptId) === 'running') return jobType ? { type: 'details', attemptId, jobType } : 'ignored';
    states.set(attemptId, 'running');
    if (!NO_MESSAGE.test(line.message)) {
      const waiting = waitingBySource.get(line.source) ?? new Map<string, number | undefined>();
      waitingBySource.set(line.source, waiting.set(attemptId, line.atMs));
    }
    return { type: 'started', attemptId, jobType };
  }

  function end(line: LogLine, attemptId: string, event: JobEvent): JobEvent {
    const hasEnded = states.get(attemptId) === 'ended';
    states.set(attemptId, 'ended');
    waitingBySource.get(line.source)?.delete(attemptId);
    if (hasEnded) return { type: 'details', attemptId, durationMs: event.durationMs };
    if (event.type === 'done') deliveries.delete(messageIds.get(attemptId) ?? '');
    messageIds.delete(attemptId);
    if (event.type === 'failed') lastFailedBySource.set(line.source, attemptId);
    if (event.type === 'failed' && !event.error) unexplained = { attemptId, line: line.number };
    return { ...event, attemptId };
  }

  function parseTrigger({ message, source, atMs }: LogLine): JobEvent | 'ignored' {
    const jobId = MESSAGE_ID.exec(message)?.[1];
    const waiting = waitingBySource.get(source);
    if (!jobId || !waiting) return 'ignored';
    for (const [attemptId, startedMs] of waiting) {
      waiting.delete(attemptId);
      if (waiting.size > 0 && (atMs ?? 0) - (startedMs ?? 0) > MAX_DETAILS_DELAY_MS) continue;
      const attemptNumber = Number(DELIVERY_COUNT.exec(message)?.[1]) || undefined;
      deliveries.set(jobId, { attemptId, count: attemptNumber ?? 0 });
      messageIds.set(attemptId, jobId);
      return { type: 'details', attemptId, jobId, attemptNumber, arrivedMs: parseUtcMs(ENQUEUED.exec(message)?.[1]) };
    }
    return 'ignored';
  }

  function parsePoisonNotice(maxCount: number): JobEvent | undefined {
    for (const [jobId, { attemptId, count }] of deliveries) {
      if (count < maxCount || states.get(attemptId) !== 'ended') continue;
      deliveries.delete(jobId);
      return { type: 'details', attemptId, jobId, nextRetry: 'ruledOut', disposal: 'kept' };
    }
    return undefined;
  }

  function parseException({ message, number, atMs }: LogLine): JobEvent | 'ignored' | undefined {
    if (!unexplained || number - unexplained.line > MAX_LINES_TO_CAUSE) return undefined;
    // The portal's log stream has the bare message on the next line, without a time.
    const isBare = atMs === undefined && number === unexplained.line + 1 && !/^(?:\s|[a-z]{4}: )/.test(message);
    const text = WRAPPER.exec(message)?.[1] ?? (isBare || CAUSE.test(message.trim()) ? message.trim() : undefined);
    if (text === undefined) return undefined;
    const error = findCause(text);
    if (!error) return 'ignored';
    const { attemptId } = unexplained;
    unexplained = undefined;
    return { type: 'details', attemptId, error };
  }

  return (line) => {
    const { message } = line;
    const executing = EXECUTING.exec(message);
    const startedId = (executing ? INVOCATION_ID : STARTED).exec(message)?.[1];
    if (startedId) return start(line, startedId, executing?.[1]);

    const [, jobType, status, id, duration, rest = ''] = EXECUTED.exec(message) ?? [];
    if (id) {
      const durationMs = duration ? Number(duration) : undefined;
      if (status === 'Succeeded') return end(line, id, { type: 'done', jobType, durationMs });
      const error = findCause(WRAPPER.exec(rest)?.[1] ?? rest.trim());
      return end(line, id, { type: 'failed', jobType, durationMs, error });
    }
    const [, result, completedId, ms] = COMPLETED.exec(message) ?? [];
    if (completedId) {
      const type = result === 'Success' ? 'done' : 'failed';
      return end(line, completedId, { type, durationMs: ms ? Number(ms) : undefined });
    }
    const [, timeout, name, timedOutId] = TIMEOUT.exec(message) ?? [];
    if (timedOutId) return end(line, timedOutId, { type: 'failed', jobType: name, error: `${timeout} exceeded` });
    const maxCount = POISON.exec(message)?.[1];
    if (maxCount !== undefined) return parsePoisonNotice(Number(maxCount));
    const failedId = lastFailedBySource.get(line.source);
    if (failedId && RETRY.test(message)) return { type: 'details', attemptId: failedId, nextRetry: 'announced' };
    return message.includes('Trigger Details: ') ? parseTrigger(line) : parseException(line);
  };
}

export const azureFunctions: LogSystem = {
  name: 'Azure Functions',
  jobLayout:
    /\bExecuted '.{1,500}' \((?:\w{1,20}, Id|Fail)|\(Fail(?:ed|ure), Id=|\bFunction completed \(\w{1,20}, Id|\bexceeded by function '/,
  createParser,
};
