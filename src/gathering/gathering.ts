import { CAPS } from './caps.ts';
import type { Answered, Counts, Led, News, OnBoard, Press, Pressed, Said, Sentences, VotesOnWall } from './messages.ts';
import { freeName } from './names.ts';

/** Somebody who takes part, named by a print of the key that only their own page knows. */
type Person = {
  /** Empty until they have said something: nobody takes the name of others who say theirs again after a restart. */
  name: string;
  bet: Said['bet'];
  sentences: NonNullable<Said['sentences']>;
  tried: OnBoard | undefined;
  /** How many of their pages listen. */
  here: number;
  /** How many messages they may send at once. */
  left: number;
  askedAtMs: number;
  /** When they may act again. */
  actsAtMs: number;
};

/** The page that is projected, the trainer's own phone, and everybody else's. */
export type Role = 'wall' | 'notes' | 'phone';

/** Somebody who hears the news. */
export type Listener = {
  readonly role: Role;
  /** The version up to which they have heard everything. */
  heard: number;
  /** False where they can't listen now: then they are told later, and only the latest. */
  tell(line: string): boolean;
};

type Topic = Exclude<keyof News, 'heard'>;

/** What not everybody hears. */
const ONLY_FOR: { readonly [topic in Topic]?: readonly Role[] } = {
  counts: ['wall', 'notes'],
  sentences: ['wall', 'notes'],
  board: ['wall', 'notes'],
  people: ['wall'],
  ways: ['wall'],
  presses: ['wall'],
  notes: ['notes'],
};

/**
 * A wall with all who joined it. It keeps the latest value of each topic and no queue: whoever comes late, wakes up or connects again
 * hears what is newer than what they heard. It knows neither clock nor network, so both are handed in.
 */
export class Gathering {
  private version = 0;
  private readonly topics = new Map<Topic, { readonly version: number; readonly value: unknown }>();
  private readonly people = new Map<string, Person>();
  private readonly listeners = new Set<Listener>();
  private leadSinceMs = 0;
  private ask = '';
  private isOpen = false;
  private votes: VotesOnWall = { servers: {} };
  private isCounted = true;
  /** Since it was begun. */
  private pressCount = 0;
  private presses: readonly (Pressed & { readonly atMs: number })[] = [];

  /** `boot` is another word each time the server starts, because versions begin anew then. */
  constructor(
    private readonly boot: string,
    private usedAtMs: number,
  ) {}

  /** The wall says where its run is. False where another wall was opened later: that one leads. */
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

  /** Where phones can come in, the best address first, and by which key the trainer's own. */
  openAt(ways: NonNullable<News['ways']>): void {
    this.set('ways', ways);
    this.tellAll();
  }

  /** Somebody says something about themselves. Undefined where they say too much, or where no more people can come in. */
  say(id: string, { name, bet, sentences, tried }: Said, nowMs: number): Answered | undefined {
    const person = this.speakerOf(id, nowMs);
    if (person === undefined) return undefined;
    if (name && name !== person.name) person.name = this.nameFor(person, name);
    this.nameOf(person);
    if (bet !== undefined) person.bet = bet;
    if (sentences !== undefined) person.sentences = sentences;
    if (tried !== undefined) person.tried = { ...tried, name: person.name, atMs: nowMs };
    this.isCounted = false;
    return answerTo(person, nowMs);
  }

  /**
   * Somebody wants to act on the wall's run. Undefined where nobody may now, or where they say too much; they have acted where they are told
   * to wait until the next time, and `isTaken` says so.
   */
  act(id: string, press: Press, nowMs: number): (Answered & { readonly isTaken: boolean }) | undefined {
    const person = this.speakerOf(id, nowMs);
    if (person === undefined || !this.isOpen) return undefined;
    const isTaken = nowMs >= person.actsAtMs || person.actsAtMs - nowMs > this.againMs();
    if (isTaken) {
      person.actsAtMs = nowMs + this.againMs();
      this.press({ press, by: this.nameOf(person) }, nowMs);
    }
    return { ...answerTo(person, nowMs), isTaken };
  }

  /** Somebody answers for the server that is asked. Undefined where it isn't theirs. */
  vote(id: string, press: Press, nowMs: number): Answered | undefined {
    const person = this.speakerOf(id, nowMs);
    const { asked, servers } = this.votes;
    if (person === undefined || asked === undefined || !servers[asked.voter]?.includes(person.name)) return undefined;
    this.press({ press, by: person.name }, nowMs);
    return answerTo(person, nowMs);
  }

  /** The trainer's phone asks the wall for something. */
  steer(press: Press, nowMs: number): void {
    this.press({ press }, nowMs);
  }

  /** Lets somebody hear all that is new to them, from now on. Answers how they leave; undefined where no more people can come in. */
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

  /** Tells one listener what they have not heard yet. */
  tell(listener: Listener): void {
    this.tellLine(listener, this.newsFor(listener));
  }

  private tellLine(listener: Listener, line: string | undefined): void {
    if (line !== undefined && listener.tell(line)) listener.heard = this.version;
  }

  /** Counts again if anything has changed: called a few times a second, however many people bet at once. */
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
    // What people wrote stays when they have gone.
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

  /** How many people are here, apart from the trainer. */
  get here(): number {
    return [...this.people.values()].filter((person) => person.here > 0).length;
  }

  /** Whether it can be forgotten. */
  isOver(nowMs: number): boolean {
    return this.listeners.size === 0 && nowMs - this.usedAtMs > CAPS.emptyMs;
  }

  /** Up to which version somebody has heard everything who names this word. */
  versionOf(heard: string): number {
    const [boot, version] = heard.split('.');
    return boot === this.boot ? Math.min(this.version, Number(version) || 0) : 0;
  }

  /** Whoever speaks, if they may now: a few messages at once, and then a few a second. */
  private speakerOf(id: string, nowMs: number): Person | undefined {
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

  private nameOf(person: Person): string {
    person.name ||= this.nameFor(person, '');
    return person.name;
  }

  private nameFor(person: Person, wished: string): string {
    const others = [...this.people.values()].filter((one) => one !== person);
    return freeName(wished, new Set(others.map(({ name }) => name)));
  }

  private personOf(id: string, nowMs: number): Person | undefined {
    const known = this.people.get(id);
    if (known !== undefined) return known;
    if (this.people.size >= CAPS.people && !this.forgetSomebody()) return undefined;
    const person: Person = {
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

  /** Makes room for another person: whoever left first. */
  private forgetSomebody(): boolean {
    for (const [id, { here }] of this.people) if (here === 0) return this.people.delete(id);
    return false;
  }

  private set(topic: Topic, value: unknown): void {
    this.version += 1;
    this.topics.set(topic, { version: this.version, value });
  }

  /** Nobody hears anew what has stayed as it was, or what has not begun. */
  private setNew(topic: Topic, value: object): void {
    const before = JSON.stringify(this.topics.get(topic)?.value);
    const text = JSON.stringify(value);
    if (text !== before && (before !== undefined || topic === 'counts' || text.length > 2)) this.set(topic, value);
  }

  private tellAll(): void {
    // Most of them have heard the same, so they hear the same line.
    const lines = new Map<string, string | undefined>();
    for (const listener of this.listeners) {
      const key = `${listener.role} ${listener.heard}`;
      if (!lines.has(key)) lines.set(key, this.newsFor(listener));
      this.tellLine(listener, lines.get(key));
    }
  }

  private newsFor({ role, heard }: Listener): string | undefined {
    const news = [...this.topics].filter(
      ([topic, { version }]) => version > heard && ONLY_FOR[topic]?.includes(role) !== false,
    );
    if (news.length === 0) return undefined;
    const values = Object.fromEntries(news.map(([topic, { value }]) => [topic, value]));
    return JSON.stringify({ heard: `${this.boot}.${this.version}`, ...values });
  }
}

const answerTo = ({ name, actsAtMs }: Person, nowMs: number): Answered => ({
  name,
  waitMs: Math.max(0, actsAtMs - nowMs),
});
