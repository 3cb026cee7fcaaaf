import { formatMs } from '#common/format/duration.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import type { Term } from '../../model/protocol/entry.ts';
import type { RaftMessage } from '../../model/protocol/messages.ts';
import type { RaftHistory, RaftTraceEntry } from '../../model/types.ts';

/* The cluster at an earlier point, reconstructed from the trace. A point is an entry id. */

export type Vote = RaftTraceEntry<'voteGranted' | 'electionStarted'>;

export type DeliveryEntry = RaftTraceEntry<'messageDelivered'>;

export type Elected = RaftTraceEntry<'leaderElected'>;

export const getTerm = ({ data }: { readonly data: { readonly term: Term } }): Term => data.term;

/** Whether a server voted, for itself or another one. A pre-vote is no vote. */
export const isVote = ({ kind, data }: Vote): boolean => kind === 'voteGranted' || !data.isPreVote;

/** The message delivery that caused this entry. */
export function getCause({ causeId }: RaftTraceEntry, run: RaftHistory): DeliveryEntry | undefined {
  const cause = run.get(causeId);
  return cause?.kind === 'messageDelivered' ? cause : undefined;
}

export const isServer = (address: Address): boolean => address.startsWith('server-');

/** Whether the run has a custom rule of this name, which replaces Raft's. */
export const hasCustomRule = ({ recorded }: RaftHistory, { name }: { readonly name: string }): boolean =>
  recorded.scenario.rule?.name === name;

export const getDeliveries = (
  run: RaftHistory,
  untilId: number,
  predicate: (message: RaftMessage, delivery: DeliveryEntry) => boolean,
): readonly DeliveryEntry[] =>
  run.all('messageDelivered', (entry) => entry.id <= untilId && predicate(entry.data.message, entry));

/** The election of the leader with the newest term. */
export function findNewestLeader(run: RaftHistory, untilId: number): Elected | undefined {
  let leader: Elected | undefined;
  for (const elected of run.all('leaderElected', ({ id }) => id <= untilId))
    if (leader === undefined || getTerm(elected) >= getTerm(leader)) leader = elected;
  return leader;
}

/** The election of a server that believes that it leads. */
export function findLeadership(address: Address, run: RaftHistory, untilId: number): Elected | undefined {
  const last = run.last(
    ['leaderElected', 'steppedDown', 'crashed'],
    (entry) => entry.address === address && entry.id <= untilId,
  );
  return last?.kind === 'leaderElected' ? last : undefined;
}

/** The last heartbeat, entries or snapshot that a server accepted. It rejects those of an older term. */
export function findLastHeartbeat(address: Address, run: RaftHistory, untilId: number): DeliveryEntry | undefined {
  const getLastVoteTerm = (beforeId: number): Term =>
    Math.max(
      0,
      ...(['voteGranted', 'electionStarted'] as const).flatMap((kind) =>
        run.all(kind, (entry) => entry.address === address && entry.id < beforeId && isVote(entry)).map(getTerm),
      ),
    );
  const replyTerms = getReplyTerms(address, run);
  let heartbeat: DeliveryEntry | undefined;
  let newestTerm = 0;
  for (const delivery of run.all('messageDelivered', (entry) => entry.address === address && entry.id <= untilId)) {
    const { message } = delivery.data;
    if (message.kind !== 'appendEntries' && message.kind !== 'installSnapshot') continue;
    if (message.term < Math.max(newestTerm, getLastVoteTerm(delivery.id), replyTerms.get(delivery.id) ?? 0)) continue;
    newestTerm = message.term;
    heartbeat = delivery;
  }
  return heartbeat;
}

/** The term in which a server answered a leader's message, by the id of its delivery. A vote that it refused can raise its term too. */
function getReplyTerms(address: Address, run: RaftHistory): ReadonlyMap<number, Term> {
  const terms = new Map<number, Term>();
  for (const { causeId, data } of run.all('messageSent', (sent) => sent.address === address)) {
    if (data.message.kind !== 'appendEntriesReply') continue;
    const cause = run.get(causeId);
    terms.set(cause?.kind === 'diskSynced' ? cause.causeId : causeId, data.message.term);
  }
  return terms;
}

/** The voters that elected a leader, with the requests and replies. */
export function getVotes(
  elected: Elected,
  run: RaftHistory,
): { readonly voters: readonly Address[]; readonly messages: readonly RaftTraceEntry[] } {
  const { address, id } = elected;
  const votes = getDeliveries(
    run,
    id,
    (reply, entry) =>
      reply.kind === 'requestVoteReply' &&
      entry.address === address &&
      reply.granted &&
      reply.forTerm === getTerm(elected),
  );
  const voters = [...new Set(votes.map(({ data }) => data.from))];
  const requests = run.all('messageSent', (entry) => {
    const { message } = entry.data;
    return (
      entry.address === address &&
      message.kind === 'requestVote' &&
      message.term === getTerm(elected) &&
      voters.includes(entry.data.to)
    );
  });
  const replies = votes.flatMap(({ causeId }) => run.get(causeId) ?? []);
  return { voters, messages: [...requests, ...replies] };
}

export const formatElapsed = (from: { atMicros: Micros }, to: { atMicros: Micros }): string =>
  formatMs((to.atMicros - from.atMicros) / 1_000);

export type Election = RaftTraceEntry<'electionStarted'>;

export const hasNoWinner = (term: number, run: RaftHistory): boolean =>
  run.last('leaderElected', ({ data }) => data.term === term) === undefined;

export type Returned = RaftTraceEntry<'operationReturned'>;
