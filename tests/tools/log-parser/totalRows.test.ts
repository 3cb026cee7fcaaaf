import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/readLog.ts';

const at = (seconds: number) => `2026-11-03T09:00:${String(seconds).padStart(2, '0')}Z`;
const ATTEMPTS = [
  'job_id,started_at,finished_at,duration,outcome',
  `x1,${at(1)},${at(4)},3,completed`,
  `x2,${at(5)},${at(7)},2,failed`,
  `x3,${at(9)},${at(13)},4,completed`,
];
const TIME_FIRST = ['started_at,job_id,duration_s', `${at(1)},x1,3`, `${at(5)},x2,2`, `${at(9)},x3,4`];
const EVENTS = ['time,job_id,event', `${at(1)},x1,started`, `${at(2)},x1,completed`, `${at(3)},x2,started`];

test.each([
  [ATTEMPTS, ['Total,,,9,']],
  [ATTEMPTS, ['Sum,,,9,3', 'Average:,,,3,']],
  [ATTEMPTS, [',,Grand total,9,']],
  [ATTEMPTS, [`Total,${at(1)},${at(13)},9,`]],
  [ATTEMPTS, ['Everything,,,9,']],
  [TIME_FIRST, ['Gesamt,3,9']],
  [EVENTS, ['Total,2,3']],
])('leaves out a spreadsheet’s totals, and says so (%#)', (rows, totals) => {
  const plain = readLog(rows.join('\n'));
  expect(readLog([...rows, ...totals].join('\n'))).toMatchObject({
    ok: true,
    log: plain.ok && plain.log,
    report: { used: 3, skipped: [{ count: totals.length, firstLine: 5 }] },
  });
});

test('keeps a job that is named like a statistic', () => {
  const rows = [...ATTEMPTS, `sum,${at(20)},${at(21)},1,completed`];
  expect(readLog(rows.join('\n'))).toMatchObject({ report: { used: 4, skipped: [] } });
});
