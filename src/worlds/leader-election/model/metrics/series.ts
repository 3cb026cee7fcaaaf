import { compareAddresses, formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { type Chart, createSeriesSelector, optionalMicrosToMs } from '#engine/simulation/metrics/series.ts';
import { BUCKET_MICROS, type Bucket } from './totals.ts';

const CHARTS: readonly Chart<Bucket>[] = [
  {
    title: 'How many coordinators act as leader?',
    unit: 'count',
    lines: [{ id: 'leaders', label: 'Leaders', at: ({ leaders }) => leaders }],
  },
  {
    title: 'How many writes arrive after a newer leader’s?',
    unit: 'count',
    lines: [
      {
        id: 'staleWritesAccepted',
        label: 'Accepted',
        tone: 'failed',
        at: ({ counts }) => counts.staleWritesAccepted,
      },
      {
        id: 'staleWritesRefused',
        label: 'Refused',
        tone: 'working',
        at: ({ counts }) => counts.staleWritesRefused,
      },
    ],
  },
  {
    title: 'How many jobs are submitted and done each second?',
    unit: 'perSecond',
    lines: [
      { id: 'jobsSubmittedPerSecond', label: 'Submitted', rateOf: ({ counts }) => counts.jobsSubmitted },
      { id: 'completionsPerSecond', label: 'Done', tone: 'working', rateOf: ({ counts }) => counts.completions },
    ],
  },
  {
    title: 'How many jobs wait to be assigned?',
    unit: 'count',
    lines: [{ id: 'jobsWaiting', label: 'Waiting', at: ({ waiting }) => waiting }],
  },
  {
    title: 'What went wrong with the jobs?',
    unit: 'count',
    lines: [
      { id: 'jobsLate', label: 'Assigned late so far', at: ({ counts }) => counts.jobsLate },
      {
        id: 'jobsAssignedTwice',
        label: 'Assigned twice so far',
        tone: 'duplicate',
        at: ({ counts }) => counts.jobsAssignedTwice,
      },
    ],
  },
  {
    title: 'How long does a job wait to be assigned?',
    unit: 'ms',
    lines: [
      {
        id: 'timeToAssignP50Ms',
        label: 'Median',
        tone: 'waiting',
        at: ({ assignP50Micros }) => optionalMicrosToMs(assignP50Micros),
      },
      {
        id: 'timeToAssignP95Ms',
        label: 'p95',
        tone: 'neutral',
        at: ({ assignP95Micros }) => optionalMicrosToMs(assignP95Micros),
      },
    ],
  },
  {
    title: 'How many messages are sent each second?',
    unit: 'perSecond',
    lines: [
      {
        id: 'electionMessagesPerSecond',
        label: 'For elections',
        tone: 'suspect',
        rateOf: ({ messages }) => messages.electionMessages,
      },
      {
        id: 'upkeepMessagesPerSecond',
        label: 'Renewals and heartbeats',
        rateOf: ({ messages }) => messages.upkeepMessages,
      },
    ],
  },
];

const LATE_WRITES_CHART: Chart<Bucket> = {
  title: 'How many writes are accepted after a newer lease was granted?',
  unit: 'count',
  lines: [
    { id: 'lateWritesAccepted', label: 'Late writes', tone: 'failed', at: (bucket) => bucket.lateWritesAccepted },
  ],
};

/** The chart series. Rates are averaged over one second. */
export const getLeaderElectionSeries = createSeriesSelector<Bucket>(
  { stepMicros: BUCKET_MICROS, rateBuckets: 10 },
  (buckets) => {
    const suspicion = createSuspicionChart(buckets);
    const hasLateWrites = (buckets.at(-1)?.lateWritesAccepted ?? 0) > 0;
    return [
      ...CHARTS,
      ...(hasLateWrites ? [LATE_WRITES_CHART] : []),
      ...(suspicion.lines.length > 0 ? [suspicion] : []),
    ];
  },
);

/** One line for each coordinator that has ever monitored heartbeats. */
function createSuspicionChart(buckets: readonly Bucket[]): Chart<Bucket> {
  const observers = [...new Set(buckets.flatMap(({ phi }) => Object.keys(phi)))].sort(compareAddresses);
  return {
    title: 'How strongly do the others suspect the leader (φ)?',
    unit: 'count',
    lines: observers.map((observer) => ({
      id: `phi:${observer}`,
      label: `By ${formatAddress(observer)}`,
      tone: 'suspect',
      at: ({ phi }) => phi[observer],
    })),
  };
}
