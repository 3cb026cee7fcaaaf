import { expect, it } from 'vitest';
import { type Diagnosis, listLeadingFixes } from '#engine/narration/fix.ts';

it.each([
  [['longer:ends', 'heartbeat:ends', 'idempotent:ends'], [], ['longer', 'idempotent']],
  [['longer:ends', 'heartbeat:ends'], ['inbox:ends'], ['longer', 'inbox']],
  [['longer:ends', 'heartbeat:ends'], ['idempotent:helps'], ['longer']],
  [['idempotent:ends', 'inbox:ends'], [], ['idempotent']],
  [['longer:helps', 'heartbeat:ends'], [], ['longer', 'heartbeat']],
  [[], [], []],
])('of %j and the folded %j, shows %j', (fixes, folded, ids) => {
  const parse = (fix: string) => ({ id: fix.split(':')[0], outcome: fix.split(':')[1] });
  const diagnosis = { fixes: fixes.map(parse), foldedFixes: folded.map(parse) } as unknown as Diagnosis;
  expect(listLeadingFixes(diagnosis).map(({ id }) => id)).toEqual(ids);
});
