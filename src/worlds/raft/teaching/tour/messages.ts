import { getTermHue } from '#engine/scene/parts/hue.ts';
import type { MessageAppearance } from '#engine/scene/scene.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { entryAt, matches } from '../../model/protocol/log.ts';
import type { RaftMessage, RaftMessageOf } from '../../model/protocol/messages.ts';
import type { RaftView } from '../../model/types.ts';
import { getEntryPrice } from './cluster.ts';
import type { CopyMessage } from './copies.ts';
import { getPriceHue, type Parts } from './parts.ts';

/* The tour has no legend, so each message says what it is. One that hasn't been introduced is sent, but isn't drawn. */

const YES_HUE = 160;
const QUESTION_HUE = 75;

const toCapsule = (prices: readonly number[]): MessageAppearance => ({
  form: 'capsule',
  label: prices.map((price) => `$${price}`).join(' '),
  hue: getPriceHue(prices.at(-1)!),
});

export function getMessageAppearance(
  message: RaftMessage | CopyMessage,
  from: Address,
  view: RaftView,
  parts: Parts,
): MessageAppearance | undefined {
  if (message.kind === 'copy') return toCapsule([message.price]);
  const to = view.inFlight().find((flight) => flight.message === message)?.to;
  // Messages that are lost would distract from the others. The picture already shows why they can't arrive.
  if (to === undefined || view.process(to)!.status !== 'up') return undefined;
  if (parts.has('higher term')) return findHigherTerm(message, to, view);
  switch (message.kind) {
    case 'request':
      return message.operation.op === 'write' ? toCapsule([message.operation.value]) : undefined;
    case 'reply': {
      // A client that has timed out ignores the reply.
      const isAwaited = getProcess(view, 'client', to)?.data?.asker.open.length === 1;
      const isShown = parts.has('commits') && message.status === 'ok' && isAwaited;
      return isShown ? { form: 'capsule', label: 'OK', hue: YES_HUE, isHollow: true } : undefined;
    }
    case 'appendEntries':
      return view.process(from)!.state === 'leader' ? findAppend(message, to, view, parts) : undefined;
    case 'appendEntriesReply': {
      const price = parts.has('count') ? findCountedPrice(message, from, view) : undefined;
      return price === undefined ? undefined : { ...toCapsule([price]), label: 'saved', isHollow: true };
    }
    case 'requestVote':
      return parts.has('votes') && isUndecided(message.term, from, view)
        ? { form: 'capsule', label: 'vote?', hue: QUESTION_HUE }
        : undefined;
    case 'requestVoteReply':
      if (!parts.has('votes') || !isUndecided(message.forTerm, to, view)) return undefined;
      return message.granted
        ? { form: 'capsule', label: 'yes', hue: YES_HUE }
        : { form: 'capsule', label: 'no', isRefused: true };
    default:
      return undefined;
  }
}

/** Whether a message will tell a leader that its term is over. */
export function bringsHigherTerm(message: RaftMessage, to: Address, view: RaftView): boolean {
  const recipient = getProcess(view, 'server', to);
  return 'term' in message && recipient?.state === 'leader' && message.term > recipient.data!.disk.currentTerm;
}

/** Only the first such message is drawn, because it alone decides. */
function findHigherTerm(message: RaftMessage, to: Address, view: RaftView): MessageAppearance | undefined {
  const first = view
    .inFlight()
    .filter((flight) => flight.to === to && bringsHigherTerm(flight.message, to, view))
    .toSorted((a, b) => a.dueMicros - b.dueMicros)[0];
  if (first?.message !== message || !('term' in message)) return undefined;
  return { form: 'capsule', label: `term ${message.term}`, hue: getTermHue(message.term) };
}

function findAppend(
  { entries, leaderCommit, term }: RaftMessageOf<'appendEntries'>,
  to: Address,
  view: RaftView,
  parts: Parts,
): MessageAppearance | undefined {
  const follower = getProcess(view, 'server', to)!.data!;
  const missing = entries.filter((entry) => !matches(follower.disk.log, entry.index, entry.term));
  if (missing.length > 0) return toCapsule(missing.map(getEntryPrice));
  if (parts.has('named heartbeats')) return { form: 'capsule', label: 'alive', hue: getTermHue(term) };
  const announcesCommit = Math.min(leaderCommit, follower.disk.log.lastIndex) > follower.commitIndex;
  return announcesCommit || parts.has('heartbeats') ? { form: 'dot', hue: getTermHue(term) } : undefined;
}

/** The write that a reply adds to the leader's count. Later replies, and those to a heartbeat, add nothing. */
function findCountedPrice(
  reply: RaftMessageOf<'appendEntriesReply'>,
  from: Address,
  view: RaftView,
): number | undefined {
  const isAlike = (other: RaftMessage) =>
    other.kind === reply.kind && other.success && other.matchIndex === reply.matchIndex;
  const first = view.inFlight().find((flight) => flight.from === from && isAlike(flight.message));
  const leader = first?.message === reply ? getProcess(view, 'server', first.to)?.data : undefined;
  if (leader?.leadership === undefined) return undefined;
  const countedIndex = Math.max(leader.commitIndex, leader.leadership.progress.get(from)?.matchIndex ?? 0);
  const entry = reply.matchIndex > countedIndex ? entryAt(leader.disk.log, reply.matchIndex) : undefined;
  return entry && getEntryPrice(entry);
}

/** Whether the candidate is still in this term, and nobody has won it. */
const isUndecided = (term: number, candidate: Address, view: RaftView): boolean =>
  getProcess(view, 'server', candidate)?.data?.disk.currentTerm === term &&
  !getProcesses(view, 'server').some(({ state, data }) => state === 'leader' && data?.disk.currentTerm === term);
