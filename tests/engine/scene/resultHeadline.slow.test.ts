import { expect, test } from 'vitest';
import { drawResult } from '#engine/scene/result/drawResult.ts';
import { facts } from '#worlds/streams/explanations/result/index.ts';
import { verdicts } from '#worlds/streams/teaching/verdicts.ts';
import { getPreset, getStill } from '../../support/stills.ts';

function getHeadline(id: string): string {
  const { still } = getStill(facts, { scenario: getPreset(id), evidence: verdicts[id]!.evidence });
  return drawResult({ ...still, size: { width: 900, height: 450 }, minFontPx: 11 }).headline;
}

test('a comparison’s headline names the side that it is true of', () => {
  expect(getHeadline('lease-stolen')).toBe('Idempotent write: 4 records were repeated, but stored once.');
});

test('a run that is shown beside an earlier one names no side', () => {
  expect(getHeadline('idempotent-consumer')).toMatch(/^[^:]+ repeated, but stored once\.$/);
});
