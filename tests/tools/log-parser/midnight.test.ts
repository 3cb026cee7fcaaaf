import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';

function parseAttempts(lines: readonly string[]) {
  const reading = readLog(lines.join('\n'));
  if (!reading.ok) return reading.problem.sentence;
  return reading.log.jobs.map(
    ({ name, arrivedMs, attempts: [first] }) => `${name} ${arrivedMs}: ${first!.startMs}+${first!.workMs}`,
  );
}

const HEAD = 'job,created,started,ended';
const LATE = ['1,23:59:50.5,23:59:51.5,23:59:53.5', '2,23:59:52.5,23:59:55.5,00:00:01.5'];
const EARLY = ['3,23:59:59.5,00:00:02.5,00:00:03.5', '4,00:00:05.5,00:00:05.5,00:00:06.5'];

test.each([
  ['oldest first', [...LATE, ...EARLY]],
  ['newest first', [...LATE, ...EARLY].reverse()],
])('times without a date may cross midnight, %s', (_, rows) => {
  expect(parseAttempts([HEAD, ...rows])).toEqual([
    '1 0: 1000+2000',
    '2 2000: 5000+6000',
    '3 9000: 12000+1000',
    '4 15000: 15000+1000',
  ]);
});

test('a log without dates may span several days', () => {
  const rows = Array.from({ length: 20 }, (_, n) => `${String((n * 5) % 24).padStart(2, '0')}:00:00.5`);
  const read = parseAttempts([HEAD, ...rows.map((at, n) => `${n},${at},${at},${at}`)]);
  expect(read.at(-1)).toBe(`19 ${19 * 5 * 3_600_000}: ${19 * 5 * 3_600_000}+0`);
});

test('a one-day table that is not sorted by time stays within its day', () => {
  const hours = ['01', '23', '02', '20', '05', '22', '00', '21', '03', '18', '04', '19'];
  const read = parseAttempts([HEAD, ...hours.map((hour, n) => `${n},${hour}:00:00.5,${hour}:00:00.5,${hour}:00:01.5`)]);
  expect(read.at(-1)).toBe(`1 ${23 * 3_600_000}: ${23 * 3_600_000}+1000`);
});
