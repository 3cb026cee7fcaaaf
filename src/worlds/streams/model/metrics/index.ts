import type { Micros } from '#engine/simulation/kernel/types.ts';
import { type Metric, type MetricIdOf, type SeriesTone, toLossBand } from '#engine/simulation/metrics/metric.ts';
import { type Chart, createSeriesSelector } from '#engine/simulation/metrics/series.ts';
import { count, duration } from '#engine/simulation/metrics/values.ts';
import type { Streams } from '../types.ts';
import { getStreamsJobPlaces } from './jobPlaces.ts';
import { BUCKET_MICROS, type Bucket, counters, getLongestWait, type StreamsTotals, streamsTotals } from './totals.ts';

export type StreamsMetricId = MetricIdOf<typeof getValues>;

/** The metrics and charts of the streams world. */
export const streamsMetric: Metric<StreamsTotals, Streams> = {
  ...streamsTotals,
  getValues,
  series: ({ buckets }) => getSeries(buckets),
  jobPlaces: getStreamsJobPlaces,
  bands: ({ tracker }) => tracker.losses.toArray().map((loss) => toLossBand(loss, 'record')),
};

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

function getValues(totals: StreamsTotals, nowMicros: Micros) {
  const { counts, lags, retryLag, tracker, isRebalancing } = totals;
  return [
    ...counters.getValues(counts),
    count('lost', 'Lost', tracker.lost.size),
    count('lag', 'Lag', sum(lags) + retryLag, 'now'),
    ...lags.map((lag, partition) => count(`lag:${partition}`, `Lag of partition ${partition}`, lag, 'now')),
    count('rebalancing', 'Rebalances in progress', isRebalancing ? 1 : 0, 'now'),
    duration('longestWaitMs', 'Longest wait', getLongestWait(totals, nowMicros)),
  ];
}

const PARTITION_TONES: readonly SeriesTone[] = ['active', 'working', 'neutral', 'delayed', 'duplicate', 'waiting'];

/** A line for each partition, or only the extremes if there are more partitions than colours. */
function getPartitionChart(partitions: number): Chart<Bucket> {
  if (partitions > PARTITION_TONES.length)
    return {
      title: 'How far behind are the partitions?',
      unit: 'count',
      lines: [
        { id: 'lag:highest', label: 'Highest lag', tone: 'neutral', at: ({ lags }) => Math.max(...lags) },
        { id: 'lag:lowest', label: 'Lowest lag', tone: 'waiting', at: ({ lags }) => Math.min(...lags) },
      ],
    };
  return {
    title: 'Which partition is behind?',
    unit: 'count',
    lines: PARTITION_TONES.slice(0, partitions).map((tone, partition) => ({
      id: `lag:${partition}`,
      label: `Partition ${partition}`,
      tone,
      at: ({ lags }) => lags[partition],
    })),
  };
}

const getCharts = (buckets: readonly Bucket[]): readonly Chart<Bucket>[] => [
  {
    title: 'How far behind is the group?',
    unit: 'count',
    lines: [{ id: 'lag', label: 'Lag', at: ({ lags, retryLag }) => sum(lags) + retryLag }],
  },
  getPartitionChart(buckets[0]?.lags.length ?? 0),
  {
    title: 'What happened to the records?',
    unit: 'count',
    lines: [
      { id: 'completions', label: 'Done', tone: 'working', at: ({ counts }) => counts.completions },
      { id: 'duplicates', label: 'Duplicates', tone: 'duplicate', at: ({ counts }) => counts.duplicates },
      { id: 'lost', label: 'Lost', tone: 'failed', at: ({ lost }) => lost },
    ],
  },
  {
    title: 'How many rebalances were there?',
    unit: 'count',
    lines: [{ id: 'rebalances', label: 'Rebalances', at: ({ counts }) => counts.rebalances }],
  },
];

const getSeries = createSeriesSelector<Bucket>({ stepMicros: BUCKET_MICROS, rateBuckets: 4 }, getCharts);
