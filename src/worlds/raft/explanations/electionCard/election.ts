import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';

/** Where a fact is in the trace: its entry's id and time, and the event that wrote the entry. */
export type Moment = { readonly id: number; readonly atMicros: Micros; readonly event: number };

/** Why a server doesn't give its vote. */
export type Objection = Readonly<
  | { kind: 'laterTerm'; term: number }
  | { kind: 'alreadyVoted'; candidate: Address }
  | { kind: 'newerLog' }
  | { kind: 'isLeader' }
  | { kind: 'recentLeader' }
  /** With leader stickiness, a server votes for nobody right after a restart. */
  | { kind: 'justRestarted' }
  /** A learner's rule, or a person, decides instead of Raft. */
  | { kind: 'customRule' }
  /** Repeated pre-votes have the same term, so the reply to an earlier one counts too. */
  | { kind: 'earlierRequest' }
>;

export type Answer = 'yes' | Objection;

/** What became of the request to one voter. Only `ownVote` and `answered` count. */
export type Vote = Readonly<
  | { kind: 'ownVote' }
  | { kind: 'notAsked' }
  | { kind: 'requestInFlight' }
  | { kind: 'frozen' }
  | { kind: 'requestLost'; reason: DropReason }
  | { kind: 'down' }
  | { kind: 'ignored'; objection: Objection }
  | { kind: 'writing' }
  | { kind: 'crashedBeforeReply' }
  | { kind: 'replyInFlight'; answer: Answer }
  | { kind: 'replyLost'; answer: Answer; reason: DropReason }
  | { kind: 'replyLate'; answer: Answer }
  | { kind: 'answered'; answer: Answer }
>;

export type VoterLine = Vote & { readonly voter: Address; readonly moment: Moment };

export type Ending = Readonly<
  | { kind: 'won' }
  | { kind: 'timedOut' }
  /** A command or a leadership transfer began the next election. */
  | { kind: 'startedAgain' }
  | { kind: 'crashed' }
  | { kind: 'heardLeader'; from: Address; term: number }
  | { kind: 'sawLaterTerm'; from: Address; term: number }
>;

export type Tally = { readonly votes: number; readonly needed: number };

/** One attempt of one candidate: a pre-vote, or the election of a term. */
export type Election = {
  readonly candidate: Address;
  readonly term: number;
  readonly isPreVote: boolean;
  readonly start: Moment;
  /** Undefined while the election is open. */
  readonly ending: (Ending & { readonly moment: Moment }) | undefined;
  readonly tally: Tally;
  /** During a joint membership change, the candidate needs a majority of the old members too. */
  readonly outgoingTally: Tally | undefined;
  readonly lines: readonly VoterLine[];
};

export const isCounted = (vote: Vote): boolean =>
  vote.kind === 'ownVote' || (vote.kind === 'answered' && vote.answer === 'yes');
