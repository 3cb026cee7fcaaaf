import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { explainDrop } from '../../../common/explanations/faultExplanations.ts';
import { formatPartition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { formatRecords } from '../wording.ts';
import { joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';

/* The routine traffic: fetches, commits and heartbeats. */

const COMMIT_TIMES = {
  before: 'It commits each batch before processing it.',
  after: 'It commits each batch after processing it.',
  withResult: 'It commits each batch after processing it.',
  auto: 'It commits in a poll, once the interval is over or before it gives up a partition.',
  background: 'Its timer commits all that was fetched, processed or not.',
} as const;

export const describeCommitMode = (run: StreamsHistory, untilId: number) =>
  cite(COMMIT_TIMES[run.setting('commit', untilId)]);

export const explainCommit = (commit: Entry<'offsetsCommitted'>, run: StreamsHistory): StreamsReason => ({
  kind: 'neutral',
  question: `What did ${run.name(commit.data.consumer)} commit?`,
  sentences: [
    joinSentences(
      ...commit.data.offsets.map(({ partition, offset }) =>
        cite(
          `${run.capitalisedName(commit.data.consumer)} committed offset ${offset} of ${formatPartition(partition)} ${timeLink(commit)}.`,
          commit,
        ),
      ),
    ),
    describeCommitMode(run, commit.id),
    cite('A commit names the next offset to read. A new owner begins there.'),
  ],
});

export const explainBatch = (batch: Entry<'batchFetched'>, run: StreamsHistory): StreamsReason => ({
  kind: 'neutral',
  question: `What did ${run.name(batch.address)} fetch?`,
  sentences: [
    cite(
      `Its poll returned ${formatRecords(batch.data.records.map(({ itemId }) => itemId))} ${timeLink(batch)}.`,
      batch,
    ),
    cite('It works through the batch one record after the other, and polls again only then.'),
  ],
});

export const explainHeartbeat = (): StreamsReason => ({
  kind: 'neutral',
  question: 'What is a heartbeat for?',
  sentences: [
    cite('It tells the coordinator that a member is alive, even in the middle of a batch.'),
    cite('The answer tells the member whether a rebalance has begun.'),
  ],
});

export const explainFetch = (): StreamsReason => ({
  kind: 'neutral',
  question: 'What is a fetch for?',
  sentences: [
    cite('A consumer asks for the records from its position in each of its partitions.'),
    cite('If there are none, the broker waits a moment before it answers.'),
  ],
});

export const explainDropped = (drop: Entry<'messageDropped'>, run: StreamsHistory): StreamsReason | undefined => {
  const cause = explainDrop(drop, run);
  return (
    cause && {
      kind: 'trouble',
      question: `Why did this message not reach ${run.name(drop.address)}?`,
      sentences: [cause],
    }
  );
};
