import { formatCounted } from '#common/format/format.ts';
import type { HarmRules } from '#engine/failures/harmRules.ts';
import { countedHarm, durationHarm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import { deadLetters, duplicates, ignoredDuplicates, lostJobs } from '../../common/explanations/commonHarms.ts';
import type { StreamsMetricId } from '../model/metrics/index.ts';
import type { Streams } from '../model/types.ts';
import { getWaitFloorMs } from './waitFloor.ts';

export const harmRules: HarmRules<Streams, StreamsMetricId> = {
  harms: [
    lostJobs('lost', 'record'),
    duplicates('duplicates'),
    { ...deadLetters('deadLetters'), intendedBy: ['onFailure'] },
    // The lag also counts records that are done, but not committed yet.
    countedHarm('lag', SEVERITY.failedJobs, 'uncommitted record', {
      unit: 'backlog',
      summarize: (count) => `The lag is ${formatCounted(count, 'record')}`,
    }),
    durationHarm(
      'longestWaitMs',
      SEVERITY.delay,
      { describe: (time) => `records wait up to ${time}`, summarize: (time) => `A record waited ${time}` },
      { statistic: 'maximum', invariantIds: ['noLongWait'], getFloor: getWaitFloorMs },
    ),
    countedHarm('revocations', SEVERITY.waste, 'revoked partition'),
    ignoredDuplicates('duplicatesIgnored'),
  ],
  invariantSeverities: { customerOrderKept: SEVERITY.failedJobs, oneConsumerPerPartition: SEVERITY.waste },
  getWaiver: (invariantId, { key }) =>
    invariantId === 'customerOrderKept' && key !== 'customer'
      ? 'That matters only if you need order. If so, use the customer as the key.'
      : undefined,
  work: [{ id: 'completions', noun: 'processed record' }],
  getJobMs: ({ processingMs }) => processingMs,
  loadMetricId: 'arrivals',
  replaceableKinds: ['consumer'],
  faultTargetKinds: ['consumer'],
  waitMs: ({ sessionTimeoutMs }) => sessionTimeoutMs,
  badEntries: {
    jobLost: {
      harmId: 'lost',
      // Resetting the offsets can bring a lost record back.
      isBad: ({ data }, run) =>
        run.first('effectApplied', (result) => result.data.itemId === data.itemId) === undefined,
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
    checkpointRefused: { harmId: 'duplicates', getVictim: ({ data }) => data.consumer },
    commitRefused: { harmId: 'duplicates', getVictim: ({ data }) => data.consumer },
  },
  jobOutcomeKinds: ['jobLost', 'recordForwarded', 'effectApplied'],
  jobDoneKind: 'effectApplied',
  waitHarmId: 'longestWaitMs',
  getJobId: ({ data }) => ('itemId' in data ? data.itemId : undefined),
  faultCommands: {
    stopAll: { describe: () => 'the stop of all consumers' },
    resetOffsets: { describe: () => 'the reset of the offsets' },
  },
};
