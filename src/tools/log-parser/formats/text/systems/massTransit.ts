// Source: the message templates in MassTransit's ReceiveEndpointLoggingExtensions.

import { getText } from '../jsonFields.ts';
import type { LineParser, LogSystem } from '../types.ts';
import { parseDurationMs } from './duration.ts';

const ENTRY = /\b(RECEIVE|R-FAULT|R-RETRY) (\w{1,30}:\/\/\S{1,500}) (\S{1,100})(.*)/;
/** The message's type, the consumer's, and the duration. The transport's own R-FAULT has only a duration. */
const CONSUMER = /^ \S{1,500} ([^\s(]{1,500})\(([^)]{1,40})\)/;
const TIME_SPAN = /^ ?(?:(\d{1,3})\.)?(\d\d):(\d\d):(\d\d(?:\.\d{1,7})?)/;
const EXCEPTION = /(?:^|\s)((?:\w{1,100}\.){0,20}\w{0,100}Exception(?: \(\w{1,20}\))?: .*)/;
/** The line above a message in Microsoft's console format, and the messages that end no attempt. */
const OTHER = /: MassTransit[\w.]{0,100}\[\d+\]$|\b(?:SEND|MOVE|SCHED) \w{1,30}:\/\//;
const MAX_LENGTH = 2_000;

type Delivery = { readonly jobId: string; readonly address: string; consumer: string | undefined; retries: number };

function parseTimeSpanMs(text: string): number | undefined {
  const [found, days = 0, hours, minutes, seconds] = TIME_SPAN.exec(text) ?? [];
  if (found === undefined) return undefined;
  return (((Number(days) * 24 + Number(hours)) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
}

function createParser(): LineParser {
  const deliveries = new Map<string, Delivery[]>();
  let unexplained: { readonly jobId: string | undefined; readonly line: number } | undefined;

  /** A published message keeps its id, and is a job for each consumer. */
  function getDelivery(id: string, address: string, consumer: string | undefined): Delivery {
    const known = deliveries.get(id) ?? [];
    const delivery = known.find(
      (other) => other.address === address && (other.consumer ?? consumer) === (consumer ?? other.consumer),
    ) ?? { jobId: known.length === 0 ? id : `${id} · ${known.length + 1}`, address, consumer, retries: 0 };
    if (!known.includes(delivery)) deliveries.set(id, [...known, delivery]);
    delivery.consumer ??= consumer;
    return delivery;
  }

  return ({ message, fields, number }) => {
    // Serilog quotes strings, unless its template says otherwise.
    const text = message.slice(0, MAX_LENGTH).replaceAll('"', '');
    const [, verb, address = '', id = '', rest = ''] = ENTRY.exec(text) ?? [];
    if (verb === undefined) {
      const error = unexplained?.line === number - 1 ? EXCEPTION.exec(text)?.[1] : undefined;
      if (error !== undefined) return { type: 'details', jobId: unexplained?.jobId, error };
      return OTHER.test(text) ? 'ignored' : undefined;
    }
    const [, consumer, duration = rest] = CONSUMER.exec(rest) ?? [];
    const delivery = /^\(?null\)?$/.test(id) ? undefined : getDelivery(id, address, consumer);
    const jobId = delivery?.jobId;
    const durationMs = parseTimeSpanMs(duration) ?? (consumer === undefined ? undefined : parseDurationMs(duration));
    if (verb === 'RECEIVE')
      return consumer === undefined ? undefined : { type: 'done', jobId, jobType: consumer, durationMs };
    const error = getText(fields, '@x', 'Exception', 'exception') ?? EXCEPTION.exec(rest)?.[1];
    unexplained = error === undefined ? { jobId, line: number } : undefined;
    // Numbered, so that immediate retries within one second aren't taken for repeated lines.
    if (verb === 'R-RETRY')
      return { type: 'failed', jobId, error, nextRetry: 'announced', attemptNumber: delivery && ++delivery.retries };
    return { type: 'failed', jobId, jobType: consumer, error, durationMs, mayRepeat: consumer === undefined };
  };
}

export const massTransit: LogSystem = {
  name: 'MassTransit',
  jobLayout: /\bR-(?:FAULT|RETRY)\b/,
  createParser,
  adjust(attempts, warnings) {
    if (attempts.every(({ end }) => end !== 'done'))
      warnings.push('The file has only failures. MassTransit logs its other messages at the level Debug.');
    // The duration may include the retries, which are attempts of their own.
    return attempts.map((attempt) => {
      const { startedMs, notBeforeMs = 0 } = attempt;
      return startedMs !== undefined && startedMs < notBeforeMs ? { ...attempt, startedMs: notBeforeMs } : attempt;
    });
  },
};
