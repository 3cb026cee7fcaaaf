import type { Address } from '#engine/simulation/kernel/types.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { RaftEnv } from '../parameters.ts';
import { commitTo } from './apply.ts';
import { afterConfigurationCommitted } from './configChange.ts';
import type { LogIndex } from './entry.ts';
import { termAt } from './log.ts';
import type { Output } from './output.ts';
import { quorumIndex } from './quorum.ts';
import { answerReads } from './reads.ts';
import { IS_COMMITTED } from './rules.ts';
import type { Server } from './server.ts';

/** The leader commits what it can, and answers the reads that waited for it. */
export function advanceCommit(server: Server, env: RaftEnv, out: Output): Server {
  // There is nothing to commit. This is the usual case, because a leader gets an answer to every heartbeat.
  const isAllCommitted = server.commitIndex === server.disk.log.lastIndex;
  return answerReads(isAllCommitted ? server : maybeCommit(server, env, out), env, out);
}

function maybeCommit(server: Server, env: RaftEnv, out: Output): Server {
  const { durableIndex, progress } = server.leadership!;
  const getMatchIndex = (voter: Address) =>
    voter === env.address ? durableIndex : (progress.get(voter)?.matchIndex ?? 0);
  const index =
    (env.decider && getCommitIndexByRule(server, getMatchIndex, env)) ??
    getCommitIndexByQuorum(server, getMatchIndex, env);
  if (index <= server.commitIndex) return server;
  return afterConfigurationCommitted(commitTo(server, index, env, out), env, out);
}

type GetMatchIndex = (voter: Address) => LogIndex;

/**
 * The leader's rule of commitment (dissertation, Figure 3.1: leaders, rule 4; 3.6.2): an entry is committed once a
 * quorum holds it on disk *and it is of the leader's own term*. Entries of older terms are committed with it, never by
 * counting copies.
 */
function getCommitIndexByQuorum(
  { configuration, disk, commitIndex }: Server,
  getMatchIndex: GetMatchIndex,
  env: RaftEnv,
): LogIndex {
  const index = quorumIndex(configuration, getMatchIndex);
  const isOwn = termAt(disk.log, index) === disk.currentTerm;
  return isOwn || !env.parameters.commitsOwnTermOnly ? index : commitIndex;
}

/**
 * The newest entry that the run's own rule calls committed. The rule knows one majority. While the members change there are
 * two, so it is asked once for each. Undefined in a run without such a rule.
 */
function getCommitIndexByRule(
  { configuration, disk, commitIndex }: Server,
  getMatchIndex: GetMatchIndex,
  env: RaftEnv,
): LogIndex | undefined {
  const { voters, outgoing } = configuration;
  const isCommittedByRule = (index: LogIndex, servers: readonly Address[]) =>
    askLearnerRule(env, IS_COMMITTED, () => ({
      entry: {
        copies: servers.filter((address) => getMatchIndex(address) >= index).length,
        term: termAt(disk.log, index)!,
      },
      cluster: { servers: servers.length, term: disk.currentTerm },
    }));
  for (let index = disk.log.lastIndex; index > commitIndex; index--) {
    const isCommitted = isCommittedByRule(index, voters);
    if (isCommitted === undefined) return undefined;
    if (isCommitted && (outgoing === undefined || isCommittedByRule(index, outgoing))) return index;
  }
  return commitIndex;
}
