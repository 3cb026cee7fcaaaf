import { LIVE_LIMITS } from './limits.ts';
import type {
  BetCounts,
  ParticipantReply,
  ParticipantUpdate,
  PresenterUpdate,
  PresenterVotes,
  ProgramBoardEntry,
  QueuedAction,
  Refusal,
  RemoteAction,
  ScoreboardEntry,
  SessionUpdate,
  Submission,
  Submissions,
} from './messages.ts';
import { collectSentences, countBets, EMPTY_SUBMISSION, isEmptySubmission, mergeSubmissions } from './submissions.ts';

/** A participant, identified by a hash of a key that only their own page knows. */
type Participant = {
  /**
   * Empty until their first message, so that a generated name can't take one that someone re-sends after a server
   * restart.
   */
  name: string;
  submission: Submission;
  /** The session's version when the submission last changed. */
  submissionVersion: number;
  /** When their latest exercise result arrived. */
  resultAtMs: number;
  /** Number of open connections. */
  connections: number;
  /** When a connection last closed. Undefined once the grace period has passed. */
  disconnectedAtMs?: number | undefined;
  /** Tokens left in their rate limit bucket. */
  tokens: number;
  refilledAtMs: number;
  /** When their cooldown ends. */
  cooldownEndsAtMs: number;
};

/** The presenter's page, the presenter's own phone, and a participant's device. */
export type Role = 'projector' | 'notes' | 'phone';

/** A subscriber to session updates. */
export type Listener = {
  readonly role: Role;
  /** The id of a presenter's page. */
  readonly tab?: string | undefined;
  /** The last version that it has received. */
  lastVersion: number;
  /** Returns false under backpressure; the subscriber then gets only the latest values, later. */
  send(line: string): boolean;
};

/** The fields of an update, except its resume cursor. */
type Topic = Exclude<keyof SessionUpdate, 'heard' | 'submissions'>;

/** Topics restricted to certain roles. */
const TOPIC_ROLES: { readonly [topic in Topic]?: readonly Role[] } = {
  counts: ['projector', 'notes'],
  sentences: ['projector', 'notes'],
  board: ['projector', 'notes'],
  programBoard: ['projector', 'notes'],
  people: ['projector'],
  total: ['projector'],
  presenterSinceMs: ['projector'],
  presenterTab: ['projector'],
  ways: ['projector'],
  presses: ['projector'],
  notes: ['notes'],
};

/**
 * A presenter and their participants. Stores the latest value of each topic instead of a queue: a client that joins
 * late or reconnects receives the topics that changed since its last version. The clock and the network are injected.
 */
export class LiveSession {
  private version = 0;
  private readonly topics = new Map<Topic, { readonly version: number; readonly value: unknown }>();
  private readonly participants = new Map<string, Participant>();
  private readonly listeners = new Set<Listener>();
  /** The listeners that are presenter pages. */
  private readonly projectors = new Set<Listener>();
  private presenterSinceMs = 0;
  /** Undefined until a page presents, and empty once it is gone. */
  private presenterTab: string | undefined;
  private presenterAbsentSinceMs: number | undefined;
  private betQuestion = '';
  private isOpen = false;
  private votes: PresenterVotes = { servers: {} };
  private areAggregatesCurrent = true;
  private refusals: readonly Refusal[] = [];
  private actionCount = 0;
  private pendingActions: readonly (QueuedAction & { readonly atMs: number })[] = [];

  /** `bootId` differs on every server start, because version numbers restart then. */
  constructor(
    private readonly bootId: string,
    private lastUsedAtMs: number,
  ) {}

  /** Applies the presenter's state. Returns false if a more recently opened presenter page has taken over. */
  updateFromPresenter({
    sinceMs,
    tab,
    ask,
    closedBets,
    run,
    place,
    view,
    clock,
    isOpen,
    deed,
    actors,
    armed,
    refusals,
    votes,
    notes,
    done,
  }: PresenterUpdate): boolean {
    if (sinceMs < this.presenterSinceMs) return false;
    if (sinceMs === this.presenterSinceMs && tab !== this.presenterTab) return false;
    // Tell the page that is being replaced.
    if (this.presenterSinceMs !== 0 && sinceMs > this.presenterSinceMs) this.set('presenterSinceMs', sinceMs);
    if (tab !== this.presenterTab) this.set('presenterTab', tab);
    this.presenterSinceMs = sinceMs;
    this.presenterTab = tab;
    this.presenterAbsentSinceMs = undefined;
    if (ask !== undefined && ask !== this.betQuestion) {
      this.betQuestion = ask;
      this.areAggregatesCurrent = false;
    }
    if (closedBets !== undefined) this.setIfChanged('closedBets', closedBets);
    if (run !== undefined) this.set('run', run);
    if (place !== undefined) this.set('place', place);
    if (view !== undefined) this.set('view', view);
    if (clock !== undefined) this.set('clock', clock);
    if (isOpen !== undefined && isOpen !== this.isOpen) {
      this.isOpen = isOpen;
      this.set('isOpen', isOpen);
    }
    if (deed !== undefined) this.set('deed', deed);
    if (actors !== undefined) this.set('actors', actors);
    if (armed !== undefined) this.setIfChanged('armed', armed);
    if (refusals !== undefined) this.refundTurns(refusals);
    if (votes !== undefined) {
      this.votes = votes;
      this.set('votes', votes);
    }
    if (notes !== undefined) this.set('notes', notes);
    if (done !== undefined) this.setPendingActions(this.pendingActions.filter(({ number }) => number > done));
    this.broadcast();
    return true;
  }

  /** Ends the senders' cooldowns and tells them. Only queued actions count, because the presenter may send a message twice. */
  private refundTurns(refusals: readonly Refusal[]): void {
    const fresh = refusals.filter(({ number }) => this.pendingActions.some((action) => action.number === number));
    for (const participant of this.participants.values())
      if (fresh.some(({ by }) => by === participant.name)) participant.cooldownEndsAtMs = 0;
    this.refusals = [...this.refusals, ...fresh].slice(-LIVE_LIMITS.maxQueuedActions);
    this.setIfChanged('refusals', this.refusals);
  }

  /** Publishes the join addresses (best first) and the key for the presenter's phone. */
  setJoinAddresses(addresses: NonNullable<SessionUpdate['ways']>): void {
    this.set('ways', addresses);
    this.broadcast();
  }

  /** Applies a participant's update. Returns undefined if they are rate-limited or the session is full. */
  updateParticipant(id: string, update: ParticipantUpdate, nowMs: number): ParticipantReply | undefined {
    const participant = this.takeToken(id, nowMs);
    if (participant === undefined) return undefined;
    const { name, ...submission } = update;
    if (name && name !== participant.name) participant.name = this.pickName(participant, name);
    this.ensureName(participant);
    this.setSubmission(participant, mergeSubmissions(participant.submission, submission), nowMs);
    this.areAggregatesCurrent = false;
    // The presenter's record is the durable copy, so it doesn't wait for the next tick.
    for (const listener of this.projectors) this.notify(listener);
    return toReply(id, participant, nowMs);
  }

  /** Takes back the presenter's record after a restart. What participants have sent since then is newer. */
  restore(submissions: Submissions, nowMs: number): void {
    for (const [id, recorded] of Object.entries(submissions)) {
      // These people get their places back, even if strangers have filled the session meanwhile.
      const participant = this.getOrAddParticipant(id, nowMs, 2 * LIVE_LIMITS.maxParticipants);
      if (participant) this.setSubmission(participant, mergeSubmissions(recorded, participant.submission), nowMs);
    }
    this.areAggregatesCurrent = false;
  }

  /** Whether this participant is known, or there is a place for them. */
  hasPlaceFor(id: string): boolean {
    return (
      this.participants.has(id) ||
      this.participants.size < LIVE_LIMITS.maxParticipants ||
      this.findEvictable() !== undefined
    );
  }

  private setSubmission(participant: Participant, submission: Submission, nowMs: number): void {
    const before = participant.submission;
    if (JSON.stringify(submission) === JSON.stringify(before)) return;
    if (JSON.stringify(submission.results.at(-1)) !== JSON.stringify(before.results.at(-1)))
      participant.resultAtMs = nowMs;
    this.version += 1;
    participant.submission = submission;
    participant.submissionVersion = this.version;
  }

  /**
   * Queues a participant's action on the presenter's run. Returns undefined if actions are disabled or the sender is
   * rate-limited. `isTaken` is false during their cooldown.
   */
  act(id: string, action: RemoteAction, nowMs: number): (ParticipantReply & { readonly isTaken: boolean }) | undefined {
    const participant = this.takeToken(id, nowMs);
    if (participant === undefined || !this.isOpen) return undefined;
    const isTaken = nowMs >= participant.cooldownEndsAtMs || participant.cooldownEndsAtMs - nowMs > this.cooldownMs();
    if (isTaken) {
      participant.cooldownEndsAtMs = nowMs + this.cooldownMs();
      this.enqueueAction({ press: action, by: this.ensureName(participant) }, nowMs);
    }
    return { ...toReply(id, participant, nowMs), isTaken };
  }

  /** Queues a vote for the server being asked. Returns undefined if that server isn't assigned to this participant. */
  vote(id: string, action: RemoteAction, nowMs: number): ParticipantReply | undefined {
    const participant = this.takeToken(id, nowMs);
    const { asked, servers } = this.votes;
    if (participant === undefined || asked === undefined || !servers[asked.voter]?.includes(participant.name))
      return undefined;
    this.enqueueAction({ press: action, by: participant.name }, nowMs);
    return toReply(id, participant, nowMs);
  }

  /** Queues a remote-control action from the presenter's phone. */
  remoteControl(action: RemoteAction, nowMs: number): void {
    this.enqueueAction({ press: action }, nowMs);
  }

  /** Subscribes a listener. Returns an unsubscribe function, or undefined if the session is full. */
  subscribe(listener: Listener, id: string, nowMs: number): ((nowMs: number) => void) | undefined {
    const isPhone = listener.role === 'phone';
    const participant = isPhone ? this.getOrAddParticipant(id, nowMs) : undefined;
    if (isPhone && participant === undefined) return undefined;
    if (participant !== undefined) participant.connections += 1;
    this.areAggregatesCurrent = false;
    this.lastUsedAtMs = nowMs;
    this.listeners.add(listener);
    if (listener.role === 'projector') this.projectors.add(listener);
    this.notify(listener);
    return (leftAtMs) => {
      if (!this.listeners.delete(listener)) return;
      this.projectors.delete(listener);
      if (participant !== undefined) {
        participant.connections -= 1;
        participant.disconnectedAtMs = leftAtMs;
      }
      this.areAggregatesCurrent = false;
      this.lastUsedAtMs = leftAtMs;
    };
  }

  /** Sends a listener the topics that it has not received yet. */
  notify(listener: Listener): void {
    this.sendLine(listener, this.serializeUpdate(listener));
  }

  private sendLine(listener: Listener, line: string | undefined): void {
    if (line !== undefined && listener.send(line)) listener.lastVersion = this.version;
  }

  /**
   * Expires old actions and recomputes the aggregates if needed. Called a few times a second, which batches
   * simultaneous bets.
   */
  tick(nowMs: number): void {
    this.releaseAbsentPresenter(nowMs);
    this.endGracePeriods(nowMs);
    if (this.pendingActions.some(({ atMs }) => nowMs - atMs > LIVE_LIMITS.maxActionAgeMs))
      this.setPendingActions(this.pendingActions.filter(({ atMs }) => nowMs - atMs <= LIVE_LIMITS.maxActionAgeMs));
    if (this.areAggregatesCurrent) return;
    this.areAggregatesCurrent = true;
    const all = [...this.participants.values()];
    const connected = all.filter(isOnline);
    const submissions = all.map(({ submission }) => submission);
    const bets = countBets(submissions, this.betQuestion);
    const total = all.filter(isPresent).length;
    if (total !== this.topics.get('total')?.value) this.set('total', total);
    this.setIfChanged('counts', { here: connected.length, ask: this.betQuestion, bets } satisfies BetCounts);
    this.setIfChanged(
      'people',
      connected.map(({ name }) => name).filter((name) => name !== ''),
    );
    this.setIfChanged('sentences', collectSentences(submissions));
    const authors = listAuthors(this.participants);
    this.setIfChanged('board', authors.flatMap(toScoreboardEntries));
    this.setIfChanged('programBoard', authors.flatMap(toProgramBoardEntries));
    this.broadcast();
  }

  private endGracePeriods(nowMs: number): void {
    for (const participant of this.participants.values()) {
      const { disconnectedAtMs } = participant;
      if (disconnectedAtMs === undefined || nowMs - disconnectedAtMs < LIVE_LIMITS.participantGraceMs) continue;
      participant.disconnectedAtMs = undefined;
      this.areAggregatesCurrent = false;
    }
  }

  /** Offers control to the other presenter pages. A killed page can't sign off, so only its connection counts. */
  private releaseAbsentPresenter(nowMs: number): void {
    const isConnected = [...this.projectors].some(({ tab }) => tab === this.presenterTab);
    this.presenterAbsentSinceMs = isConnected ? undefined : (this.presenterAbsentSinceMs ?? nowMs);
    const absentMs = nowMs - (this.presenterAbsentSinceMs ?? nowMs);
    if (absentMs < LIVE_LIMITS.presenterGraceMs || this.projectors.size === 0 || this.presenterTab === '') return;
    this.presenterSinceMs = 0;
    this.presenterTab = '';
    this.set('presenterSinceMs', 0);
    this.set('presenterTab', '');
    this.broadcast();
  }

  /** Whether anybody is connected or has handed something in. */
  get hasParticipants(): boolean {
    return [...this.participants.values()].some(isPresent);
  }

  /** The number of connected participants, excluding the presenter. */
  get participantCount(): number {
    return [...this.participants.values()].filter(isOnline).length;
  }

  /** Whether the session has been empty long enough to be deleted. */
  isExpired(nowMs: number): boolean {
    return this.listeners.size === 0 && nowMs - this.lastUsedAtMs > LIVE_LIMITS.emptySessionTtlMs;
  }

  /** Converts a client's resume cursor to a version; 0 if it predates this server start. */
  parseCursor(cursor: string): number {
    const [bootId, version] = cursor.split('.');
    return bootId === this.bootId ? Math.min(this.version, Number(version) || 0) : 0;
  }

  /** Returns the participant if their token bucket allows another message. */
  private takeToken(id: string, nowMs: number): Participant | undefined {
    const participant = this.getOrAddParticipant(id, nowMs);
    if (participant === undefined) return undefined;
    const elapsedMs = Math.max(0, nowMs - participant.refilledAtMs);
    participant.tokens = Math.min(
      LIVE_LIMITS.rateLimitBurst,
      participant.tokens + (elapsedMs / 1000) * LIVE_LIMITS.rateLimitPerSecond,
    );
    participant.refilledAtMs = nowMs;
    if (participant.tokens < 1) return undefined;
    participant.tokens -= 1;
    return participant;
  }

  private cooldownMs(): number {
    return Math.max(LIVE_LIMITS.minCooldownMs, this.participantCount * LIVE_LIMITS.cooldownPerParticipantMs);
  }

  private enqueueAction(action: Pick<QueuedAction, 'press' | 'by'>, atMs: number): void {
    this.actionCount += 1;
    this.setPendingActions(
      [...this.pendingActions, { ...action, number: this.actionCount, atMs }].slice(-LIVE_LIMITS.maxQueuedActions),
    );
    this.broadcast();
  }

  private setPendingActions(actions: typeof this.pendingActions): void {
    if (actions.length === 0 && this.pendingActions.length === 0) return;
    this.pendingActions = actions;
    this.set(
      'presses',
      actions.map(({ atMs: _, ...action }) => action),
    );
  }

  private ensureName(participant: Participant): string {
    participant.name ||= this.pickName(participant, '');
    return participant.name;
  }

  private pickName(participant: Participant, preferred: string): string {
    const others = [...this.participants.values()].filter((other) => other !== participant);
    return pickUniqueName(preferred, new Set(others.map(({ name }) => name)));
  }

  private getOrAddParticipant(
    id: string,
    nowMs: number,
    maxParticipants: number = LIVE_LIMITS.maxParticipants,
  ): Participant | undefined {
    const known = this.participants.get(id);
    if (known !== undefined) return known;
    if (this.participants.size >= maxParticipants) {
      const evictable = this.findEvictable();
      if (evictable === undefined) return undefined;
      this.participants.delete(evictable);
    }
    const participant: Participant = {
      name: '',
      submission: EMPTY_SUBMISSION,
      submissionVersion: 0,
      resultAtMs: nowMs,
      connections: 0,
      tokens: LIVE_LIMITS.rateLimitBurst,
      refilledAtMs: nowMs,
      cooldownEndsAtMs: 0,
    };
    this.participants.set(id, participant);
    return participant;
  }

  /** The earliest-joined participant who is disconnected and has nothing to lose. */
  private findEvictable(): string | undefined {
    for (const [id, participant] of this.participants) if (!isPresent(participant)) return id;
    return undefined;
  }

  private set(topic: Topic, value: unknown): void {
    this.version += 1;
    this.topics.set(topic, { version: this.version, value });
  }

  /** Skips unchanged values, and empty initial values other than the counts. */
  private setIfChanged(topic: Topic, value: object): void {
    const before = JSON.stringify(this.topics.get(topic)?.value);
    const text = JSON.stringify(value);
    if (text !== before && (before !== undefined || topic === 'counts' || text.length > 2)) this.set(topic, value);
  }

  private broadcast(): void {
    // Most listeners share a role and version, so serialise each update once.
    const lines = new Map<string, string | undefined>();
    for (const listener of this.listeners) {
      const key = `${listener.role} ${listener.lastVersion}`;
      if (!lines.has(key)) lines.set(key, this.serializeUpdate(listener));
      this.sendLine(listener, lines.get(key));
    }
  }

  private serializeUpdate({ role, lastVersion }: Listener): string | undefined {
    const changed = [...this.topics].filter(
      ([topic, { version }]) => version > lastVersion && TOPIC_ROLES[topic]?.includes(role) !== false,
    );
    const submissions = (role === 'projector' ? [...this.participants] : [])
      .filter(([, { submissionVersion }]) => submissionVersion > lastVersion)
      .map(([id, { submission }]) => [id, submission]);
    if (changed.length === 0 && submissions.length === 0) return undefined;
    const values = Object.fromEntries(changed.map(([topic, { value }]) => [topic, value]));
    if (submissions.length > 0) values.submissions = Object.fromEntries(submissions);
    return JSON.stringify({ heard: `${this.bootId}.${this.version}`, ...values });
  }
}

/** Connected, or within the grace period. */
const isOnline = ({ connections, disconnectedAtMs }: Participant): boolean =>
  connections > 0 || disconnectedAtMs !== undefined;

/** A locked phone is disconnected, but its owner is still in the room. */
const isPresent = (participant: Participant): boolean =>
  isOnline(participant) || !isEmptySubmission(participant.submission);

type Author = Participant & { readonly id: string };

/** Everyone with a rule or a program. The record has no names, so a restored participant has none until they return. */
function listAuthors(participants: ReadonlyMap<string, Participant>): Author[] {
  let unnamed = 0;
  return [...participants]
    .filter(([, { submission }]) => submission.results.length > 0 || submission.programs !== undefined)
    .map(([id, participant]) => ({ ...participant, id, name: participant.name || `Locked phone ${++unnamed}` }));
}

/** Only the latest result. */
const toScoreboardEntries = ({ name, submission, resultAtMs }: Author): ScoreboardEntry[] =>
  submission.results.slice(-1).map((result) => ({ ...result, name, atMs: resultAtMs }));

/** Without code, because the whole board is sent again whenever one entry changes. */
const toProgramBoardEntries = ({ id, name, submission: { programs = [] } }: Author): ProgramBoardEntry[] =>
  programs.map(({ program, passed, code }) => ({ id, name, program, passed, hasCode: code !== undefined }));

const toReply = (id: string, { name, cooldownEndsAtMs }: Participant, nowMs: number): ParticipantReply => ({
  id,
  name,
  waitMs: Math.max(0, cooldownEndsAtMs - nowMs),
});

/** Default names: short, distinct when read aloud, and not personal names. */
const ANIMALS =
  'Otter Heron Badger Lynx Robin Beaver Falcon Hedgehog Moose Newt Owl Panda Quail Raven Seal Toad Viper Walrus Yak Zebra Alpaca Bison Crab Dingo Eagle Ferret Gecko Hare Ibis Jackal Koala Lemur Mole Narwhal Ocelot Puffin Rhino Stork Tapir Urchin Vole Wombat Camel Dolphin Emu Finch Giraffe Hippo Iguana Jaguar Kiwi Llama Magpie Nandu Osprey Pelican Shrimp Turtle Weasel Wren'.split(
    ' ',
  );

/** Appends a number, truncating the name so that the result stays within the length limit. */
function withSuffix(name: string, round: number): string {
  const number = ` (${round})`;
  return `${[...name].slice(0, LIVE_LIMITS.maxNameLength - number.length).join('')}${number}`;
}

/** Returns an unused name: the preferred one, numbered if it is taken, or an animal if there is no preference. */
function pickUniqueName(preferred: string, taken: ReadonlySet<string>): string {
  const candidates = preferred === '' ? ANIMALS : [preferred];
  for (let round = 1; ; round++) {
    const free = candidates
      .map((name) => (round === 1 ? name : withSuffix(name, round)))
      .find((name) => !taken.has(name));
    if (free !== undefined) return free;
  }
}
