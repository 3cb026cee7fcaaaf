import { expect, test } from 'vitest';
import { listJobs, parse, START_MS } from './parsedLog.ts';

const span = (id: string, parentId: string | undefined, atMs: number, ms: number, rest: object = {}) => ({
  traceId: 't',
  id,
  parentId,
  timestamp: (START_MS + atMs) * 1_000,
  duration: ms * 1_000,
  localEndpoint: { serviceName: 'worker' },
  ...rest,
});
const send = span('send', undefined, 0, 1, { kind: 'PRODUCER' });
const poll = (parentId?: string, ms = 0.001) => span('poll', parentId, 10, ms, { kind: 'CONSUMER' });
const FAILED = { tags: { error: 'jam' } };

test.each([
  [
    'a retry',
    [send, poll('send'), span('a', 'poll', 20, 50, FAILED), span('b', 'poll', 90, 50)],
    ['send: failed (jam), done'],
  ],
  [
    'two steps',
    [send, poll('send'), span('a', 'poll', 20, 50), span('b', 'poll', 90, 50, FAILED)],
    ['send: failed (jam)'],
  ],
  ['a batch', [poll(), span('a', 'poll', 20, 50, FAILED), span('b', 'poll', 90, 50)], ['a: failed (jam)', 'b: done']],
  ['a handled error', [send, poll('send', 500), span('a', 'poll', 20, 50, FAILED)], ['send: done']],
])('reads the children of a consumer span: %s', (_, spans, jobs) => {
  expect(listJobs(parse(JSON.stringify(spans)))).toEqual(jobs);
});
