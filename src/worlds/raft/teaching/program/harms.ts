import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getDisplayName } from '../../../common/picture/sceneHelpers.ts';
import type { CallNote, Harm } from '../../../common/programs/program.ts';
import { readField } from '../../../common/programs/programCalls.ts';
import type { RaftRun, RaftTraceEntry } from '../../model/types.ts';
import { type AppRequest, formatRequest, toSubject } from './appRequest.ts';
import {
  type Call,
  type Commit,
  findResponse,
  findServerFault,
  getTarget,
  hasRestartedBetween,
  listClientCalls,
  listCommits,
  listQuorumLosses,
  listSends,
} from './history.ts';

/* The sentence and the evidence for each failed check. */

type Answer = RaftTraceEntry<'appAnswered'>;

/** Without a `request`, the client has taken none. */
export type Wait = {
  readonly client: Address;
  readonly request: AppRequest | undefined;
  readonly fromMicros: Micros;
  readonly dueMicros: Micros;
  /** Undefined if the run ends first. */
  readonly endMicros: Micros | undefined;
};

const mark = ({ entryId }: Call, text: string): CallNote => ({ entryId, text, isMarked: true });
const markEffect = ({ send, index }: Commit): CallNote => mark(send, `took effect: entry ${index}`);

const listSendsOf = (run: RaftRun, request: AppRequest, untilMicros: Micros): readonly Call[] =>
  listSends(run).filter(({ subject, atMicros }) => subject === toSubject(request) && atMicros <= untilMicros);

/** Undefined if the call's own result says all. */
function describeSend(run: RaftRun, send: Call, untilMicros: Micros): string | undefined {
  const commit = listCommits(run).find((other) => other.send === send && other.atMicros <= untilMicros);
  if (commit !== undefined) return commit.original ? 'key already seen' : 'took effect';
  const fault = findResponse(send) === undefined ? findServerFault(run, send) : undefined;
  return fault === 'not running' ? 'server not running' : fault;
}

/** The evidence is the calls about one request, the marked calls, and the client's faults since it took the request. */
function createHarm(
  run: RaftRun,
  request: AppRequest,
  atMicros: Micros,
  sentence: string,
  marks: readonly CallNote[],
): Harm {
  const subject = toSubject(request);
  const [first, ...repeats] = listClientCalls(run).filter(
    (call) => call.name === 'app.next' && call.subject === subject,
  );
  const sendNotes = listSendsOf(run, request, atMicros).flatMap((send) => {
    const text = describeSend(run, send, atMicros);
    return text === undefined ? [] : { entryId: send.entryId, text };
  });
  return {
    atMicros,
    causeMicros: atMicros,
    sentence,
    subject,
    processes: [first!.client],
    related: { names: [], fromMicros: first!.endMicros! },
    notes: [...marks, ...sendNotes, ...repeats.map(({ entryId }) => ({ entryId, text: 'same id after restart' }))],
  };
}

function describeLastSend(sends: readonly Call[], atMicros: Micros): string {
  const last = sends.at(-1);
  if (last === undefined) return 'The client never sent it.';
  const send = sends.length === 1 ? 'The only call that sent it' : `The last of the ${sends.length} calls that sent it`;
  if (last.outcome === undefined || last.endMicros! > atMicros) return `${send} hadn’t returned yet.`;
  if (last.outcome.error !== undefined) return `${send} threw ${last.outcome.error.name}.`;
  return `${send} was ${findResponse(last)!.ok ? 'answered' : 'refused'} by ${formatAddress(getTarget(last))}.`;
}

export function describeUncommitted(run: RaftRun, { address, atMicros, data: request }: Answer): Harm {
  const confirmed = `${getDisplayName(address)} confirmed ${formatRequest(request)}`;
  const ignored = listCommits(run).find((commit) => commit.requestId === request.id && commit.atMicros <= atMicros);
  if (ignored?.original !== undefined) {
    const { original, index, send } = ignored;
    const sentence = `${confirmed}, but the cluster ignored it (entry ${index}), because job ${original.requestId} had the same key.`;
    return createHarm(run, request, atMicros, sentence, [markEffect(original), mark(send, `ignored: entry ${index}`)]);
  }
  const sends = listSendsOf(run, request, atMicros);
  const sentence = `${confirmed}, but it isn’t committed in any log. ${describeLastSend(sends, atMicros)}`;
  const marks = sends
    .slice(-1)
    .map((send) => mark(send, findResponse(send)?.ok === false ? 'refused' : 'not committed'));
  return createHarm(run, request, atMicros, sentence, marks);
}

function describeKeys(first: Commit, second: Commit): string {
  if (first.key === undefined && second.key === undefined) return 'Neither call had a key.';
  if (first.key === undefined || second.key === undefined) return 'Only one of the two calls had a key.';
  return 'The two calls had different keys.';
}

export function describeDuplicate(run: RaftRun, first: Commit, second: Commit): Harm {
  const { send } = second;
  const error = first.send.endMicros! <= send.atMicros ? first.send.outcome?.error : undefined;
  const reasons = [error && `a ${error.name} error`, hasRestartedBetween(run, first.send, send) && 'a restart'].filter(
    Boolean,
  );
  const after = reasons.length > 0 ? ` after ${reasons.join(' and ')}` : '';
  const sentence = `Job ${first.requestId} is in the log twice, as entries ${first.index} and ${second.index}. ${getDisplayName(send.client)} sent it again${after}. ${describeKeys(first, second)}`;
  const request = { id: first.requestId, op: 'submit' } as const;
  const harm = createHarm(run, request, second.atMicros, sentence, [first, second].map(markEffect));
  return { ...harm, causeMicros: send.atMicros };
}

const describeRead = ({ address, data }: Answer): string =>
  `${getDisplayName(address)} answered a read with ${data.value === null ? 'no value' : `x=${JSON.stringify(data.value)}`}`;

export const describeInventedRead = (run: RaftRun, read: Answer): Harm =>
  createHarm(run, read.data, read.atMicros, `${describeRead(read)}, but that value isn’t committed in any log.`, []);

export function describeStaleRead(run: RaftRun, read: Answer, write: Answer): Harm {
  const { atMicros, data: request } = read;
  const commit = listCommits(run).find((other) => other.requestId === write.data.id && other.atMicros <= atMicros);
  const marks = commit ? [mark(commit.send, `${formatRequest(write.data)}: entry ${commit.index}`)] : [];
  const stale = `${describeRead(read)}, but ${formatRequest(write.data)}${commit ? ` (entry ${commit.index})` : ''} was already confirmed.`;
  const source = listSendsOf(run, request, atMicros).findLast((send) => findResponse(send)?.value === request.value);
  if (source === undefined)
    return createHarm(run, request, atMicros, `${stale} None of the calls for this read returned that answer.`, marks);
  if (readField(source, 2, 'consistent'))
    return createHarm(run, request, atMicros, `${stale} An older write was committed later and overwrote it.`, marks);
  const quorum = findServerFault(run, source) === 'no quorum' ? 'had no quorum' : 'didn’t check with a quorum';
  const sentence = `${stale} ${getDisplayName(getTarget(source))} ${quorum} and answered from its own copy.`;
  return createHarm(run, request, atMicros, sentence, [...marks, mark(source, 'from its own copy')]);
}

function describeOpenCall(run: RaftRun, call: Call): string {
  if (call.name === 'sleep') return `sleep(${Math.round(Number(call.args[0]))}) in line ${call.line}`;
  if (call.name !== 'cluster.send') return `${call.name} in line ${call.line}`;
  const server = formatAddress(getTarget(call));
  const fault = findServerFault(run, call);
  return fault === undefined ? server : `${server}, which was ${fault === 'no quorum' ? 'outside the quorum' : fault}`;
}

function describeActivity(run: RaftRun, sends: readonly Call[], open: Call | undefined): string {
  const last = sends.at(-1);
  const streak = sends.length - 1 - sends.findLastIndex((send) => getTarget(send) !== getTarget(last!));
  if (streak > 2 && open?.name !== 'app.next')
    return `Its last ${streak} calls all went to ${describeOpenCall(run, last!)}.`;
  if (open === undefined) return '';
  const subject = sends.length > 1 ? `After ${sends.length} tries, it` : 'It';
  return `${subject}’s waiting for ${describeOpenCall(run, open)}.`;
}

export function describeWait(run: RaftRun, { client, request, fromMicros, dueMicros }: Wait, seconds: number): Harm {
  const open = listClientCalls(run).findLast(
    (call) =>
      call.client === client && call.atMicros <= dueMicros && (call.endMicros ?? Number.POSITIVE_INFINITY) > dueMicros,
  );
  const excusedMicros = dueMicros - fromMicros - seconds * MICROS_PER_SECOND;
  const excused =
    excusedMicros > 0 ? `, not counting ${Math.round(excusedMicros / MICROS_PER_SECOND)} s without a quorum` : '';
  const omission = request
    ? `still hasn’t answered ${request.op === 'read' ? 'a read' : formatRequest(request)} after`
    : 'hasn’t taken a request from its app for';
  const activity = describeActivity(run, request ? listSendsOf(run, request, dueMicros) : [], open);
  const sentence = `${getDisplayName(client)} ${omission} ${seconds} s${excused}. ${activity}`.trim();
  if (request === undefined) return { atMicros: dueMicros, sentence, processes: [client] };
  const events = listQuorumLosses(run)
    .filter(({ toMicros }) => toMicros > fromMicros)
    .flatMap((loss) => [
      { atMicros: loss.fromMicros, process: client, text: 'cluster loses its quorum' },
      { atMicros: loss.toMicros, process: client, text: 'quorum is back' },
    ])
    .filter(({ atMicros }) => atMicros <= dueMicros);
  const harm = createHarm(run, request, dueMicros, sentence, open ? [mark(open, 'still waiting at the limit')] : []);
  return { ...harm, events, related: { names: ['sleep'], fromMicros } };
}
