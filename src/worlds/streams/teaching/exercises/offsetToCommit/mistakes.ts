import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import type { OffsetToCommitQuestion } from '../../../model/protocol/rules.ts';

export type CommitCall = RuleCall<OffsetToCommitQuestion, number>;

/** Where the rule's answer lies in its batch. */
function describePosition({ question: { records }, answer }: CommitCall): string {
  const endOffset = records.at(-1)!.offset + 1;
  const record = records.find(({ offset }) => offset === answer);
  if (answer > endOffset) return 'past records that it had not seen';
  if (answer === endOffset) return 'the offset just after the batch';
  if (record === undefined) return 'an offset before the batch';
  if (record.status === 'waiting') return 'a record that waited behind the failed one';
  if (record.status === 'failed') return 'the record that failed';
  if (record === records.findLast(({ status }) => status === 'done')) return 'the last record that was done';
  return record === records[0] ? 'the batch’s first record' : 'a record that was already done';
}

/** Describes the latest call that returned the committed offset. */
export function describeCommit(calls: readonly CommitCall[], offset: number | undefined): string | undefined {
  const call = calls.findLast(({ answer }) => answer === offset);
  if (call === undefined) return undefined;
  const offsets = call.question.records.map((record) => record.offset);
  const batch = offsets.length === 1 ? `offset ${offsets[0]}` : `offsets ${offsets[0]} to ${offsets.at(-1)}`;
  return `For ${batch}, your rule returned ${offset}: ${describePosition(call)}.`;
}
