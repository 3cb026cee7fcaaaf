import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Configuration } from '../../model/protocol/entry.ts';
import type { RaftMessage, RaftMessageOf } from '../../model/protocol/messages.ts';
import { getMajoritySize } from '../../model/protocol/quorum.ts';
import type { RaftTraceEntry, RaftView } from '../../model/types.ts';
import { type Election, type Ending, isCounted, type Moment, type Tally, type VoterLine } from './election.ts';
import { findObjection, findReasonToIgnore } from './objections.ts';
import { VoteExchange } from './voteExchange.ts';

export type ElectionStart = RaftTraceEntry<'electionStarted'>;

const toMoment = ({ id, atMicros }: RaftTraceEntry, event: number): Moment => ({ id, atMicros, event });

function countVotes(voters: readonly Address[], lines: readonly VoterLine[]): Tally {
  const votes = lines.filter((line) => voters.includes(line.voter) && isCounted(line)).length;
  return { votes, needed: getMajoritySize(voters.length) };
}

/** Follows one election through the trace. It needs every entry after the start, each with the cluster at that entry. */
export class ElectionReader {
  private readonly start: Moment;
  private readonly configuration: Configuration;
  private readonly exchanges = new Map<Address, VoteExchange>();
  private readonly frozen = new Set<Address>();
  private ending: Election['ending'];
  /** The latest message or timer that the candidate has handled. */
  private trigger: RaftTraceEntry<'messageDelivered' | 'timerFired'> | undefined;
  /** Requests can wait for the disk beyond the election's end, but not beyond a crash. */
  private maySendRequests = true;

  constructor(
    private readonly started: ElectionStart,
    view: RaftView,
    event: number,
    private readonly hasCustomRule: boolean,
  ) {
    this.start = toMoment(started, event);
    this.configuration = getProcess(view, 'server', started.address)!.data!.configuration;
    const { voters, outgoing = [] } = this.configuration;
    for (const voter of view.addresses()) {
      if (!voters.includes(voter) && !outgoing.includes(voter)) continue;
      this.exchanges.set(voter, new VoteExchange(voter, voter === started.address, this.start));
      if (view.process(voter)!.status === 'paused') this.frozen.add(voter);
    }
  }

  get hasEnded(): boolean {
    return this.ending !== undefined;
  }

  /** Whether no later entry can change the election. */
  get isSettled(): boolean {
    const mayChange = ({ isUnderWay, isAsked }: VoteExchange) => isUnderWay || (!isAsked && this.maySendRequests);
    return this.hasEnded && ![...this.exchanges.values()].some(mayChange);
  }

  get election(): Election {
    const { address: candidate, data } = this.started;
    const { voters, outgoing } = this.configuration;
    const lines = [...this.exchanges.values()].map(
      ({ line }): VoterLine =>
        line.kind === 'requestInFlight' && this.frozen.has(line.voter) ? { ...line, kind: 'frozen' } : line,
    );
    return {
      candidate,
      term: data.term,
      isPreVote: data.isPreVote,
      start: this.start,
      ending: this.ending,
      tally: countVotes(voters, lines),
      outgoingTally: outgoing && countVotes(outgoing, lines),
      lines,
    };
  }

  add(entry: RaftTraceEntry, view: RaftView, event: number): void {
    const moment = toMoment(entry, event);
    if (entry.kind === 'paused') this.frozen.add(entry.address);
    if (entry.kind === 'resumed' || entry.kind === 'crashed') this.frozen.delete(entry.address);
    if (entry.address === this.started.address) this.addCandidateEntry(entry, moment);
    else this.addVoterEntry(entry, view, moment);
  }

  private addCandidateEntry(entry: RaftTraceEntry, moment: Moment): void {
    if (entry.kind === 'messageDelivered' || entry.kind === 'timerFired') this.trigger = entry;
    const ending = this.ending === undefined ? this.findEnding(entry) : undefined;
    if (ending) this.ending = { ...ending, moment };
    switch (entry.kind) {
      case 'crashed':
        this.maySendRequests = false;
        break;
      case 'messageSent':
        if (this.maySendRequests && this.isRequest(entry.data.message))
          this.exchanges.get(entry.data.to)?.sendRequest(moment);
        break;
      case 'messageDuplicated':
        this.exchanges.get(entry.data.to)?.duplicate(entry.data.messageId);
        break;
      case 'messageDropped':
        this.exchanges.get(entry.data.from)?.drop(entry.data.messageId, entry.data.reason, false, moment);
        break;
      case 'messageDelivered': {
        const { from, message } = entry.data;
        if (this.isReply(message))
          this.exchanges.get(from)?.deliverReply(entry.causeId, message.granted, !this.hasEnded, moment);
      }
    }
  }

  private addVoterEntry(entry: RaftTraceEntry, view: RaftView, moment: Moment): void {
    const { address: voter } = entry;
    const candidate = this.started.address;
    const exchange = this.exchanges.get(voter);
    if (exchange === undefined) return;
    switch (entry.kind) {
      case 'crashed':
        exchange.crash(moment);
        break;
      case 'messageSent':
        if (entry.data.to === candidate && this.isReply(entry.data.message))
          exchange.sendReply(entry.data.message.granted, moment);
        break;
      case 'messageDuplicated':
        exchange.duplicate(entry.data.messageId);
        break;
      case 'messageDropped': {
        const { messageId, reason } = entry.data;
        const isDown = reason === 'recipientDown' || view.process(voter)?.status === 'crashed';
        exchange.drop(messageId, reason, isDown, moment);
        break;
      }
      case 'messageDelivered': {
        const { from, message: request } = entry.data;
        if (from !== candidate || !this.isRequest(request)) break;
        const arrival = { request, candidate, voter, view };
        const objection = findReasonToIgnore(arrival);
        const vote = objection ? ({ kind: 'ignored', objection } as const) : ({ kind: 'writing' } as const);
        exchange.deliverRequest(entry.causeId, vote, findObjection(arrival, this.hasCustomRule), moment);
      }
    }
  }

  private findEnding(entry: RaftTraceEntry): Ending | undefined {
    if (entry.kind === 'leaderElected') return { kind: 'won' };
    if (entry.kind === 'crashed') return { kind: 'crashed' };
    const trigger = this.trigger?.id === entry.causeId ? this.trigger : undefined;
    if (entry.kind === 'electionStarted') {
      if (trigger?.kind === 'timerFired') return { kind: 'timedOut' };
      const { isPreVote, tally, outgoingTally = tally } = this.election;
      const hasMajority = [tally, outgoingTally].every(({ votes, needed }) => votes >= needed);
      return { kind: isPreVote && hasMajority && !entry.data.isPreVote ? 'won' : 'startedAgain' };
    }
    if (entry.kind !== 'stateEntered' || entry.data.state !== 'follower') return undefined;
    if (trigger?.kind !== 'messageDelivered' || !('term' in trigger.data.message)) return undefined;
    const { from, message } = trigger.data;
    const isFromLeader = message.kind === 'appendEntries' || message.kind === 'installSnapshot';
    return { kind: isFromLeader ? 'heardLeader' : 'sawLaterTerm', from, term: message.term };
  }

  private isRequest(message: RaftMessage): message is RaftMessageOf<'preVote' | 'requestVote'> {
    const { isPreVote, term } = this.started.data;
    const kind = isPreVote ? 'preVote' : 'requestVote';
    return message.kind === kind && message.term === term;
  }

  private isReply(message: RaftMessage): message is RaftMessageOf<'preVoteReply' | 'requestVoteReply'> {
    const { isPreVote, term } = this.started.data;
    const kind = isPreVote ? 'preVoteReply' : 'requestVoteReply';
    return message.kind === kind && message.forTerm === term;
  }
}
