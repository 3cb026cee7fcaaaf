import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { formatPartition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { explainDelay } from './delays.ts';
import { describeFailures, describeForward } from './failures.ts';
import {
  findAppend,
  findForward,
  findResult,
  isAboutRecord,
  joinSentences,
  type StreamsHistory,
  type StreamsReason,
} from './history.ts';

/* Why a record is in its partition, and why it overtook another. */

export type Append = Entry<'recordAppended'>;

export const describePlace = (append: Append): ExplanationSentence =>
  cite(`Record ${append.data.itemId} was waiting in ${formatPartition(append.data.partition)}.`, append);

export function explainPartition(append: Append): StreamsReason {
  const { itemId, partition, customer, recordKey } = append.data;
  const isByCustomer = recordKey === customer;
  return {
    kind: 'neutral',
    question: `Why is record ${itemId} in ${formatPartition(partition)}?`,
    sentences: [
      cite(`The hash of its key, “${recordKey}”, picks ${formatPartition(partition)}.`, append),
      cite(
        isByCustomer
          ? 'Records with the same key share a partition, which keeps them in order.'
          : 'So one customer’s records are spread over the partitions.',
      ),
    ],
  };
}

/** The upload of the same customer that this record overtook, or that overtook it, as `[earlier, later]`. */
export function findOvertaking(itemId: number, run: StreamsHistory): readonly [Append, Append] | undefined {
  const append = findAppend(itemId, run);
  if (append === undefined) return undefined;
  const results = new Map(
    run
      .all('effectApplied')
      .toReversed()
      .map(({ id, data }) => [data.itemId, id]),
  );
  const isRetried = ({ data }: Append) =>
    run.last(['recordForwarded', 'jobLost'], isAboutRecord(data.itemId)) ===
    (findForward(data.itemId, 'retryTopic', run) ?? append);
  const isOvertaken = (earlier: Append, later: Append) => {
    const [first, second] = [results.get(earlier.data.itemId), results.get(later.data.itemId)];
    return earlier.id < later.id && second !== undefined && (first === undefined ? isRetried(earlier) : second < first);
  };
  const uploads = run.all('recordAppended', ({ data }) => data.customer === append.data.customer);
  const earlier = uploads.find((other) => isOvertaken(other, append));
  const later = uploads.find((other) => isOvertaken(append, other));
  return earlier ? [earlier, append] : later && [append, later];
}

export function explainOvertaking([earlier, later]: readonly [Append, Append], run: StreamsHistory): StreamsReason {
  const [slowId, fastId] = [earlier.data.itemId, later.data.itemId];
  const result = findResult(fastId, run)!;
  const forward = findForward(slowId, 'retryTopic', run, result.id);
  const loss = run.last('jobLost', (entry) => entry.id < result.id && isAboutRecord(slowId)(entry));
  const isApart = earlier.data.partition !== later.data.partition;
  const apart = `Records ${slowId} and ${fastId} had different keys, and order holds only within a partition.`;
  const getCause = () => {
    if (forward) return joinSentences(describeFailures(slowId, run, forward.id), describeForward(forward, run));
    if (isApart) return cite(apart, earlier, later);
    if (loss) return cite(`Record ${slowId} was passed over ${timeLink(loss)}, and read only later.`, loss);
    return explainDelay(earlier, result, run);
  };
  const stored = `So ${later.data.customer}’s record ${fastId} was stored before record ${slowId}.`;
  return {
    kind: 'trouble',
    question: `Why did record ${fastId} overtake record ${slowId}?`,
    sentences: [getCause(), cite(stored, result)],
  };
}
