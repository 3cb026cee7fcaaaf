import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isLog } from '#tools/log-parser/file/isLog.ts';

const bytesOf = (text: string) => new TextEncoder().encode(text);
const sample = (name: string) => readFileSync(join(import.meta.dirname, '../../cases/own', name));

test.each(['bullmq-2-workers.csv', 'celery-worker.log', 'rabbitmq-excel-german.csv', 'csharp-naive.jsonl'])(
  'detects %s as a log by its content',
  (name) => {
    expect(isLog('', sample(name))).toBe(true);
  },
);

test.each([
  ['a scenario', '{\n  "preset": "naive",\n  "title": "At 12:30, and at 12:45"\n}\n'],
  ['a link between other lines', 'Seen at 12:30:\nhttps://lockstep.example/#/play?s=naive\nand again at 12:45\n'],
  ['a letter', 'Dear team,\nthe queue was slow today.\nYours, Kim\n'],
])('%s is not a log', (_, text) => {
  expect(isLog('', bytesOf(text))).toBe(false);
});

const TIMED = '10:15:00 Task a received\n10:15:01 Task a succeeded\n';

test.each([
  ['OTLP', JSON.stringify({ resourceSpans: [] }, null, 2)],
  ['Jaeger', JSON.stringify({ data: [{ traceID: 'a' }] }, null, 2)],
  ['Jaeger with its total first', JSON.stringify({ total: 1, data: [{ spans: [{ startTime: 1773051300129000 }] }] })],
  ['Zipkin', JSON.stringify([[{ traceId: 'a' }]], null, 2)],
  ['a text log whose first line is JSON', `{"title":"starting"}\n${TIMED}`],
  ['a text log after a long banner', `${'-- celery --\n'.repeat(2_000)}${TIMED}`],
  ['a text log that mentions a URL', `GET https://shop.example/#/cart\n${TIMED.repeat(3)}`],
  ['text that is too large for a scenario', 'a,b,'.repeat(1_100_000)],
])('%s is a log under any name', (_, text) => {
  expect([isLog('a.json', bytesOf(text)), isLog('', bytesOf(text))]).toEqual([true, true]);
});

test.each([
  ['a scenario that begins with its script', '{"script": [{"atMs": 1, "say": "At 12:30"}], "preset": "naive"}'],
  ['a lesson that begins with its cards', '{\n"cards": [{"text": "At 12:30"},\n{"text": "At 12:45"}]}'],
  ['a broken scenario', '{"format": 1,'],
  ['a link', 'https://lockstep.example/#/play?s=naive\n'],
  ['a picture', `\u0089PNG\r\n${TIMED}`],
])('%s is not a log, even if it is named like one', (_, text) => {
  expect(isLog('pasted.txt', bytesOf(text))).toBe(false);
});
