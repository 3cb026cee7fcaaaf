import { capitalize } from '#common/utils/text.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { readDuration } from '#engine/simulation/programs/programProcess.ts';
import { type PendingCall, ProgramError } from '#engine/simulation/programs/protocol.ts';
import { readField, readKnown, update } from '../../../../../common/programs/programCalls.ts';
import {
  isCount,
  isEntry,
  listPeers,
  note,
  type OpenRequest,
  type RpcMessage,
  runHandler,
  type ServerData,
  type ServerTurn,
  toBuiltInEntry,
} from './serverData.ts';
import { settle } from './stateChanges.ts';

/* Carries a program's requests and replies inside the built-in server's messages, which the picture draws. */

export const DEFAULT_TIMEOUT_MS = 5_000;

const getHandlerName = (kind: string): string => `rpc.on${capitalize(kind)}`;

export const getRequestKind = ({ name }: PendingCall): string => name.slice('rpc.'.length);

/** The field of a reply that says yes or no. */
export const getAnswerField = (kind: string): string => (kind === 'appendEntries' ? 'success' : 'voteGranted');

/** A heartbeat needs neither field. */
export function readAppend(call: PendingCall) {
  const givenIndex = readField(call, 1, 'prevLogIndex');
  const prevLogIndex = isCount(givenIndex) ? givenIndex : 0;
  const entries = [readField(call, 1, 'entries')].flat().filter(isEntry);
  return { prevLogIndex, entries: entries.map((entry, offset) => toBuiltInEntry(entry, prevLogIndex + 1 + offset)) };
}

export function sendRequest(turn: ServerTurn, call: PendingCall): void {
  const [peer, body] = call.args;
  const to = readKnown(call, peer, listPeers(turn.env.address, turn.data), 'one of the names in peers');
  const term = readField(call, 1, 'term');
  if (!isCount(term))
    throw new ProgramError(`${call.name} needs a request with a term, not ${JSON.stringify(body)}.`, call.line);
  const kind = getRequestKind(call);
  const callKey = `${turn.data.bootMicros}:${call.id}`;
  const message = { kind, term, ...(kind === 'appendEntries' && readAppend(call)), callKey, body };
  turn.emit({ kind: 'send', to, message });
  turn.startTimer(call.id, Math.max(1, readDuration(call, 2, DEFAULT_TIMEOUT_MS)));
}

type Reply = { readonly request: OpenRequest; readonly term: number; readonly isYes: boolean };

/** Reads the call `reply(requestId, body)`, which the library makes when a handler returns. */
export function readReply(call: PendingCall, { requests }: ServerData): Reply {
  const [requestId, body] = call.args;
  const found = requests.find(({ id }) => id === requestId);
  const request = readKnown(call, found, requests, 'an unanswered request');
  const { kind } = request.message;
  const field = getAnswerField(kind);
  const term = readField(call, 1, 'term');
  const isYes = readField(call, 1, field);
  if (isCount(term) && typeof isYes === 'boolean') return { request, term, isYes };
  const returned = body === null ? 'nothing' : JSON.stringify(body);
  throw new ProgramError(
    `Your ${getHandlerName(kind)} handler returned ${returned}. It must always return { term, ${field} }, where ${field} is true or false.`,
    call.line,
  );
}

function getBuiltInReplyFields(request: RpcMessage, isYes: boolean) {
  if (request.kind !== 'appendEntries') return { granted: isYes, forTerm: request.term };
  const { prevLogIndex, entries } = request;
  return { success: isYes, matchIndex: prevLogIndex + entries.length, refusedIndex: prevLogIndex };
}

export function sendReply(turn: ServerTurn, call: PendingCall): void {
  const { request, term, isYes } = readReply(call, turn.data);
  const { kind, term: requestTerm, callKey } = request.message;
  const fields = getBuiltInReplyFields(request.message, isYes);
  const message = { kind: `${kind}Reply`, term, ...fields, callKey, body: call.args[1] };
  turn.emit({ kind: 'send', to: request.from, message });
  update(turn, { requests: turn.data.requests.filter((other) => other !== request) });
  if (kind === 'requestVote' && isYes) note(turn, { kind: 'voteGranted', term: requestTerm, candidate: request.from });
  if (kind === 'appendEntries' && requestTerm === turn.data.state.currentTerm) {
    // Settle first, because a new term or role clears the leader.
    settle(turn);
    update(turn, { leaderId: request.from });
  }
}

function onReply(turn: ServerTurn, from: Address, message: RpcMessage): void {
  const { bootMicros, candidacy } = turn.data;
  if (message.kind === 'requestVoteReply' && message.granted && message.forTerm === candidacy?.term)
    update(turn, { candidacy: { ...candidacy, granted: [...new Set([...candidacy.granted, from])] } });
  const [callBootMicros, callId] = message.callKey.split(':').map(Number);
  // Calls are numbered from 1 again after a restart.
  if (callBootMicros === bootMicros) turn.resolve(callId!, message.body);
}

export function onPeerMessage(turn: ServerTurn, from: Address, message: RpcMessage): void {
  if (message.kind.endsWith('Reply')) onReply(turn, from, message);
  else {
    const id = runHandler(turn, getHandlerName(message.kind), message.body, from);
    update(turn, { requests: [...turn.data.requests, { id, from, message }] });
  }
}
