import { expect, test } from 'vitest';
import { parse } from './parsedLog.ts';

const UUID = '0ac91000-1111-4222-8333-44445555666';

const laravel8 = (...steps: string[]) =>
  steps.map((step, second) => `[2026-03-04 09:10:0${second}]${step}: App\\Jobs\\Resize`).join('\n');

/** A failure, and then a success. */
const laravel10 = (firstId: string, secondId: string) =>
  [`${firstId} .. RUNNING`, `${firstId} .. 1s FAIL`, `${secondId} .. RUNNING`, `${secondId} .. 1s DONE`]
    .map((step, second) => `  2026-03-04 09:10:0${second} App\\Jobs\\Resize ${step}`)
    .join('\n');

const findWarning = (text: string) => parse(text).warnings.find((warning) => warning.includes('as a new job'));

test.each([
  [laravel8('[12] Processing', '[13] Processing', '[14] Processing', '[14] Failed'), /database queue.* 2 jobs /],
  [laravel10('12', '13'), /database queue.* 1 job /],
  [laravel10('', ''), /no job ids.* 1 job /],
])('warns that retries may count as new jobs: %#', (text, warning) => {
  expect(findWarning(text)).toMatch(warning);
});

test.each([
  ['the retry has the same id', laravel10('12', '12')],
  ['retries would keep their id', laravel10(`${UUID}1`, `${UUID}2`)],
  ['the failure is final', laravel8('[12] Processing', '[12] Failed', '[13] Processing', '[13] Processed')],
])('doesn’t warn if %s', (_, text) => {
  expect(findWarning(text)).toBeUndefined();
});
