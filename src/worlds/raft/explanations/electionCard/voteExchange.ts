import type { DropReason } from '#engine/simulation/kernel/trace.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Answer, Moment, Objection, Vote, VoterLine } from './election.ts';

/** The network may duplicate a message, so a line shows the copy that got furthest. */
const PROGRESS: readonly Vote['kind'][] = [
  'notAsked',
  'requestInFlight',
  'requestLost',
  'down',
  'ignored',
  'crashedBeforeReply',
  'writing',
  'replyLost',
  'replyInFlight',
  'replyLate',
  'answered',
  'ownVote',
];
const UNFINISHED: readonly Vote['kind'][] = ['requestInFlight', 'writing', 'replyInFlight'];

/** One copy of the request, or of a reply to it. */
type Copy = {
  readonly vote: Vote;
  readonly moment: Moment;
  /** Set while it's in flight. */
  readonly messageId?: number;
  /** What the voter will say if it refuses. */
  readonly objection?: Objection | undefined;
};

const toAnswer = (isGranted: boolean, objection: Objection | undefined): Answer =>
  isGranted ? 'yes' : (objection ?? { kind: 'earlierRequest' });

/** The request to one voter, and its replies. Messages that belong to another election change nothing. */
export class VoteExchange {
  private copies: Copy[];

  constructor(
    private readonly voter: Address,
    isCandidate: boolean,
    start: Moment,
  ) {
    this.copies = [{ vote: { kind: isCandidate ? 'ownVote' : 'notAsked' }, moment: start }];
  }

  get line(): VoterLine {
    const getProgress = ({ vote }: Copy) => PROGRESS.indexOf(vote.kind);
    const isPending = ({ vote }: Copy) => vote.kind === 'requestInFlight';
    const furthest = this.copies.reduce((best, copy) => (getProgress(copy) > getProgress(best) ? copy : best));
    // A request isn't lost while another copy of it may still arrive.
    const isRequestLost = furthest.vote.kind === 'requestLost' || furthest.vote.kind === 'down';
    const { vote, moment } = (isRequestLost && this.copies.find(isPending)) || furthest;
    return { ...vote, voter: this.voter, moment };
  }

  get isAsked(): boolean {
    return this.copies.every(({ vote }) => vote.kind !== 'notAsked');
  }

  get isUnderWay(): boolean {
    return this.copies.some(({ vote }) => UNFINISHED.includes(vote.kind));
  }

  sendRequest(moment: Moment): void {
    if (this.take(({ vote }) => vote.kind === 'notAsked'))
      this.copies.push({ vote: { kind: 'requestInFlight' }, moment, messageId: moment.id });
  }

  duplicate(messageId: number): void {
    const copy = this.copies.find((other) => other.messageId === messageId);
    if (copy) this.copies.push(copy);
  }

  drop(messageId: number, reason: DropReason, isVoterDown: boolean, moment: Moment): void {
    const vote = this.take((copy) => copy.messageId === messageId)?.vote;
    if (vote?.kind === 'replyInFlight')
      this.copies.push({ vote: { kind: 'replyLost', answer: vote.answer, reason }, moment });
    else if (vote) this.copies.push({ vote: isVoterDown ? { kind: 'down' } : { kind: 'requestLost', reason }, moment });
  }

  deliverRequest(messageId: number, vote: Vote, objection: Objection | undefined, moment: Moment): void {
    if (this.take((copy) => copy.messageId === messageId)) this.copies.push({ vote, objection, moment });
  }

  /** A voter replies in the order of the requests, even if the replies wait for its disk. */
  sendReply(isGranted: boolean, moment: Moment): void {
    const request = this.take(({ vote }) => vote.kind === 'writing');
    if (request === undefined) return;
    const answer = toAnswer(isGranted, request.objection);
    this.copies.push({ vote: { kind: 'replyInFlight', answer }, moment, messageId: moment.id });
  }

  deliverReply(messageId: number, isGranted: boolean, isOpen: boolean, moment: Moment): void {
    const vote = this.take((copy) => copy.messageId === messageId)?.vote;
    const answer = vote?.kind === 'replyInFlight' ? vote.answer : toAnswer(isGranted, undefined);
    if (isOpen || vote) this.copies.push({ vote: { kind: isOpen ? 'answered' : 'replyLate', answer }, moment });
  }

  crash(moment: Moment): void {
    this.copies = this.copies.map((copy) =>
      copy.vote.kind === 'writing' ? { vote: { kind: 'crashedBeforeReply' }, moment } : copy,
    );
  }

  /** Removes and returns the oldest matching copy. */
  private take(matches: (copy: Copy) => boolean): Copy | undefined {
    const index = this.copies.findIndex(matches);
    return index < 0 ? undefined : this.copies.splice(index, 1)[0];
  }
}
