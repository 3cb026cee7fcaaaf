import { getTermHue } from '#engine/scene/parts/hue.ts';
import type { LegendEntry, MessageAppearance } from '#engine/scene/scene.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { getPendingCalls } from '#engine/simulation/programs/protocol.ts';
import { formatOperationLabel } from '../explanations/wording.ts';
import { isManualJobId } from '../model/protocol/client.actions.ts';
import type { RaftMessage, Term } from '../model/protocol/index.ts';
import type { RaftView } from '../model/types.ts';
import { getDisk } from './servers.ts';

/* The marks of Raft's messages. The legend uses the same ones. */

const REQUEST: MessageAppearance = { form: 'dot' };
const REPLY: MessageAppearance = { form: 'dot', isHollow: true, isMinor: true };
const PRE_VOTE: MessageAppearance = { form: 'diamond', isHollow: true, isMinor: true };

const voteRequest = (term: Term): MessageAppearance => ({ form: 'diamond', label: '?', hue: getTermHue(term) });
const heartbeat = (term: Term): MessageAppearance => ({ form: 'dot', hue: getTermHue(term), isMinor: true });
const capsule = (term: Term, label: string): MessageAppearance => ({ form: 'capsule', label, hue: getTermHue(term) });
const snapshotChunk = (term: Term, label?: string): MessageAppearance => ({
  form: 'cylinder',
  label,
  hue: getTermHue(term),
});
const vote = (term: Term, isGranted: boolean): MessageAppearance => ({
  form: 'ballot',
  hue: getTermHue(term),
  isRefused: !isGranted,
  isHollow: !isGranted,
});

/** A bare number could be taken for a job's or a log entry's. */
const request = (number: number, view: RaftView): MessageAppearance =>
  isBackgroundLoad(view) ? REQUEST : { form: 'capsule', label: `req ${number}` };

/** A learner's program never sees the numbers of its requests. */
const runsProgram = (view: RaftView): boolean => getProcesses(view, 'client').some(getPendingCalls);

const MAX_LABELLED_SENDERS = 3;

/** A lone client that sends requests by itself, or a crowd. Their requests' labels would distract from the servers. */
function isBackgroundLoad({ parameters: { clients, workers, workload } }: RaftView): boolean {
  const senders = clients + workers;
  return senders > MAX_LABELLED_SENDERS || (senders === 1 && workload !== 'nothing');
}

export function getMessageAppearance(message: RaftMessage, view: RaftView): MessageAppearance {
  switch (message.kind) {
    case 'preVote':
      return PRE_VOTE;
    case 'requestVote':
      return voteRequest(message.term);
    case 'requestVoteReply':
      return vote(message.forTerm, message.granted);
    case 'appendEntries': {
      const { term, entries } = message;
      return entries.length === 0 ? heartbeat(term) : capsule(term, String(entries.length));
    }
    case 'installSnapshot':
      return snapshotChunk(message.term, `${message.chunk + 1}/${message.chunks}`);
    case 'timeoutNow':
      return capsule(message.term, 'take over');
    case 'request': {
      const { operation, number } = message;
      if (runsProgram(view)) return { form: 'capsule', label: formatOperationLabel(operation) };
      // The job that a user has sent must stand out from the unlabelled load.
      const standsOut = isBackgroundLoad(view) && operation.op === 'submit' && isManualJobId(operation.jobId);
      return standsOut ? { form: 'capsule', label: `job ${operation.jobId}` } : request(number, view);
    }
    case 'reply':
      return {
        ...request(message.number, view),
        ...(runsProgram(view) && { label: message.status }),
        isHollow: true,
        isRefused: message.status !== 'ok',
      };
    case 'preVoteReply':
    case 'appendEntriesReply':
    case 'installSnapshotReply':
      return REPLY;
  }
}

/** Where the clients list their requests, a message needs no number. One that carries a job is that job's card. */
export function getListedMessageAppearance(message: RaftMessage, view: RaftView): MessageAppearance {
  if (message.kind === 'request')
    return message.operation.op === 'submit' ? { form: 'card', job: { id: message.operation.jobId } } : REQUEST;
  if (message.kind !== 'reply') return getMessageAppearance(message, view);
  if (message.result && 'jobId' in message.result) return { form: 'card', job: { id: message.result.jobId } };
  return { ...REQUEST, isHollow: true, isRefused: message.status !== 'ok' };
}

const explain = (label: string, rank: number, appearance: MessageAppearance): LegendEntry => ({
  label,
  rank,
  symbol: { kind: 'message', appearance },
});

/** The messages of the present phase. Those of an election rank highest, so that a phone shows them. */
export function getMessageLegend(view: RaftView, hasLog = true, isListed = false): readonly LegendEntry[] {
  const leaderTerm = findHighestTerm('leader', view);
  const hasPreVote = findHighestTerm('preCandidate', view) !== undefined;
  const hasRequestDots = isListed || isBackgroundLoad(view);
  const entries: LegendEntry[] = [];
  if (hasRequestDots) entries.push(explain('request', 1, REQUEST));
  if (hasRequestDots || hasPreVote || leaderTerm !== undefined) entries.push(explain('reply', 2, REPLY));
  if (leaderTerm !== undefined) entries.push(explain('heartbeat', 3, heartbeat(leaderTerm)));
  if (leaderTerm !== undefined && hasLog) entries.push(explain('log entries', 3, capsule(leaderTerm, '1')));
  if (getProcesses(view, 'server').some(({ data }) => data?.incoming))
    entries.push(explain('part of a snapshot', 5, snapshotChunk(leaderTerm ?? 1)));
  if (hasPreVote) entries.push(explain('could I win?', 6, PRE_VOTE));
  const electionTerm = findHighestTerm('candidate', view) ?? findTermOfLateVote(view);
  if (electionTerm !== undefined)
    entries.push(
      explain('vote for me?', 7, voteRequest(electionTerm)),
      explain('yes', 8, vote(electionTerm, true)),
      explain('no', 9, vote(electionTerm, false)),
    );
  return entries;
}

function findHighestTerm(role: 'leader' | 'candidate' | 'preCandidate', view: RaftView): Term | undefined {
  const servers = getProcesses(view, 'server').filter(({ status, state }) => status === 'up' && state === role);
  return servers.length === 0 ? undefined : Math.max(...servers.map((server) => getDisk(server).currentTerm));
}

/** An election is decided before all of its messages have arrived. */
function findTermOfLateVote(view: RaftView): Term | undefined {
  for (const { message } of view.inFlight()) {
    if (message.kind === 'requestVote') return message.term;
    if (message.kind === 'requestVoteReply') return message.forTerm;
  }
  return undefined;
}
