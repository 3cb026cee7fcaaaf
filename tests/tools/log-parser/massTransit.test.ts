import { expect, test } from 'vitest';
import { at, listJobs, parse, toJsonLines } from './parsedLog.ts';

const QUEUE = 'rabbitmq://localhost/labels';
const ERROR = 'System.TimeoutException: no answer in 00:00:30';
const ENTRIES = [
  { ms: 1_000, verb: 'R-RETRY', id: 'a' },
  { ms: 1_300, verb: 'R-RETRY', id: 'a' },
  { ms: 1_600, verb: 'RECEIVE', id: 'a' },
  { ms: 5_000, verb: 'R-FAULT', id: 'b' },
  { ms: 9_000, verb: 'RECEIVE', id: 'b', queue: 'rabbitmq://localhost/audit' },
].map(({ ms, verb, id, queue = QUEUE }) => {
  const consumer = verb === 'R-RETRY' ? '' : ' Shop.Consumer<Shop.Print>(00:00:00.2500000)';
  const text = `${verb} ${queue} ${id} Shop.Print${consumer}`;
  return { time: at(ms), clock: at(ms).slice(11, 19), id, text, error: verb === 'RECEIVE' ? undefined : ERROR };
});
type Entry = (typeof ENTRIES)[number];

const FORMATS: Record<string, (entry: Entry) => string> = {
  'Serilog’s console': ({ clock, text, error = '' }) => `[${clock} DBG] ${text}\n${error}`,
  'Serilog with quotes': ({ time, text, error = '' }) =>
    `${time} [Debug] ${text.replace(/(?:Shop|rabbitmq)[^ (]+/g, '"$&"')}\n${error}`,
  'Microsoft’s console': ({ clock, text, error }) =>
    `${clock} ${error ? 'fail' : 'dbug'}: MassTransit.Messages[0]\n      ${text}\n      ${error ?? ''}`,
  'Microsoft’s single line': ({ time, text, error = '' }) => `${time} dbug: MassTransit.Messages[0] ${text} ${error}`,
  'compact JSON': ({ time, id, text, error }) =>
    toJsonLines([{ '@t': time, '@mt': text.replace(` ${id} `, ' {MessageId} '), '@x': error, MessageId: id }]),
  'rendered compact JSON': ({ time, text, error }) => toJsonLines([{ '@t': time, '@m': text, '@x': error }]),
};

test.each(Object.entries(FORMATS))('reads retries, faults and subscribers in %s', (_, format) => {
  const result = parse(ENTRIES.map(format).join('\n'));
  const failed = expect.stringMatching(/^b: failed \(.*no answer/);
  expect(listJobs(result)).toEqual([
    expect.stringMatching(/^a: failed \(.+\), failed.*, done$/),
    failed,
    'b · 2: done',
  ]);
  expect(result.log.jobs.map(({ attempts }) => attempts.at(-1)!.workMs)).toEqual([250, 250, 250]);
  expect(result.log.lengthMs).toBeLessThan(10_000);
  expect(result.report).toMatchObject({ format: 'MassTransit', unusedFailures: undefined });
});
