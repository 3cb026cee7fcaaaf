import { total, withRareHarms } from '../../../common/picture/outcome.ts';
import { WORDS } from '../../../common/picture/outcomeWords.ts';
import { delaySlider, findButton, lossSlider } from '../../../common/picture/playgroundControls.ts';
import type { Setup } from '../../../common/picture/setup.ts';
import type { ReplicatedQueueMetricId } from '../../model/metrics/index.ts';
import { listMembers } from '../../model/protocol/clusterStatus.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { replicatedQueueActions } from '../../model/userActions.ts';
import { readsAndWritesDares } from './dares.ts';
import { clientWait, HARMS, refused, staleReads } from './outcomes.ts';
import { clusterPartitionSlider } from './sliders.ts';

/** Each client keeps its own server. */
const clientPartition = clusterPartitionSlider('cut-client-1', (usual, count, view) => {
  const [first, ...others] = listMembers(view);
  return [...[first!, ...others.toReversed()].slice(0, count), ...usual.filter((address) => address === 'client-1')];
});

const MAX_DELAY_MS = 30;

export const readsAndWrites: Setup<ReplicatedQueue, ReplicatedQueueMetricId> = {
  preset: 'sandbox-reads',
  summary: 'Clients read and write one value, and each server keeps a copy of it.',
  system: 'Clients read and write one value, which several servers keep under one elected leader.',
  matchesSummary: ({ clients, workload }) => clients > 1 && workload === 'readsAndWrites',
  suits: ({ clients }) => clients >= 2,
  normalDay: [
    'servers',
    'linkMs',
    'heartbeatIntervalMs',
    'electionTimeoutMinMs',
    'electionTimeoutMaxMs',
    'clientTimeoutMs',
  ],
  buttons: [findButton(replicatedQueueActions, 'kill-leader')],
  sliders: [clientPartition, lossSlider(), delaySlider({ min: 10, max: MAX_DELAY_MS, step: 5 })],
  fixes: [
    {
      id: 'reads',
      label: 'Reads from',
      against: 'unanswered or slow reads',
      about: 'This decides which servers answer a read.',
      options: [
        {
          id: 'quorum',
          label: 'A quorum',
          subject: 'Quorum reads',
          isPlural: true,
          strength: 3,
          purpose: 'Quorum reads are never stale, but they only work where a majority can be reached.',
          values: { readMode: 'readIndex' },
          improves: ['staleReads'],
          worsens: ['readLatencyLastMs'],
          fixIds: ['read-index'],
        },
        {
          id: 'lease',
          label: 'The leader’s lease',
          subject: 'Lease reads',
          isPlural: true,
          strength: 2,
          purpose: 'Lease reads save a round trip to the followers. They still need a leader.',
          values: { readMode: 'lease' },
          improves: ['readLatencyLastMs', 'staleReads'],
          caveat: 'It relies on the servers’ clocks.',
          fixIds: ['lease-read'],
          // Without stickiness, the voters could elect another leader during the lease.
          appliesTo: ({ leaderStickiness }) => leaderStickiness,
        },
        {
          id: 'any',
          label: 'Any server',
          subject: 'Reading from any server',
          purpose: 'Any server can answer a read, even without a leader. Writes still need a majority.',
          values: { readMode: 'stale' },
          improves: ['operationsFailed', 'operationsUnknown', 'readLatencyLastMs'],
          worsens: ['staleReads'],
          fixIds: ['read-any-member'],
        },
      ],
    },
  ],
  outcomes: [
    {
      ...total('done', 'answered:client-1', 'Client 1 OK', 'answer', 'given'),
      words: WORDS.answered,
      arrival: 'request',
      noun: 'answer for client 1',
      plural: 'answers for client 1',
    },
    {
      ...total('done', 'answered:client-2', 'Client 2 OK', 'answer', 'given'),
      words: WORDS.answered,
      arrival: 'request',
      noun: 'answer for client 2',
      plural: 'answers for client 2',
    },
    {
      id: 'readLatencyLastMs',
      label: 'Read time',
      kind: 'waiting',
      unit: 'ms',
      limit: 0,
      step: 2,
      noun: 'read time',
      words: { event: 'the slowest read took {}', none: 'reads stayed fast', harmIds: ['operationLatencyP95Ms'] },
    },
    // A client that retries never gives up, so only its wait shows the harm.
    { ...clientWait, appliesTo: ({ delivery }) => delivery !== 'atMostOnce' },
    ...withRareHarms([refused, staleReads], HARMS),
  ],
  dares: readsAndWritesDares,
};
