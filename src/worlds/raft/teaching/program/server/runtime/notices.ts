import { formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import { isObject } from '#common/utils/values.ts';
import type { Address, Json } from '#engine/simulation/kernel/types.ts';
import { readDuration } from '#engine/simulation/programs/programProcess.ts';
import type { Notice, PendingCall } from '#engine/simulation/programs/protocol.ts';
import { getShortName } from '../../../../picture/servers.ts';
import { applyChange, formatEntry, isSameEntry, type LogEntry } from '../state.ts';
import { getAnswerField, getRequestKind, readAppend, readReply } from './rpc.ts';
import type { ServerData } from './serverData.ts';
import { checkChange } from './stateChanges.ts';

/* How the list of steps words each call of a learner's server. */

/** More names wouldn't fit a step's line. */
const MAX_NAMED_ENTRIES = 3;

type Append = { readonly prevLogIndex: number; readonly entries: readonly { readonly index: number }[] };

/** "entry 3", "entries 3–5", "entries 1 and 4". */
function formatIndices(indices: readonly number[]): string {
  const first = indices[0]!;
  const last = indices.at(-1)!;
  if (first === last) return `entry ${first}`;
  const hasGaps = last - first >= indices.length;
  return `entries ${hasGaps ? formatList(indices.map(String)) : `${first}–${last}`}`;
}

/** "entries 3–4", "heartbeat after entry 2". It names no index unless the request's `body` has one. */
function formatAppend({ prevLogIndex, entries }: Append, body: Json | undefined): string {
  if (entries.length > 0 && Object(body).prevLogIndex !== prevLogIndex)
    return formatCounted(entries.length, 'entry', 'entries');
  if (entries.length > 0) return formatIndices(entries.map(({ index }) => index));
  return prevLogIndex === 0 ? 'heartbeat' : `heartbeat after entry ${prevLogIndex}`;
}

function formatAnswer(kind: string, isYes: boolean): string {
  if (!isYes) return 'refused';
  return kind === 'appendEntries' ? 'accepted' : 'granted';
}

/** Compares the logs, because a `splice` also carries the unchanged entries after the first change. */
function describeLogChange(before: readonly LogEntry[], after: readonly LogEntry[]): Notice {
  const written = [...after.keys()].filter((index) => !isSameEntry(before[index], after[index]));
  const indicesByVerb = {
    replaces: written.filter((index) => index < before.length),
    deletes: [...before.keys()].slice(after.length),
    adds: written.filter((index) => index >= before.length),
  };
  const changes = Object.entries(indicesByVerb)
    .filter(([, indices]) => indices.length > 0)
    .map(([verb, indices]) => `${verb} ${formatIndices(indices)}`);
  const names = written.map((index) => formatEntry(after[index]!));
  const shown = names.length > MAX_NAMED_ENTRIES ? [names[0], '…', names.at(-1)] : names;
  return {
    title: changes.join(', ') || 'rewrites the same entries',
    result: shown.length > 0 ? `(writes ${shown.join(', ')})` : '',
  };
}

function describeReply(call: PendingCall, data: ServerData): Notice {
  const { request, term, isYes } = readReply(call, data);
  const { message } = request;
  const content = message.kind === 'appendEntries' ? `, ${formatAppend(message, message.body)}` : '';
  const otherTerm = term === message.term ? '' : ` in term ${term}`;
  return {
    title: `${message.kind} from ${getShortName(request.from)}`,
    result: `term ${message.term}${content}: ${formatAnswer(message.kind, isYes)}${otherTerm}`,
  };
}

/** Undefined for a call that the program can await. Throws a `ProgramError` if the arguments are wrong. */
export function getNotice(call: PendingCall, data: ServerData): Notice | undefined {
  switch (call.name) {
    case 'set':
      checkChange(call, data);
      return { title: `${call.args[0]} = ${call.args[1]}` };
    case 'splice':
      checkChange(call, data);
      return describeLogChange(data.state.log, applyChange(data.state, call).log);
    case 'reply':
      return describeReply(call, data);
    case 'timer.reset':
      return { title: `timer.reset(${readDuration(call, 0)})` };
    case 'timer.stop':
    case 'disk.save':
      return { title: `${call.name}()` };
    default:
      return undefined;
  }
}

/** Names the terms of both the request and the reply, because the sender's own may have changed in between. */
export function describeRequest(call: PendingCall, reply?: Json): Notice | undefined {
  if (!call.name.startsWith('rpc.')) return undefined;
  const kind = getRequestKind(call);
  const [peer, request] = call.args;
  const content = kind === 'appendEntries' ? `, ${formatAppend(readAppend(call), request)}` : '';
  const title = `${kind} to ${getShortName(peer as Address)} (term ${Object(request).term}${content})`;
  if (!isObject(reply)) return { title, result: '→ null, no reply in time' };
  return { title, result: `→ ${formatAnswer(kind, reply[getAnswerField(kind)] === true)} in term ${reply.term}` };
}
