import { describe, expect, it } from 'vitest';
import { formatMs } from '#common/format/duration.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { getStill } from '../../support/stills.ts';

/* Facts come from the trace alone, and metrics also from the processes' state. On one screen, they must agree. */

type Check = (
  facts: { count(...kinds: string[]): number; find(kind: string): ResultFact | undefined },
  metric: (id: string) => number,
) => void;

const parseTotal = (fact: ResultFact | undefined) => Number(/\d+/.exec(fact?.result ?? '0')![0]);

const CHECKS: Record<string, Check> = {
  'work-queue': ({ count }, metric) => {
    expect(count('lostJob')).toBe(metric('lost'));
    expect(count('repeat')).toBe(metric('duplicates'));
    expect(count('servedCall', 'refusedCall')).toBe(metric('calls'));
  },
  distribution: ({ count, find }, metric) => {
    expect(count('lostJob')).toBe(metric('lost'));
    expect(parseTotal(find('failedCount'))).toBe(metric('failures'));
    expect(parseTotal(find('inTimeCount'))).toBe(metric('inTime'));
    expect(parseTotal(find('rejectedCount'))).toBe(metric('refused'));
    expect(find('longestWait')?.result).toContain(formatMs(metric('longestWaitMs')));
  },
  'leader-election': ({ count }, metric) => {
    expect(count('staleWrite')).toBe(metric('staleWritesAccepted'));
    expect(count('refusedWrite')).toBe(metric('writesRefused'));
    expect(count('twoLeaders') > 0).toBe(metric('splitBrainMs') > 0 || metric('leadersNow') > 1);
    if (metric('staleWritesAccepted') === 0) expect(count('secondAssignment')).toBe(metric('jobsAssignedTwice'));
  },
  streams: ({ count, find }, metric) => {
    expect(count('repeat')).toBe(metric('duplicates'));
    expect(count('rebalance')).toBe(metric('rebalances'));
    expect(count('refusedCommit')).toBe(metric('refusedCommits'));
    if (metric('retries') === 0) expect(parseTotal(find('totalLag'))).toBe(metric('lag'));
    if (metric('expired') === 0) expect(count('lostRecord')).toBe(metric('lost'));
  },
  'shared-state': ({ count }, metric) => {
    expect(count('lostLike')).toBe(metric('lostUpdates'));
    expect(count('repeat')).toBe(metric('duplicates'));
    expect(count('unsent', 'drop', 'orphanedClaim')).toBe(metric('forgotten'));
  },
};

describe.each(Object.entries(CHECKS))('the facts of %s', (world, check) => {
  const presets = catalogue.presets.filter((preset) => preset.world === world && preset.shownWhen !== undefined);
  it.each(presets)('agree with the metrics at the verdict of $preset', async (scenario) => {
    const { still, moment } = getStill((await getLoaders(world).outcome()).facts, { scenario, evidence: undefined });
    for (const [index, { facts }] of still.runs.entries()) {
      const metrics = index === 0 ? moment.metrics : moment.secondMetrics;
      const count = (...kinds: string[]) => facts.filter(({ kind }) => kinds.includes(kind)).length;
      check({ count, find: (kind) => facts.find((fact) => fact.kind === kind) }, (id) => metrics!.get(id)!.value ?? 0);
    }
  });
});
