import { expect, test } from 'vitest';
import { at, listJobs, parse, toJsonLines } from './parsedLog.ts';

test.each(['@mt', '@m'])('reads an application’s own messages in %s', (key) => {
  const line = (ms: number, template: string, JobId: string, rest = {}) => ({
    '@t': at(ms),
    [key]: key === '@m' ? template.replace('{JobId}', `"${JobId}"`) : template,
    JobId,
    ...rest,
  });
  const text = toJsonLines([
    line(0, 'Processing job {JobId}', 'a'),
    line(700, 'Job {JobId} completed', 'a'),
    line(900, 'Processing job {JobId}', 'b'),
    line(1_500, 'Unhandled exception while processing job {JobId}', 'b', { '@l': 'Error', '@x': 'Jam\n at A.B()' }),
  ]);
  expect(listJobs(parse(text))).toEqual(['a: done', 'b: failed (Jam)']);
});
