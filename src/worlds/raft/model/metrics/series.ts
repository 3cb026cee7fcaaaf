import { createSeriesSelector, optionalMicrosToMs } from '#engine/simulation/metrics/series.ts';
import { BUCKET_MICROS, type Bucket } from './totals.ts';

/** The chart series. Rates are averaged over 200 ms. */
export const getReplicatedQueueSeries = createSeriesSelector<Bucket>(
  { stepMicros: BUCKET_MICROS, rateBuckets: 4 },
  () => [
    {
      title: 'How many servers believe that they lead?',
      unit: 'count',
      lines: [{ id: 'leaders', label: 'Leaders', at: ({ leaderStatus }) => leaderStatus.leaders }],
    },
    {
      title: 'How many terms have there been?',
      unit: 'count',
      lines: [{ id: 'termsStarted', label: 'Terms', at: ({ counts }) => counts.termsStarted }],
    },
    {
      title: 'How much gets done per second?',
      unit: 'perSecond',
      lines: [
        { id: 'commitsPerSecond', label: 'Entries committed', rateOf: ({ counts }) => counts.commits },
        { id: 'jobsPerSecond', label: 'Jobs done', tone: 'working', rateOf: ({ effects }) => effects },
      ],
    },
    {
      title: 'How long do a commit and an answer take?',
      unit: 'ms',
      lines: [
        {
          id: 'commitP50Ms',
          label: 'Commit, median',
          tone: 'waiting',
          at: ({ p50Micros }) => optionalMicrosToMs(p50Micros),
        },
        {
          id: 'commitP95Ms',
          label: 'Commit, 95th percentile',
          tone: 'neutral',
          at: ({ p95Micros }) => optionalMicrosToMs(p95Micros),
        },
        {
          id: 'requestP50Ms',
          label: 'Answer, median',
          tone: 'working',
          at: ({ requestP50Micros }) => optionalMicrosToMs(requestP50Micros),
        },
      ],
    },
    {
      title: 'How many requests are in flight?',
      unit: 'count',
      lines: [{ id: 'operationsOpen', label: 'Requests in flight', at: ({ open }) => open }],
    },
    {
      title: 'How many messages are sent per second?',
      unit: 'perSecond',
      lines: [
        {
          id: 'electionsMessagesPerSecond',
          label: 'For elections',
          tone: 'suspect',
          rateOf: ({ messages }) => messages.electionsMessages,
        },
        { id: 'logMessagesPerSecond', label: 'For the log', rateOf: ({ messages }) => messages.logMessages },
        {
          id: 'snapshotsMessagesPerSecond',
          label: 'For snapshots',
          tone: 'delayed',
          rateOf: ({ messages }) => messages.snapshotsMessages,
        },
      ],
    },
  ],
);
