import { expect, test } from 'vitest';
import { rowsOf } from '../../src/panels/Inspector/rowsOf.ts';
import { NEW_DISK } from '../../src/worlds/replicated-queue/protocol/boot.ts';

test('of the log on a disk, people see only what a real server has', () => {
  const ofLog = rowsOf(NEW_DISK, 0).filter(({ path }) => path.startsWith('.log.'));
  expect(ofLog.map(({ label }) => label)).toEqual([
    'snapshot index',
    'snapshot term',
    'last index',
    'last term',
    'entries',
  ]);
});
