import type { Env } from '#engine/simulation/kernel/types.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { Params } from '../parameters.ts';
import { type Assignment, assignors, isCooperative } from './assignors.ts';
import { findOwner, type Group, type Member } from './coordinator.ts';
import { listPartitions, type Partition, RETRY_TOPIC } from './records.ts';
import { ASSIGN, type AssignQuestion, type ProposedAssignment } from './rules.ts';

export type RebalanceResult = {
  readonly members: readonly Member[];
  /** Partitions that get no owner yet, because another member must give them up first. */
  readonly withheld: readonly Partition[];
  /** Only if a learner's rule decided. */
  readonly proposed: ProposedAssignment | undefined;
};

/** Shares out the partitions among a group's members. In Kafka, one of the members does this. */
export function assignPartitions(group: Group, env: Env<Params>): RebalanceResult {
  // The eager protocol withholds nothing for a static member that has missed the rebalance.
  const members = group.members.map((member) =>
    member.hasJoined || isCooperative(env.parameters) ? member : { ...member, owned: [] },
  );
  const question = createQuestion(group, env);
  const after = askLearnerRule(env, ASSIGN, () => question);
  const assignment =
    after ?? assignors[env.parameters.assignor](question.partitions, question.members, question.before);
  const targets = getTargets(group, question, assignment, env);
  const withheld = [...targets]
    .filter(([partition, id]) => members.some((member) => member.id !== id && member.owned.includes(partition)))
    .map(([partition]) => partition);
  return {
    withheld,
    proposed: after && { ...question, after },
    members: members.map((member) => {
      const partitions = [...targets.keys()].filter(
        (partition) => targets.get(partition) === member.id && !withheld.includes(partition),
      );
      return { ...member, partitions, owned: [...new Set([...member.owned, ...partitions])], hasJoined: false };
    }),
  };
}

const createQuestion = ({ members }: Group, env: Env<Params>): AssignQuestion => ({
  partitions: listPartitions(env.parameters.partitions),
  members: members.map(({ id }) => id),
  before: Object.fromEntries(
    members.map(({ id, partitions }) => [id, partitions.filter((partition) => partition !== RETRY_TOPIC)]),
  ),
});

/** The member that each partition should go to. If a learner's rule names two, the first gets it. */
function getTargets(
  group: Group,
  { partitions, members }: AssignQuestion,
  assignment: Assignment,
  env: Env<Params>,
): ReadonlyMap<Partition, string> {
  const targets = new Map<Partition, string>();
  for (const partition of partitions) {
    const member = members.find((id) => assignment[id]?.includes(partition));
    if (member !== undefined) targets.set(partition, member);
  }
  if (group.hasRetryTopic) {
    const keeper = isCooperative(env.parameters) ? findOwner(group, RETRY_TOPIC)?.id : undefined;
    targets.set(RETRY_TOPIC, keeper ?? members[0]!);
  }
  return targets;
}
