import { expect, test } from 'vitest';
import { toDataRows } from '#page/features/cards/dataRows.ts';
import { NEW_DISK } from '#worlds/raft/model/protocol/boot.ts';

test('shows only the log fields that a real server has', () => {
  const logRows = toDataRows(NEW_DISK, 0).filter(({ path }) => path.startsWith('.log.'));
  expect(logRows.map(({ label }) => label)).toEqual([
    'snapshot index',
    'snapshot term',
    'last index',
    'last term',
    'entries',
  ]);
});

test.each([
  [{ isLeader: true }, 'is leader', 'yes'],
  [{ isLeader: false }, 'is leader', 'no'],
  [{ votedFor: undefined }, 'voted for', '–'],
  [{ timeoutMs: 250 }, 'timeout', '250 ms'],
  [{ sinceMicros: 1_500_000 }, 'since', '0:01.500'],
  [{ delayMicros: 1_500_000 }, 'delay', '1.5 s'],
  [{ votes: [] }, 'votes', 'none'],
])('shows %o as “%s: %s”', (data, label, text) => {
  expect(toDataRows(data, 0)).toMatchObject([{ label, text }]);
});
