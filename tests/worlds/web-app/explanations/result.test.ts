import { expect, test } from 'vitest';
import { facts } from '#worlds/web-app/outcome.ts';
import { drawLegibly } from '../../../support/legibleResult.ts';
import { getPreset, readRuns } from '../../../support/stills.ts';

test('the facts of hung payments show the slow part, the full servers and then the failing views', () => {
  const script = [{ atMs: 1_000, do: 'slow', target: 'payments', factor: 100 }];
  const runs = readRuns(facts, { ...getPreset('sandbox-web-app'), script }, 25_000_000);
  const lasting = runs[0]!.facts.filter(({ toMicros }) => toMicros === 25_000_000);
  expect(lasting[0]).toMatchObject({ kind: 'slow', process: 'payments', fromMicros: 1_000_000 });
  expect(lasting.filter(({ kind }) => kind === 'overload')).toHaveLength(3);
  expect(lasting.filter(({ kind }) => kind === 'unserved')).toHaveLength(3);
  for (const { lines } of drawLegibly({ world: facts, evidence: undefined, runs, isDecided: false }))
    expect(lines).not.toEqual([]);
});
