import type { WorldFacts } from '#engine/scene/result/fact.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { AnyEntry, Kind } from '../../model/types.ts';
import { getBatchFacts } from './batches.ts';
import { getGroupFacts } from './group.ts';
import { getLeaseFacts } from './leases.ts';
import { getLossFacts } from './losses.ts';
import { getResultFacts } from './results.ts';

const RELEVANT_KINDS: ReadonlySet<string> = new Set<Kind>([
  'recordAppended',
  'recordForwarded',
  'rebalanceStarted',
  'rebalanceCompleted',
  'memberRemoved',
  'offsetsCommitted',
  'offsetsReset',
  'commitRefused',
  'checkpointRefused',
  'leaseTaken',
  'leasesFreed',
  'partitionsAssigned',
  'batchFetched',
  'workStarted',
  'workFinished',
  'workFailed',
  'pollIntervalExceeded',
  'effectApplied',
  'duplicateRecognised',
]);

export const facts: WorldFacts = {
  isRelevant: ({ kind }: TraceEntry) => RELEVANT_KINDS.has(kind),
  getFacts(entries, untilMicros, { commit }) {
    const trace = entries as readonly AnyEntry[];
    return [
      ...getResultFacts(trace),
      ...getLossFacts(trace, commit === 'background'),
      ...getBatchFacts(trace, untilMicros),
      ...getGroupFacts(trace, untilMicros),
      ...getLeaseFacts(trace, untilMicros),
    ];
  },
  getProcessName: formatAddress,
  jobNoun: 'record',
  spanMs: 16_000,
  defaultKinds: {
    process: [
      'processed',
      'firstResult',
      'repeat',
      'ignored',
      'lastCommit',
      'lostRecord',
      'refusedCommit',
      'rebalance',
      'leaseTaken',
      'leaseExpiry',
    ],
    job: [],
  },
};
