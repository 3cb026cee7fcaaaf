import { CAPS } from './caps.ts';
import type { Answered, Counts, Led, News, OnBoard, Press, Pressed, Said, Sentences, VotesOnWall } from './messages.ts';
import { freeName } from './names.ts';

/** A participant, identified by a hash of a key that only their own page knows. */
type Participant = {
  /**
   * Empty until their first message, so that a generated name can't take one that someone re-sends after a server
   * restart.
   */
  name: string;
  bet: Said['bet'];
  sentences: NonNullable<Said['sentences']>;
  tried: OnBoard | undefined;
  /** Number of open connections. */
  here: number;
  /** Tokens left in their rate limit bucket. */
  left: number;
  askedAtMs: number;
  /** When their cooldown ends. */
  actsAtMs: number;
};

/** The presenter's page, the presenter's own phone, and a participant's device. */
export type Role = 'wall' | 'notes' | 'phone';

/** A subscriber to session updates. */
export type Listener = {
  readonly role: Role;
  /** The last version that it has received. */
  heard: number;
  /** Returns false under backpressure; the subscriber then gets only the latest values, later. */
  tell(line: string): boolean;
};

type Topic = Exclude<keyof News, 'heard'>;

/** Topics restricted to certain roles. */
const TOPIC_ROLES: { readonly [topic in Topic]?: readonly Role[] } = {
  counts: ['wall', 'notes'],
  sentences: ['wall', 'notes'],
  board: ['wall', 'notes'],
  people: ['wall'],
  ways: ['wall'],
  presses: ['wall'],
  notes: ['notes'],
};

/**
 * A presenter and their participants. Stores the latest value of each topic instead of a queue: a client that joins
 * late or reconnects receives the topics that changed since its last version. The clock and the network are injected.
 */
export class Gathering {
  private version = 0;
  private readonly topics = new Map<Topic, { readonly version: number; readonly value: unknown }>();
  private readonly people = new Map<string, Participant>();
  private readonly listeners = new Set<Listener>();
  private leadSinceMs = 0;
  private ask = '';
  private isOpen = false;
  private votes: VotesOnWall = { servers: {} };
  private isCounted = true;
  private pressCount = 0;
  private presses: readonly (Pressed & { readonly atMs: number })[] = [];

  /** `boot` differs on every server start, because version numbers restart then. */
  constructor(
    private readonly boot: string,
    private usedAtMs: number,
  ) {}

  /** Applies the presenter's state. Returns false if a more recently opened presenter page has taken over. */
  lead({ sinceMs, ask, run, place, view, clock, isOpen, deed, votes, notes, done }: Led): boolean {
    if (sinceMs < this.leadSinceMs) return false;
    this.leadSinceMs = sinceMs;
    if (ask !== undefined && ask !== this.ask) {
      this.ask = ask;
      this.isCounted = false;
    }
    if (run !== undefined) this.set('run', run);
    if (place !== undefined) this.set('place', place);
    if (view !== undefined) this.set('view', view);
    if (clock !== undefined) this.set('clock', clock);
    if (isOpen !== undefined && isOpen !== this.isOpen) {
      this.isOpen = isOpen;
      this.set('isOpen', isOpen);
    }
    if (deed !== undefined) this.set('deed', deed);
    if (votes !== undefined) {
      this.votes = votes;
      this.set('votes', votes);
    }
    if (notes !== undefined) this.set('notes', notes);
    if (done !== undefined) this.keepPresses(this.presses.filter(({ number }) => number > done));
    this.tellAll();
    return true;
  }

  /** Publishes the join addresses (best first) and the key for the presenter's phone. */
  openAt(ways: NonNullable<News['ways']>): void {
    this.set('ways', ways);
    this.tellAll();
  }

  /** Applies a participant's update. Returns undefined if they are rate-limited or the session is full. */
  say(id: string, { name, bet, sentences, tried }: Said, nowMs: number): Answered | undefined {
    const person = this.speakerOf(id, nowMs);
    if (person === undefined) return undefined;
    if (name && name !== person.name) person.name = this.nameFor(person, name);
    this.nameOf(person);
    if (bet !== undefined) person.bet = bet;
    if (sentences !== undefined) person.sentences = sentences;
    if (tried !== undefined) person.tried = { ...tried, name: person.name, atMs: nowMs };
    this.isCounted = false;
    return toReply(person, nowMs);
  }

  /**
   * Queues a participant's action on the presenter's run. Returns undefined if actions are disabled or the sender is
   * rate-limited. `isTaken` is false during their cooldown.
   */
  act(id: string, press: Press, nowMs: number): (Answered & { readonly isTaken: boolean }) | undefined {
    const person = this.speakerOf(id, nowMs);
    if (person === undefined || !this.isOpen) return undefined;
    const isTaken = nowMs >= person.actsAtMs || person.actsAtMs - nowMs > this.againMs();
    if (isTaken) {
      person.actsAtMs = nowMs + this.againMs();
      this.press({ press, by: this.nameOf(person) }, nowMs);
    }
    return { ...toReply(person, nowMs), isTaken };
  }

  /** Queues a vote for the server being asked. Returns undefined if that server isn't assigned to this participant. */
  vote(id: string, press: Press, nowMs: number): Answered | undefined {
    const person = this.speakerOf(id, nowMs);
    const { asked, servers } = this.votes;
    if (person === undefined || asked === undefined || !servers[asked.voter]?.includes(person.name)) return undefined;
    this.press({ press, by: person.name }, nowMs);
    return toReply(person, nowMs);
  }

  /** Queues a remote-control action from the presenter's phone. */
  steer(press: Press, nowMs: number): void {
    this.press({ press }, nowMs);
  }

  /** Subscribes a listener. Returns an unsubscribe function, or undefined if the session is full. */
  listen(listener: Listener, id: string, nowMs: number): ((nowMs: number) => void) | undefined {
    const isPhone = listener.role === 'phone';
    const person = isPhone ? this.personOf(id, nowMs) : undefined;
    if (isPhone && person === undefined) return undefined;
    if (person !== undefined) person.here += 1;
    this.isCounted = false;
    this.usedAtMs = nowMs;
    this.listeners.add(listener);
    this.tell(listener);
    return (leftAtMs) => {
      if (!this.listeners.delete(listener)) return;
      if (person !== undefined) person.here -= 1;
      this.isCounted = false;
      this.usedAtMs = leftAtMs;
    };
  }

  /** Sends a listener the topics that it has not received yet. */
  tell(listener: Listener): void {
    this.tellLine(listener, this.newsFor(listener));
  }

  private tellLine(listener: Listener, line: string | undefined): void {
    if (line !== undefined && listener.tell(line)) listener.heard = this.version;
  }

  /**
   * Expires old actions and recomputes the aggregates if needed. Called a few times a second, which batches
   * simultaneous bets.
   */
  count(nowMs: number): void {
    if (this.presses.some(({ atMs }) => nowMs - atMs > CAPS.pressMs))
      this.keepPresses(this.presses.filter(({ atMs }) => nowMs - atMs <= CAPS.pressMs));
    if (this.isCounted) return;
    this.isCounted = true;
    const here = [...this.people.values()].filter((person) => person.here > 0);
    const places = here.flatMap(({ bet }) => (bet?.ask === this.ask && this.ask !== '' ? [bet.place] : []));
    const bets = Array.from(
      { length: Math.max(-1, ...places) + 1 },
      (_, at) => places.filter((one) => one === at).length,
    );
    this.setNew('counts', { here: here.length, ask: this.ask, bets } satisfies Counts);
    this.setNew(
      'people',
      here.map(({ name }) => name).filter((name) => name !== ''),
    );
    // Answers are kept after their authors leave.
    const all = [...this.people.values()];
    const fields = new Set(all.flatMap(({ sentences }) => Object.keys(sentences)));
    const sentences = [...fields].map((field) => [
      field,
      all.flatMap((person) => (person.sentences[field] ? [person.sentences[field]] : [])),
    ]);
    this.setNew('sentences', Object.fromEntries(sentences) satisfies Sentences);
    this.setNew(
      'board',
      all.flatMap(({ name, tried }) => (tried ? [{ ...tried, name }] : [])) satisfies readonly OnBoard[],
    );
    this.tellAll();
  }

  /** The number of connected participants, excluding the presenter. */
  get here(): number {
    return [...this.people.values()].filter((person) => person.here > 0).length;
  }

  /** Whether the session has been empty long enough to be deleted. */
  isOver(nowMs: number): boolean {
    return this.listeners.size === 0 && nowMs - this.usedAtMs > CAPS.emptyMs;
  }

  /** Converts a client's resume cursor to a version; 0 if it predates this server start. */
  versionOf(heard: string): number {
    const [boot, version] = heard.split('.');
    return boot === this.boot ? Math.min(this.version, Number(version) || 0) : 0;
  }

  /** Returns the participant if their token bucket allows another message. */
  private speakerOf(id: string, nowMs: number): Participant | undefined {
    const person = this.personOf(id, nowMs);
    if (person === undefined) return undefined;
    const passedMs = Math.max(0, nowMs - person.askedAtMs);
    person.left = Math.min(CAPS.burst, person.left + (passedMs / 1000) * CAPS.perSecond);
    person.askedAtMs = nowMs;
    if (person.left < 1) return undefined;
    person.left -= 1;
    return person;
  }

  private againMs(): number {
    return Math.max(CAPS.againMs, this.here * CAPS.againMsForEach);
  }

  private press(pressed: Pick<Pressed, 'press' | 'by'>, atMs: number): void {
    this.pressCount += 1;
    this.keepPresses([...this.presses, { ...pressed, number: this.pressCount, atMs }].slice(-CAPS.presses));
    this.tellAll();
  }

  private keepPresses(presses: typeof this.presses): void {
    if (presses.length === 0 && this.presses.length === 0) return;
    this.presses = presses;
    this.set(
      'presses',
      presses.map(({ atMs: _, ...pressed }) => pressed),
    );
  }

  private nameOf(person: Participant): string {
    person.name ||= this.nameFor(person, '');
    return person.name;
  }

  private nameFor(person: Participant, preferred: string): string {
    const others = [...this.people.values()].filter((one) => one !== person);
    return freeName(preferred, new Set(others.map(({ name }) => name)));
  }

  private personOf(id: string, nowMs: number): Participant | undefined {
    const known = this.people.get(id);
    if (known !== undefined) return known;
    if (this.people.size >= CAPS.people && !this.forgetSomebody()) return undefined;
    const person: Participant = {
      name: '',
      bet: undefined,
      sentences: {},
      tried: undefined,
      here: 0,
      left: CAPS.burst,
      askedAtMs: nowMs,
      actsAtMs: 0,
    };
    this.people.set(id, person);
    return person;
  }

  /** Evicts the earliest-joined participant who is disconnected. */
  private forgetSomebody(): boolean {
    for (const [id, { here }] of this.people) if (here === 0) return this.people.delete(id);
    return false;
  }

  private set(topic: Topic, value: unknown): void {
    this.version += 1;
    this.topics.set(topic, { version: this.version, value });
  }

  /** Skips unchanged values, and empty initial values other than the counts. */
  private setNew(topic: Topic, value: object): void {
    const before = JSON.stringify(this.topics.get(topic)?.value);
    const text = JSON.stringify(value);
    if (text !== before && (before !== undefined || topic === 'counts' || text.length > 2)) this.set(topic, value);
  }

  private tellAll(): void {
    // Most listeners share a role and version, so serialise each update once.
    const lines = new Map<string, string | undefined>();
    for (const listener of this.listeners) {
      const key = `${listener.role} ${listener.heard}`;
      if (!lines.has(key)) lines.set(key, this.newsFor(listener));
      this.tellLine(listener, lines.get(key));
    }
  }

  private newsFor({ role, heard }: Listener): string | undefined {
    const news = [...this.topics].filter(
      ([topic, { version }]) => version > heard && TOPIC_ROLES[topic]?.includes(role) !== false,
    );
    if (news.length === 0) return undefined;
    const values = Object.fromEntries(news.map(([topic, { value }]) => [topic, value]));
    return JSON.stringify({ heard: `${this.boot}.${this.version}`, ...values });
  }
}

const toReply = ({ name, actsAtMs }: Participant, nowMs: number): Answered => ({
  name,
  waitMs: Math.max(0, actsAtMs - nowMs),
});
