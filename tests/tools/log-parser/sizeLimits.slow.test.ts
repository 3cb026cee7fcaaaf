import { expect, test } from 'vitest';
import { checkSize } from '#tools/log-parser/file/sizeLimits.ts';
import { readLog } from '#tools/log-parser/readLog.ts';

const JOB = '{"id":1,"start":1773051300,"end":1773051301}';

test.each([
  ['lines: expected at most 3,000,000', () => `id,start,end\n${'1\n'.repeat(3_000_000)}`],
  ['entries: expected at most 3,000,000', () => `[${JOB}${',0'.repeat(3_000_000)}]`],
  ['JSON objects and arrays: expected at most 10,000,000', () => `[${JOB}${',{}'.repeat(10_000_000)}]`],
])('a log is refused for too many %s', (reason, createText) => {
  const result = readLog(createText());
  expect(!result.ok && result.problem.sentence).toContain(`too many ${reason}.`);
});

test.each([
  ['as many lines as allowed, with empty ones between them', () => '1\r\n\r\n'.repeat(3_000_000)],
  ['one JSON document on more lines than that', () => `{\n"data": [\n${'0,\n'.repeat(3_000_000)}0]}`],
])('the size check passes %s', (_, createText) => {
  expect(() => checkSize(createText())).not.toThrow();
});
