import type { Json } from '#engine/simulation/kernel/types.ts';
import type { RuleHook } from '#engine/simulation/machines/ruleHook.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import type { Assignment } from './assignors.ts';

/*
 * The hooks through which a learner's rule decides. A question holds the function's arguments, by name and in order.
 */

export type RecordStatus = 'done' | 'failed' | 'waiting';

/** One partition's part of a batch, in order. A record that was skipped or forwarded counts as done. */
export type OffsetToCommitQuestion = {
  readonly records: readonly { readonly offset: number; readonly status: RecordStatus }[];
};

const isWholeNumber = (value: unknown): boolean =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;

export const OFFSET_TO_COMMIT: RuleHook<number> = {
  name: 'offsetToCommit',
  validate: (decision) => (isWholeNumber(decision) ? undefined : 'an offset: a whole number, 0 or more'),
};

export type AssignQuestion = {
  readonly partitions: readonly number[];
  readonly members: readonly string[];
  readonly before: Assignment;
};

/** What a learner's rule was asked and what it answered, before the coordinator ignored what it can't carry out. */
export type ProposedAssignment = AssignQuestion & { readonly after: Assignment };

const isPartitionList = (value: unknown): boolean => Array.isArray(value) && value.every(isWholeNumber);

/** A `Map` arrives as an empty object. */
const isAssignment = (value: Json): boolean =>
  isJsonObject(value) && Object.keys(value).length > 0 && Object.values(value).every(isPartitionList);

export const ASSIGN: RuleHook<Assignment> = {
  name: 'assign',
  validate: (decision) =>
    isAssignment(decision) ? undefined : 'a list of partitions for each member, such as {"consumer-1":[0,1]}',
};
