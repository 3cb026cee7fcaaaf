import { expect, it } from 'vitest';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import type { ReplicatedQueueMetricId } from '#worlds/raft/model/metrics/index.ts';
import { formatReplicatedQueueHeadline } from '#worlds/raft/picture/headlines.ts';

const figures = (values: { readonly [id in ReplicatedQueueMetricId]?: number }) =>
  new Map(Object.entries(values).map(([id, value]) => [id as ReplicatedQueueMetricId, { id, value } as MetricValue]));

it.each([
  ['nobody believes that they lead', { leader: 0, leadersNow: 0, leaderlessNowMs: 40 }, /^no leader for 40 ms/],
  ['who leads is cut off', { leader: 0, leadersNow: 1, leaderlessNowMs: 40 }, /^no leader with a quorum for 40 ms/],
  ['someone leads', { leader: 3, leadersNow: 2, term: 5 }, /^server 3 leads term 5/],
])('the headline does not say “no leader” while the stage shows one: %s', (_, values, words) => {
  expect(formatReplicatedQueueHeadline('', figures({ commits: 1, ...values }))).toMatch(words);
});

it.each([
  { termsStarted: 0, highestTerm: 0, count: '0 elections' },
  { termsStarted: 3, highestTerm: 6, count: '3 elections' },
  { termsStarted: 3, highestTerm: 3, count: '3 terms' },
])('the headline counts terms only if the run has seen them all: $count', ({ count, ...values }) => {
  for (const isShort of [false, true])
    expect(formatReplicatedQueueHeadline('terms', figures(values), isShort)).toContain(count);
});
