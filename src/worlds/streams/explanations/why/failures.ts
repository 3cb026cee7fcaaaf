import { formatExactMs } from '#common/format/duration.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { RETRY_DELAY_MS } from '../../model/protocol/constants.ts';
import { formatPartition, type PartitionOffset } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { isAboutRecord, isAt, joinSentences, type StreamsHistory, type StreamsReason } from './history.ts';

/* Records that a consumer can't process, and positions that it can't read. */

export function describeFailures(itemId: number, run: StreamsHistory, beforeId = NOW): ExplanationSentence | undefined {
  const last = run.last('workFailed', (entry) => entry.id < beforeId && isAboutRecord(itemId)(entry));
  return last && cite(`Record ${itemId} is a poison message, so it always fails.`, last);
}

export function describeForward(forward: Entry<'recordForwarded'>, run: StreamsHistory): ExplanationSentence {
  const { itemId, by, to } = forward.data;
  const target = to === 'retryTopic' ? 'the retry topic' : 'the dead-letter topic';
  return decidedBy(
    cite(`${run.capitalisedName(by)} copied record ${itemId} to ${target} ${timeLink(forward)}.`, forward),
    ['onFailure'],
  );
}

export const RETRY_DELAY = cite(`A record waits ${formatExactMs(RETRY_DELAY_MS)} in the retry topic.`);

export const explainForward = (forward: Entry<'recordForwarded'>, run: StreamsHistory): StreamsReason => ({
  kind: 'trouble',
  question: `Why did record ${forward.data.itemId} ${forward.data.to === 'retryTopic' ? 'go to the retry topic' : 'become a dead letter'}?`,
  sentences: [
    describeFailures(forward.data.itemId, run, forward.id),
    describeForward(forward, run),
    forward.data.to === 'retryTopic' ? RETRY_DELAY : undefined,
  ],
});

export const describeBlock = ({ id, data }: Entry<'partitionBlocked'>, run: StreamsHistory): ExplanationSentence =>
  joinSentences(
    describeFailures(data.itemId, run, id),
    decidedBy(
      cite(`It is retried for ever, and the rest of ${formatPartition(data.partition)} waits behind it.`),
      ['onFailure'],
      [run.get(id)],
    ),
  );

export const explainBlock = (block: Entry<'partitionBlocked'>, run: StreamsHistory): StreamsReason => ({
  kind: 'trouble',
  question: `Why did ${formatPartition(block.data.partition)} stop?`,
  sentences: [describeBlock(block, run)],
});

export function describeJump(jump: Entry<'positionReset' | 'pollFailed'>, run: StreamsHistory): ExplanationSentence {
  const { partition, offset } = jump.data;
  const from = jump.kind === 'positionReset' ? jump.data.from : offset;
  const missing = `${run.capitalisedName(jump.address)} found offset ${from} of ${formatPartition(partition)} gone ${timeLink(jump)}.`;
  if (jump.kind === 'pollFailed') return cite(`${missing} The offset reset is “None”, so it can’t go on.`, jump);
  const [label, place] = jump.data.to === 'latest' ? ['Latest', 'end'] : ['Earliest', 'start'];
  return cite(`${missing} The offset reset is “${label}”, so it jumped to the log’s ${place}.`, jump);
}

export function describeExpiry(expiry: Entry<'recordsExpired'>, run: StreamsHistory): ExplanationSentence {
  const { partition } = expiry.data;
  const retention = formatExactMs(run.setting('retentionMs', expiry.id));
  const text = `The broker keeps a record for only ${retention}, so it deleted some from ${formatPartition(partition)} ${timeLink(expiry)}.`;
  return cite(text, expiry);
}

/** Why an offset was not in its log. */
export function explainMissingOffset({ partition, offset }: PartitionOffset, run: StreamsHistory, beforeId: number) {
  const wipe = run.last('diskWiped', isAt(BROKER, 0, beforeId));
  const expiry = run.first(
    'recordsExpired',
    (entry) =>
      isAt(BROKER, wipe?.id, beforeId)(entry) && entry.data.partition === partition && entry.data.start > offset,
  );
  return expiry ? describeExpiry(expiry, run) : wipe && run.explainFault(wipe);
}

export function explainJump(jump: Entry<'positionReset' | 'pollFailed'>, run: StreamsHistory): StreamsReason {
  const { partition } = jump.data;
  const [verb, offset] =
    jump.kind === 'positionReset' ? ['jump in', jump.data.from] : ['fail to read', jump.data.offset];
  return {
    kind: 'trouble',
    question: `Why did ${run.name(jump.address)} ${verb} ${formatPartition(partition)}?`,
    sentences: [explainMissingOffset({ partition, offset }, run, jump.id), describeJump(jump, run)],
  };
}
