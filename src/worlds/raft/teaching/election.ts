import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Term } from '../model/protocol/index.ts';
import { isUpToDate, type Log, lastIndexOfTermAtMost, termAt } from '../model/protocol/log.ts';
import type { RaftProcess, RaftView } from '../model/types.ts';
import { getDisk } from '../picture/servers.ts';

/** A log's last entry, which is all that a voter compares. */
export type LogEnd = { readonly index: number; readonly term: Term };

type Vote = {
  readonly isGranted: boolean;
  /** The voter's last entry, if it explains the vote. It is unknown once the winner has overwritten the log. */
  readonly logEnd: LogEnd | undefined;
};

export type Election = {
  readonly candidate: Address;
  /** The candidate's last entry when it asked. */
  readonly logEnd: LogEnd;
  /** By voter, without the candidate and those that its request hasn't reached. */
  readonly votes: ReadonlyMap<Address, Vote>;
};

const getVotedFor = ({ data, disk }: RaftProcess<'server'>): Address | undefined => (data?.disk ?? disk)?.votedFor;

function getLogEndBefore(log: Log, term: Term): LogEnd {
  const index = lastIndexOfTermAtMost(log, log.lastIndex, term - 1);
  return { index, term: termAt(log, index) ?? 0 };
}

/** The election of the highest term. A vote is read from the voter's disk, which its `requestVoteReply` repeats. */
export function findLatestElection(view: RaftView): Election | undefined {
  const servers = getProcesses(view, 'server');
  const term = Math.max(...servers.map((server) => getDisk(server).currentTerm));
  const inTerm = servers.filter((server) => getDisk(server).currentTerm === term);
  const candidate = inTerm.find((server) => getVotedFor(server) === server.address);
  if (candidate === undefined) return undefined;
  const logEnd = getLogEndBefore(getDisk(candidate).log, term);

  const getVote = (voter: RaftProcess<'server'>): Vote => {
    const { log } = getDisk(voter);
    const isGranted = getVotedFor(voter) === candidate.address;
    const isOverwritten = log.lastTerm === term;
    const isExplained = !isOverwritten && isUpToDate(log, logEnd.index, logEnd.term) === isGranted;
    return { isGranted, logEnd: isExplained ? { index: log.lastIndex, term: log.lastTerm } : undefined };
  };
  const voters = inTerm.filter((server) => server !== candidate);
  return {
    candidate: candidate.address,
    logEnd,
    votes: new Map(voters.map((voter) => [voter.address, getVote(voter)])),
  };
}

/** How a voter's log compares with the candidate's. */
export function formatVoteReason(voter: LogEnd, candidate: LogEnd): string {
  if (voter.term > candidate.term) return `term ${voter.term} is newer than ${candidate.term}`;
  if (voter.term < candidate.term) return `term ${voter.term} is older than ${candidate.term}`;
  if (voter.index === candidate.index) return 'same term and length';
  return voter.index > candidate.index ? 'same term, longer log' : 'same term, shorter log';
}
