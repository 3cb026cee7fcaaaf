import type { OutcomeRules } from '../../narration/outcomeRules.ts';
import type { StreamsMetricId } from './metrics/index.ts';
import { findResult } from './reasons/history.ts';
import type { Streams } from './types.ts';

/** The bad outcomes whose cause "Why?" looks for. */
export const outcomeRules: OutcomeRules<Streams, StreamsMetricId> = {
  badEntries: {
    jobLost: {
      harmId: 'lost',
      // Resetting the offsets can bring a lost photo back.
      isBad: ({ data }, run) => findResult(data.itemId, run) === undefined,
    },
    effectApplied: { harmId: 'duplicates', isBad: ({ data }) => data.times > 1 },
    recordForwarded: { harmId: 'deadLetters', isBad: ({ data }) => data.to === 'deadLetters' },
    memberRemoved: {
      harmId: 'revocations',
      isBad: ({ data }) => data.reason !== 'closed',
      getVictim: ({ data }) => data.consumer,
    },
    pollIntervalExceeded: { harmId: 'revocations', getVictim: ({ address }) => address },
    partitionsRevoked: {
      harmId: 'revocations',
      isBad: ({ data }) => data.reason === 'rebalance' || data.reason === 'moved',
      getVictim: ({ address }) => address,
    },
    commitRefused: { harmId: 'duplicates', getVictim: ({ data }) => data.consumer },
  },
  jobOutcomeKinds: ['jobLost', 'recordForwarded', 'effectApplied'],
  jobDoneKind: 'effectApplied',
  waitHarmId: 'longestWaitMs',
  getJobId: ({ data }) => ('itemId' in data ? data.itemId : undefined),
  faultCommands: {
    stopAll: { describe: () => 'the stop of all consumers', end: 'restarted' },
    resetOffsets: { describe: () => 'the reset of the offsets', end: 'permanent' },
  },
};
