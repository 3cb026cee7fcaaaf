import { inWords } from '#common/format/inWords.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import type { ExerciseCheck } from '../../../../common/exercises/exercise.ts';
import { formatPartitions } from '../../../explanations/wording.ts';
import type { ProposedAssignment } from '../../../model/protocol/rules.ts';
import type { Streams } from '../../../model/types.ts';

/** Says what is wrong with an assignment, to follow "your rule". `name` gives a member's name on the stage. */
export type FindFlaw = (proposed: ProposedAssignment, name: (member: string) => string) => string | undefined;

/** Creates a check that reports the first rebalance in which the rule's answer has one of these flaws. */
export const checkRebalances =
  (...finders: readonly FindFlaw[]): ExerciseCheck<Streams>['findFailure'] =>
  (run) => {
    for (const entry of getEntriesOfKind(run, 'rebalanceCompleted')) {
      const { proposed, assignment } = entry.data;
      if (proposed === undefined) continue;
      const name = (member: string) => formatAddress(assignment[proposed.members.indexOf(member)]!.consumer);
      const flaw = finders.map((find) => find(proposed, name)).find((found) => found !== undefined);
      if (flaw !== undefined)
        return { atMicros: entry.atMicros, because: `${capitalize(formatEntryTime(entry))} your rule ${flaw}` };
    }
    return undefined;
  };

/** A member that the answer leaves out gets nothing. */
const getShare = ({ after }: ProposedAssignment, member: string): readonly number[] => after[member] ?? [];

export const findOwnerFlaw: FindFlaw = (proposed, name) => {
  const { partitions, members, after } = proposed;
  const stranger = Object.keys(after).find((member) => !members.includes(member));
  if (stranger !== undefined)
    return `named ${describeValue(stranger)}, which is not in the group. The members were ${formatList(members.map(describeValue))}.`;
  const given = members.flatMap((member) => getShare(proposed, member).map((partition) => ({ partition, member })));
  const unknown = given.find(({ partition }) => !partitions.includes(partition));
  if (unknown !== undefined)
    return `gave partition ${unknown.partition} to ${name(unknown.member)}, but the topic has only ${formatPartitions(partitions)}.`;
  const getOwners = (partition: number) =>
    given.filter((assignment) => assignment.partition === partition).map(({ member }) => member);
  const shared = partitions.find((partition) => getOwners(partition).length > 1);
  if (shared !== undefined) {
    const owners = [...new Set(getOwners(shared))].map(name);
    return owners.length === 1
      ? `gave partition ${shared} to ${owners[0]} more than once.`
      : `gave partition ${shared} to ${formatList(owners)}. Each would process the same records, so here only the first gets it.`;
  }
  const orphans = partitions.filter((partition) => getOwners(partition).length === 0);
  if (orphans.length === 0) return undefined;
  return `gave ${formatPartitions(orphans)} to nobody, so the records there wait.`;
};

export const findImbalance: FindFlaw = (proposed, name) => {
  const count = (member: string) => getShare(proposed, member).length;
  const sorted = proposed.members.toSorted((a, b) => count(b) - count(a));
  const [most, least] = [sorted[0]!, sorted.at(-1)!];
  if (count(most) - count(least) <= 1) return undefined;
  return `gave ${count(most)} partitions to ${name(most)}, and ${count(least) === 0 ? 'none' : `only ${count(least)}`} to ${name(least)}.`;
};

/** The fewest partitions that members must give up to even out the counts. Those that had most keep the larger shares. */
function countNeededMoves({ partitions, members, before }: ProposedAssignment): number {
  return members
    .map((member) => before[member]!.length)
    .sort((a, b) => b - a)
    .reduce((sum, had, rank) => sum + Math.max(0, had - Math.ceil((partitions.length - rank) / members.length)), 0);
}

/** A partition without an owner doesn't count as moved: its owner has left, or gave it up in the round before. */
export const findNeedlessMoves: FindFlaw = (proposed) => {
  const { members, before } = proposed;
  const moved = members
    .flatMap((member) => before[member]!.filter((partition) => !getShare(proposed, member).includes(partition)))
    .sort((a, b) => a - b);
  const needed = countNeededMoves(proposed);
  if (moved.length <= needed) return undefined;
  const enough =
    needed === 0
      ? 'none had to move'
      : `it was enough to move ${inWords(needed)} ${needed === 1 ? 'partition' : 'partitions'}`;
  return `took ${formatPartitions(moved)} from ${moved.length === 1 ? 'its owner' : 'their owners'}, although ${enough}. A partition stops while it moves.`;
};
