import { formatCounted } from '#common/format/format.ts';
import { Priority, unchanged } from '#engine/narration/captionRule.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { isCounting } from '../../model/parameters.ts';
import { DATABASE, INITIAL_COUNTER } from '../../model/protocol/constants.ts';
import { getCommittedLikes } from '../../model/queries.ts';
import { getRow } from '../../model/sql/tables.ts';
import { countConfirmedLosses } from '../likeCommits.ts';
import { type Context, rule } from './context.ts';

function getReplicaLikes({ view }: Context): number | undefined {
  const replica = getProcess(view, DATABASE)?.data?.replica;
  return replica && Number(getRow(replica.tables, 'counters', INITIAL_COUNTER.id)?.likes);
}

/** What a replica lacks, when it is read and when it takes over. */
export const replicaRules = [
  rule({
    id: 'replicaRead',
    on: ['replicaRead'],
    maxCount: 4,
    priority: ({ data }) => (data.outcome === 'fresh' ? undefined : Priority.Key),
    format: ({ id, data: { itemId, outcome } }) => ({
      text:
        outcome === 'stale'
          ? `A replica without row ${itemId} answered.`
          : 'A replica refused, so the primary answered.',
      about: { kind: 'entry', id },
    }),
  }),
  rule({
    id: 'replicaCount',
    on: ['replicaApplied'],
    maxCount: 2,
    isRoutine: () => true,
    priority: (_, run) => (isCounting(run.view.parameters) ? Priority.High : undefined),
    format(_, run) {
      const getCounts = () => [getReplicaLikes(run), getCommittedLikes(run.view)];
      const [onReplica, onPrimary] = getCounts();
      if (onReplica === undefined) return undefined;
      const comparison = onReplica === onPrimary ? ' too' : `, and the primary ${onPrimary}`;
      return { text: `The replica has ${formatCounted(onReplica, 'like')}${comparison}.`, holds: unchanged(getCounts) };
    },
  }),
  // The failure and its loss are two sentences, so that a comparison tells the first only once.
  rule({
    id: 'primaryFailed',
    on: ['failedOver'],
    priority: () => Priority.Key,
    format: ({ id }) => ({ text: 'The primary failed.', about: { kind: 'entry', id } }),
  }),
  rule({
    id: 'failoverLoss',
    on: ['failedOver'],
    priority: () => Priority.Key,
    format(failover) {
      const lost = countConfirmedLosses(failover);
      const likes = lost === 0 ? 'no confirmed like' : formatCounted(lost, 'confirmed like');
      return { text: `That lost ${likes}.`, about: { kind: 'entry', id: failover.id } };
    },
  }),
  rule({
    id: 'replicaTookOver',
    on: ['timerFired'],
    priority: ({ data }) => (data.name === 'failover' ? Priority.High : undefined),
    format: (_, run) => ({
      text: `The replica has taken over, with ${formatCounted(getCommittedLikes(run.view), 'like')}.`,
      holds: run.untilNext('rowCommitted', 'failedOver', 'crashed', 'diskWiped'),
    }),
  }),
];
