import { formatCounted } from '#common/format/format.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { listEntries } from '../../../../common/programs/levelHelpers.ts';
import type { Pattern } from '../../../../common/programs/program.ts';
import type { RaftRun } from '../../../model/types.ts';

/* What a run that has passed was measured to do, and why that works. */

const listMessages = (run: RaftRun) => listEntries(run, 'messageSent').map(({ data }) => data.message);

const countRefusedVotes = (run: RaftRun): number =>
  listMessages(run).filter((message) => message.kind === 'requestVoteReply' && !message.granted).length;

const countAppendReplies = (run: RaftRun, success: boolean): number =>
  listMessages(run).filter((message) => message.kind === 'appendEntriesReply' && message.success === success).length;

const formatElections = (run: RaftRun): string =>
  `started ${formatCounted(listEntries(run, 'electionStarted').length, 'election')} and won ${listEntries(run, 'leaderElected').length}`;

const getCommitIndex = (run: RaftRun): number =>
  Math.max(0, ...listEntries(run, 'committed').map(({ data }) => data.to));

const createPattern =
  (name: string, page: string, describe: (run: RaftRun) => string) =>
  (run: RaftRun): Pattern => ({ name, sentence: describe(run), link: getPageAddress(`replicated-queue/${page}`) });

export const majorityVote = createPattern(
  'Majority vote',
  'no-quorum',
  (run) => `Your servers ${formatElections(run)}. At most one side of a split network can have a majority.`,
);

export const oneVote = createPattern(
  'One vote per term',
  'split-vote',
  (run) =>
    `Your servers refused ${formatCounted(countRefusedVotes(run), 'vote request')}. Any two majorities share a voter, so a term can’t have two winners.`,
);

export const heartbeat = createPattern(
  'Heartbeat',
  'election-gap',
  (run) =>
    `Your followers accepted ${formatCounted(countAppendReplies(run, true), 'heartbeat')}, which kept them from replacing a healthy leader.`,
);

export const randomTimeouts = createPattern(
  'Staggered timeouts',
  'split-vote',
  (run) => `Your servers ${formatElections(run)}. A tie ends once one server times out well before the others.`,
);

export const durableVote = createPattern(
  'Durable vote',
  'wiped-disk',
  (run) => `Your servers ${formatElections(run)}. A vote that’s on disk can’t be given again after a restart.`,
);

export const replicatedLog = createPattern(
  'Replicated log',
  'quorum-latency',
  (run) =>
    `Your followers accepted ${formatCounted(countAppendReplies(run, true), 'request')}. Each entry has a fixed index, so all servers store the jobs in the same order.`,
);

export const quorumWrite = createPattern(
  'Quorum write',
  'quorum-latency',
  (run) =>
    `Your log is committed up to entry ${getCommitIndex(run)}. A majority has those entries, so they survive the loss of any minority.`,
);

export const consistencyCheck = createPattern(
  'Consistency check',
  'raft-rule-off',
  (run) =>
    `Your followers refused ${formatCounted(countAppendReplies(run, false), 'request')}. Comparing one entry is enough to tell whether two logs match up to there.`,
);

export const electionRestriction = createPattern(
  'Election restriction',
  'disruptive-server',
  (run) => `Your servers ${formatElections(run)}. Every winner already had all the committed jobs.`,
);

export const currentTermCommit = createPattern(
  'Commit in your own term',
  'reads-wait-for-commit',
  (run) =>
    `Your log is committed up to entry ${getCommitIndex(run)}. Once a majority has an entry from the leader’s own term, no server without it can win. An uncommitted job may still vanish, which is fine: its client never got an OK.`,
);

export const idempotentAppend = createPattern(
  'Idempotent requests',
  'lost-message',
  (run) =>
    `Your log is committed up to entry ${getCommitIndex(run)}, and no late or repeated message removed any of it.`,
);

export function describeOutcome(run: RaftRun): string {
  const winners = formatCounted(listEntries(run, 'leaderElected').length, 'election');
  const commitIndex = getCommitIndex(run);
  return `your servers win ${winners}${commitIndex === 0 ? '' : ` and commit up to entry ${commitIndex}`}`;
}
