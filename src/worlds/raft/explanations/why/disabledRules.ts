import { capitalize } from '#common/utils/text.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/values.ts';
import type { Params } from '../../model/parameters.ts';
import type { Term } from '../../model/protocol/entry.ts';
import type { RaftMessage } from '../../model/protocol/messages.ts';
import type { RaftHistory, RaftTraceEntry } from '../../model/types.ts';
import {
  type Elected,
  findLeadership,
  getCause,
  getTerm,
  getVotes,
  isServer,
  isVote,
  type Vote,
} from './clusterHistory.ts';
import { findLogEntry } from './logHistory.ts';

/** How to explain a violation by a Raft rule that is switched off. */
type RuleExplanation = {
  /** The last time that the rule's absence made a difference. `untilId` includes the direct effects of `trigger`. */
  readonly explainLapse: (
    run: RaftHistory,
    untilId: number,
    trigger: RaftTraceEntry,
  ) => ExplanationSentence | undefined;
  /** The invariant that states the rule itself, and what can follow from violating it. */
  readonly invariant?: { readonly id: string; readonly danger: string };
};

export const RULE_EXPLANATIONS: { readonly [Name in keyof Params]?: RuleExplanation } = {
  commitsOwnTermOnly: {
    explainLapse(run, _, trigger) {
      const commit = run.last('committed', (entry) => {
        const elected = entry.id < trigger.id ? findLeadership(entry.address, run, entry.id) : undefined;
        if (elected === undefined) return false;
        const isOwn = (appended: RaftTraceEntry<'entryAppended'>) =>
          appended.address === entry.address &&
          getTerm(appended) === getTerm(elected) &&
          appended.data.index <= entry.data.to;
        return run.first('entryAppended', isOwn) === undefined;
      });
      if (commit === undefined) return undefined;
      const text = `${run.capitalisedName(commit.address)} counted copies of entry ${commit.data.to}, of an older term, and called it committed ${timeLink(commit)}.`;
      return cite(text, commit);
    },
    invariant: {
      id: 'leaderCommitsOwnTermOnly',
      danger: 'A server without this entry can still be elected, and overwrite it.',
    },
  },
  voteSurvivesRestart: {
    explainLapse(run, untilId) {
      const isCounted = (entry: Vote) => entry.id <= untilId && isVote(entry);
      const getCandidate = (entry: Vote) => (entry.kind === 'voteGranted' ? entry.data.candidate : entry.address);
      const kinds = ['voteGranted', 'electionStarted'] as const;
      const precedes = (vote: Vote) => (entry: Vote) =>
        isCounted(entry) &&
        entry.id < vote.id &&
        entry.address === vote.address &&
        getTerm(entry) === getTerm(vote) &&
        getCandidate(entry) !== getCandidate(vote);
      const second = run.last(kinds, (vote) => isCounted(vote) && run.last(kinds, precedes(vote)) !== undefined);
      const first = second && run.last(kinds, precedes(second));
      if (second === undefined || first === undefined) return undefined;
      const restart = run.last('restarted', (entry) => entry.address === second.address && entry.id < second.id);
      const text = `${run.capitalisedName(second.address)} voted for ${formatProcesses([getCandidate(first), getCandidate(second)], run.name)} in term ${getTerm(second)}: it forgot the first vote when it restarted.`;
      return cite(text, first, restart, second);
    },
    invariant: {
      id: 'oneVotePerTerm',
      danger: 'It forgot its first vote when it restarted, so two servers can win the same term.',
    },
  },
  answersAfterSync: {
    explainLapse(run, untilId) {
      // What a server had confirmed, and what its crash took from the disk.
      const findUnsyncedReply = (crash: RaftTraceEntry) =>
        run.last('messageSent', (entry) => {
          if (entry.address !== crash.address || entry.id > crash.id || !isConfirmation(entry.data.message))
            return false;
          const isWritten = run.first('diskSynced', ({ causeId }) => causeId === entry.causeId);
          const request = getCause(entry, run);
          return isWritten === undefined && request !== undefined && needsDiskWrite(request.data.message);
        });
      const crash = run.last(
        'crashed',
        (entry) => isServer(entry.address) && entry.id <= untilId && findUnsyncedReply(entry) !== undefined,
      );
      const confirmation = crash && findUnsyncedReply(crash);
      if (crash === undefined || confirmation === undefined) return undefined;
      const what = confirmation.data.message.kind === 'requestVoteReply' ? 'given its vote' : 'acknowledged entries';
      const text = `${run.capitalisedName(confirmation.address)} had ${what}, and crashed ${timeLink(crash)} before that was on its disk.`;
      return cite(text, confirmation, crash);
    },
    invariant: {
      id: 'diskReturnsWhatWasAcknowledged',
      danger: 'If it crashes before that, it forgets what others rely on.',
    },
  },
  checksLogUpToDate: {
    explainLapse(run, untilId) {
      const getNewerVoters = (elected: Elected) =>
        getVotes(elected, run).voters.filter((voter) => hasNewerLog(voter, elected, run));
      const elected = run.last('leaderElected', (entry) => entry.id <= untilId && getNewerVoters(entry).length > 0);
      if (elected === undefined) return undefined;
      const voters = getNewerVoters(elected);
      const text = `${capitalize(formatProcesses(voters, run.name))} voted for ${run.name(elected.address)} in term ${getTerm(elected)}, although ${voters.length === 1 ? 'its own log was' : 'their own logs were'} newer.`;
      return cite(text, elected, ...getVotes(elected, run).messages);
    },
  },
  refusesStaleTerm: {
    explainLapse(run, untilId, { address }) {
      const getKnownTerm = (append: RaftTraceEntry) => {
        const confirmation = run.last(
          'messageSent',
          (entry) =>
            entry.address === append.address && entry.id < append.id && getSenderTerm(entry.data.message) !== undefined,
        );
        return (confirmation && getSenderTerm(confirmation.data.message)) ?? 0;
      };
      const obeyed = run.last('messageDelivered', (entry) => {
        const { message } = entry.data;
        if (entry.id > untilId || entry.address !== address || message.kind !== 'appendEntries') return false;
        const { term, entries } = message;
        return entries.length > 0 && term < getKnownTerm(entry);
      });
      if (obeyed === undefined) return undefined;
      const term = getSenderTerm(obeyed.data.message);
      const text = `${run.capitalisedName(obeyed.address)}, already in term ${getKnownTerm(obeyed)}, obeyed ${run.name(obeyed.data.from)}, the leader of term ${term}, ${timeLink(obeyed)}.`;
      return cite(text, obeyed, run.get(obeyed.causeId));
    },
  },
  changesAfterOwnCommit: {
    explainLapse(run, untilId) {
      const change = run.last('configurationChanged', (entry) => {
        const elected = entry.id <= untilId ? findLeadership(entry.address, run, entry.id) : undefined;
        return elected !== undefined && !hasCommittedOwnTerm(elected, entry.id, run);
      });
      if (change === undefined) return undefined;
      const text = `${run.capitalisedName(change.address)} changed the membership too early, ${timeLink(change)}: two quorums can then have no common member.`;
      return cite(text, change);
    },
    invariant: { id: 'oneChangeAtATime', danger: 'Then there can be two majorities that have no member in common.' },
  },
  replicatesSessions: {
    explainLapse(run, untilId) {
      const getRequestKey = (appended: RaftTraceEntry) => {
        const cause = getCause(appended, run)?.data;
        return cause?.message.kind === 'request' ? `${cause.from} ${cause.message.number}` : undefined;
      };
      const precedes = (appended: RaftTraceEntry) => (entry: RaftTraceEntry) =>
        entry.id < appended.id && getRequestKey(entry) === getRequestKey(appended);
      const second = run.last('entryAppended', (entry) => {
        const isRequest = entry.id <= untilId && getRequestKey(entry) !== undefined;
        return isRequest && run.last('entryAppended', precedes(entry)) !== undefined;
      });
      const first = second && run.last('entryAppended', precedes(second));
      if (second === undefined || first === undefined) return undefined;
      const text =
        first.address === second.address
          ? `${run.capitalisedName(second.address)} got the request again before it had carried it out, and took it for a new one.`
          : `Only ${run.name(first.address)} knew the request, so ${run.name(second.address)}, the next leader, took it for a new one.`;
      return cite(text, first, second);
    },
  },
};

/** The sender's term. A pre-vote request carries the next term instead. */
const getSenderTerm = (message: RaftMessage): Term | undefined =>
  message.kind !== 'preVote' && 'term' in message ? message.term : undefined;

const isConfirmation = (message: RaftMessage): boolean =>
  (message.kind === 'requestVoteReply' && message.granted) ||
  (message.kind === 'appendEntriesReply' && message.success);

const needsDiskWrite = (message: RaftMessage): boolean =>
  message.kind === 'requestVote' || (message.kind === 'appendEntries' && message.entries.length > 0);

/** Whether a voter's log was newer than that of the server for which it voted. */
function hasNewerLog(voter: Address, elected: Elected, run: RaftHistory): boolean {
  const request = getVotes(elected, run)
    .messages.filter((entry) => entry.kind === 'messageSent')
    .find((entry) => entry.address === elected.address && entry.data.to === voter)?.data.message;
  if (request?.kind !== 'requestVote') return false;
  const { lastLogIndex, lastLogTerm } = request;
  const vote = run.last('voteGranted', (entry) => entry.address === voter && getTerm(entry) === getTerm(elected));
  const next = vote && findLogEntry(voter, lastLogIndex + 1, run, vote.id);
  const same = vote && findLogEntry(voter, lastLogIndex, run, vote.id);
  return (next !== undefined && next.term >= lastLogTerm) || (same !== undefined && same.term > lastLogTerm);
}

/** Whether a leader has committed an entry of its own term. */
function hasCommittedOwnTerm(elected: Elected, beforeId: number, run: RaftHistory): boolean {
  const first = run.first(
    'entryAppended',
    (entry) => entry.address === elected.address && getTerm(entry) === getTerm(elected),
  );
  const isDuringTerm = (entry: RaftTraceEntry) =>
    entry.address === elected.address && entry.id < beforeId && entry.id > elected.id;
  return (
    first !== undefined &&
    run.last('committed', (entry) => isDuringTerm(entry) && entry.data.to >= first.data.index) !== undefined
  );
}
