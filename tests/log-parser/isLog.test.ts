import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isLog } from '../../src/log-parser/isLog.ts';

const bytesOf = (text: string) => new TextEncoder().encode(text);
const sample = (name: string) => readFileSync(join(import.meta.dirname, '../cases/own', name));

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
