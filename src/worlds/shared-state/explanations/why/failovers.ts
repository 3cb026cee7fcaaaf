import { formatCounted } from '#common/format/format.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { Entry } from '../../model/types.ts';
import { countConfirmedLosses, countDroppedCommits, isLikeCommit } from '../likeCommits.ts';
import { describeFailover, type Explanation, type History } from './history.ts';

type Failover = Entry<'failedOver'>;

export function explainFailover(failover: Failover): Explanation {
  const lost = countConfirmedLosses(failover);
  const unconfirmed = failover.data.dropped.length - lost;
  const question = 'What did the failover lose?';
  if (lost > 0)
    return {
      kind: 'trouble',
      question,
      sentences: [
        cite(`The primary confirmed ${formatCounted(lost, 'like')} that the replica didn’t have yet.`, failover),
        cite(`The primary failed ${timeLink(failover)}, before the replica caught up.`, failover),
      ],
    };
  const outcome =
    unconfirmed > 0
      ? `The replica lacked ${formatCounted(unconfirmed, 'commit')}, which the primary had not confirmed.`
      : 'The replica had all of the primary’s commits.';
  return { kind: 'neutral', question, sentences: [describeFailover(failover), cite(outcome, failover)] };
}

/** The failover that removed a commit. Only the next one can, because the new replica starts with all rows. */
export function findDroppingFailover(commit: Entry<'rowCommitted'>, run: History): Failover | undefined {
  const { by } = commit.data;
  const failover = run.first('failedOver', ({ id }) => id > commit.id);
  if (failover === undefined) return undefined;
  const laterCommits = run.all(
    'rowCommitted',
    (other) => other.id > commit.id && other.id < failover.id && other.data.by === by && isLikeCommit(other),
  );
  return laterCommits.length < countDroppedCommits(failover, by) ? failover : undefined;
}

export function describeOngoingFailover(run: History) {
  const failover = run.last('failedOver');
  if (failover === undefined || run.recorded.end.process(DATABASE)?.state !== 'failingOver') return undefined;
  return cite(
    `The primary failed ${timeLink(failover)}, and nothing answers until the replica has taken over.`,
    failover,
  );
}
