import type { Simulation } from '../simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '../simulation/kernel/time.ts';
import type { EntryKind, EntryOf, Json, Micros, TraceEntry, WorldTypes } from '../simulation/kernel/types.ts';
import type { Scenario, World } from '../simulation/scenarios/types.ts';
import { LiveStory } from './story.ts';

/** What a sentence claims, as data: who, what, how many. */
export type Claim = { readonly [name: string]: Json | undefined };

/** What people call a process: "server 2". */
export type NameOf = (address: unknown) => string;

export type Caption = {
  readonly text: string;
  /** What it says, as data; a scenario's own `watch` claims nothing. */
  readonly claim?: Claim;
  /** Moments of the run. */
  readonly atMs: number;
  readonly untilMs: number;
  /** When it came, in wall time since the run was opened. */
  readonly wallMs: number;
  /** The line that spoke, and how much its news weighed. */
  readonly line: string;
  readonly weight: number;
  /** When the latest happened that it tells of. */
  readonly ofMs?: number;
  /** The moment at which what it tells broke a promise. */
  readonly brokeMicros?: Micros;
  /** It says that nobody led: *Why?* explains it. */
  readonly isSilence?: true;
};

/**
 * One thing that the commentator may say. What it hears gathers in a bag until its turn comes; then one sentence tells the whole
 * bag. So a busy stage, or a high speed, merges and thins out by itself. First it finds out what is so at this moment, as data, and
 * then says that and nothing else: tests hold each claim against the processes themselves.
 */
export type Line<
  W extends WorldTypes = WorldTypes,
  Kind extends EntryKind<W> = EntryKind<W>,
  C extends Claim = Claim,
> = {
  readonly id: string;
  /** Kinds of entry. `opened` is heard once, at the instant where watching begins. */
  readonly hears: readonly Kind[];
  /** 0: not here · 1 and 2: colour, for quiet moments · 3: a step · 4: a turn · 5: an action, a fault, a clash. */
  weight(entry: EntryOf<W, Kind>, story: LiveStory<W>): number;
  /** Undefined: nothing to say after all, because it is no longer true, or known. `told`: how many times it has spoken. */
  claim(entries: readonly EntryOf<W, Kind>[], story: LiveStory<W>, told: number): C | undefined;
  say(claim: C, name: NameOf): string;
  /** Only what has the same key is told together. */
  key?(entry: EntryOf<W, Kind>): string;
  /** Waits this long for more of its kind, in wall time. */
  readonly gatherMs?: number;
  /** Keeps what it could not tell yet: for what is counted, or stays true. */
  readonly keeps?: true;
  /** It speaks again only when this has doubled: 1, 2, 4, 8 … */
  count?(story: LiveStory<W>): number;
  /** Figures that it speaks of: if the scenario's headline is among them, it goes first. */
  readonly figures?: readonly string[];
  /** For what lasts (a partition, a slow clock): whether it still holds at the opening, if it began before. */
  lasts?(entry: EntryOf<W, Kind>, story: LiveStory<W>): boolean;
  readonly most?: number;
  /** It says for how long nobody led. */
  readonly isSilence?: true;
  /** Somebody did it, or a fault came: it goes first among equals. */
  readonly isDeed?: true;
};

/** The entry that the commentator gives its lines once, at the instant where watching begins. */
export type OpenedFact = Readonly<{ kind: 'opened' }>;

/**
 * Returns the function that defines a world's lines. It infers a line's entries from `hears`, and the argument of `say` from
 * `claim`. The result is a line of any world: the commentator passes a line only what it asked for.
 */
export const createLineBuilder =
  <W extends WorldTypes>() =>
  <Kind extends EntryKind<W>, C extends Claim>(definition: Line<W, Kind, C>) =>
    definition as unknown as Line;

/** Defines a line for any world. */
export const line = createLineBuilder<WorldTypes>();

type Bag = {
  readonly line: Line;
  heard: { readonly entry: TraceEntry; readonly wallMs: number }[];
  weight: number;
  readonly sinceMs: number;
};

type Choice = { readonly key: string; readonly bag: Bag; readonly weight: number };

/** The grid on which decisions fall, so that frames change nothing. */
export const TICK_MS = 100;
const LEAST_MS = 1_500;
const LINGER_MS = 1_000;
/** Where *Why?* stands beside a sentence, there must be time to press it. */
const ASKING_MS = 4_000;
/** News grows old, by weight. */
const FRESH_MS = [0, 800, 1_200, 3_500, 4_500, 4_500];
/** Colour waits until nothing was said for this long. */
const QUIET_MS = 1_500;
/** When a run has ended, one more sentence may follow if it matters this much: the run stands still, its reader doesn't. */
const AFTER_END = { weight: 4.5, ms: 6_000 };
const SUBJECT_BONUS = 0.7;
/** Where to look comes first, and gives way to a turn. */
const WATCH_WEIGHT = 3;

/** How long a sentence takes to read, with a moment to find it and a look at the stage. */
export const readingMs = (text: string): number => Math.max(LEAST_MS, 600 + 45 * text.length);

/** After this a turn may come in: most of the sentence is read. */
export const mostlyReadMs = (text: string): number => Math.max(LEAST_MS, readingMs(text) * 0.7);

/** Listens to a run and says one thing at a time. `broken`: ids of entries that broke a promise. */
export class Commentator {
  readonly captions: Caption[] = [];

  private readonly hearers = new Map<string, Line[]>();
  private readonly bags = new Map<string, Bag>();
  private readonly told = new Map<string, number>();
  private readonly counted = new Map<string, number>();
  private readonly said = new Set<string>();
  /** When the newest thing happened that was told. */
  private toldMicros: Micros = 0;
  private current:
    | {
        readonly text: string;
        readonly weight: number;
        readonly wallMs: number;
        readonly hasWhy: boolean;
        readonly isWatch: boolean;
      }
    | undefined;

  constructor(
    private readonly story: LiveStory,
    lines: readonly Line[],
    private readonly breaks: (entry: TraceEntry) => boolean,
  ) {
    for (const line of lines)
      for (const kind of line.hears) this.hearers.set(kind, [...(this.hearers.get(kind) ?? []), line]);
  }

  hear(entry: TraceEntry, wallMs: number): void {
    const { story } = this;
    story.addEntry(entry);
    const weighed = (this.hearers.get(entry.kind) ?? [])
      .map((line) => ({ line, bare: line.weight(entry, story) }))
      .filter(({ bare }) => bare > 0);
    // What breaks a promise must be heard, by the line that has most to say about it.
    const most = this.breaks(entry) ? Math.max(...weighed.map(({ bare }) => bare)) : Number.POSITIVE_INFINITY;
    for (const { line, bare } of weighed) {
      const isSubject =
        line.figures?.includes(story.scenario.headline ?? '') === true || story.isNamedInQuestion(entry);
      const weight = Math.min(5, bare + (isSubject ? SUBJECT_BONUS : 0)) + (bare >= most ? 1 : 0);
      const key = `${line.id}/${line.key?.(entry) ?? ''}`;
      const bag = this.bags.get(key);
      if (bag === undefined) this.bags.set(key, { line, heard: [{ entry, wallMs }], weight, sinceMs: wallMs });
      else {
        bag.heard.push({ entry, wallMs });
        bag.weight = Math.max(bag.weight, weight);
      }
    }
  }

  /** Watching begins: of what was heard before, only what still lasts may be told. */
  open(opensAtMs: number, speed: number): void {
    this.story.nowMs = opensAtMs;
    for (const [key, { line, heard }] of this.bags)
      if (!heard.some(({ entry }) => line.lasts?.(entry, this.story))) this.bags.delete(key);
    this.hear({ id: -1, atMicros: opensAtMs * 1_000, kind: 'opened', address: 'script', causeId: 0, data: {} }, 0);
    const { watch } = this.story.scenario;
    if (watch !== undefined) this.say({ text: watch, line: 'watch' }, WATCH_WEIGHT, 0, speed);
  }

  /** Says what should be said now, if anything. Called once for each tick. */
  speak(wallMs: number, nowMs: number, speed: number): void {
    this.story.nowMs = nowMs;
    this.forget(wallMs);
    for (let best = this.choose(wallMs); best !== undefined; best = this.choose(wallMs)) {
      const { line, heard } = best.bag;
      this.bags.delete(best.key);
      const before = this.told.get(line.id) ?? 0;
      // What is older than what was said last comes too late, but for what is counted.
      const entries = heard
        .map(({ entry }) => entry)
        .filter((entry) => line.count || entry.atMicros >= this.toldMicros);
      if (entries.length === 0) continue;
      const claim = line.claim(entries, this.story, before);
      const text = claim && line.say(claim, this.story.name);
      if (claim === undefined || text === undefined || this.said.has(text)) continue;
      this.said.add(text);
      const ofMicros = entries.at(-1)!.atMicros;
      this.toldMicros = Math.max(this.toldMicros, ofMicros);
      this.told.set(line.id, before + 1);
      if (line.count !== undefined) this.counted.set(line.id, line.count(this.story));
      const broke = entries.find(this.breaks)?.atMicros;
      const caption = {
        text,
        claim,
        line: line.id,
        ofMs: microsToMs(ofMicros),
        ...(broke !== undefined && { brokeMicros: broke }),
        ...(line.isSilence && { isSilence: line.isSilence }),
      };
      this.say(caption, best.weight, wallMs, speed);
      return;
    }
  }

  private say(
    said: Pick<Caption, 'text' | 'claim' | 'line' | 'ofMs' | 'brokeMicros' | 'isSilence'>,
    weight: number,
    wallMs: number,
    speed: number,
  ): void {
    const { text } = said;
    const { nowMs } = this.story;
    const hasWhy = said.isSilence === true;
    this.current = { text, weight, wallMs, hasWhy, isWatch: said.line === 'watch' };
    const lastsMs = Math.max(readingMs(text) + LINGER_MS, hasWhy ? 2 * ASKING_MS : 0);
    this.captions.push({
      ...said,
      weight,
      wallMs,
      atMs: nowMs,
      untilMs: nowMs + lastsMs * speed,
    });
  }

  /** Whether something weighty waits to be said. */
  get hasMore(): boolean {
    return [...this.bags.values()].some(({ weight }) => weight >= AFTER_END.weight);
  }

  private forget(wallMs: number): void {
    for (const [key, bag] of this.bags) {
      if (bag.line.keeps === true) continue;
      const freshMs = FRESH_MS[Math.min(5, Math.floor(bag.weight))]!;
      bag.heard = bag.heard.filter((one) => wallMs - one.wallMs <= freshMs);
      if (bag.heard.length === 0) this.bags.delete(key);
    }
  }

  /** The heaviest bag whose turn it may be; among equals the oldest. */
  private choose(wallMs: number): Choice | undefined {
    let best: Choice | undefined;
    for (const [key, bag] of this.bags) {
      const { line, sinceMs } = bag;
      const before = this.told.get(line.id) ?? 0;
      if (before >= (line.most ?? Number.POSITIVE_INFINITY) || wallMs - sinceMs < (line.gatherMs ?? 0)) continue;
      if (line.count !== undefined && line.count(this.story) < 2 * (this.counted.get(line.id) ?? 0)) continue;
      // What was said before is worth less; actions and clashes wear out more slowly.
      const weight = bag.weight - Math.min(1.5, before * (bag.weight >= 5 ? 0.25 : 0.5));
      if (!this.mayStart(wallMs, weight)) continue;
      if (best === undefined || weight > best.weight || (weight === best.weight && isFirst(bag, best.bag)))
        best = { key, bag, weight };
    }
    return best;
  }

  /** A sentence is read to its end. A turn may come in when most of it is read; colour gives way soon, and waits for silence. */
  private mayStart(wallMs: number, weight: number): boolean {
    if (this.current === undefined) return true;
    const stoodMs = wallMs - this.current.wallMs;
    if (this.current.hasWhy && stoodMs < ASKING_MS) return false;
    const reading = readingMs(this.current.text);
    // Where to look is no news: it stands elsewhere, too.
    if (weight >= 5 && this.current.isWatch) return stoodMs >= LEAST_MS;
    if (weight < 2.5) return stoodMs >= reading + QUIET_MS;
    if (this.current.weight < 2.5) return stoodMs >= LEAST_MS;
    return stoodMs >= (weight >= 4 ? mostlyReadMs(this.current.text) : reading);
  }
}

/** Among equals a deed goes first, then the older news. */
const isFirst = (one: Bag, other: Bag): boolean =>
  one.line.isDeed === other.line.isDeed ? one.sinceMs < other.sinceMs : one.line.isDeed === true;

/** A run that goes on as far as somebody listens. */
export type RunToTell = {
  readonly scenario: Scenario;
  readonly world: World;
  /** Starts the run again from its beginning; every entry is heard while the processes stand as it left them. */
  start(onEntry: (entry: TraceEntry) => void): Simulation;
  /** Lost jobs, by the order of their ids: no process notes them. */
  readonly losses: readonly TraceEntry[];
  /** Whether an entry broke a promise. */
  readonly breaks: (entry: TraceEntry) => boolean;
};

/** A whole run as the commentator tells it at a speed. */
export function captionsOf(run: RunToTell, lines: readonly Line[], speed: number): readonly Caption[] {
  const { scenario, world, losses, breaks } = run;
  const { untilMs, opensAtMs = 0 } = scenario;
  let wallMs = 0;
  let lost = 0;
  const heardBefore: TraceEntry[] = [];
  let commentator: Commentator | undefined;
  const hear = (entry: TraceEntry): void => {
    if (commentator === undefined) heardBefore.push(entry);
    else commentator.hear(entry, wallMs);
  };
  const simulation = run.start((entry) => {
    while (lost < losses.length && losses[lost]!.id < entry.id) hear(losses[lost++]!);
    hear(entry);
  });
  commentator = new Commentator(new LiveStory(scenario, world, simulation.view), lines, breaks);
  for (const entry of heardBefore) commentator.hear(entry, 0);
  const runTo = (micros: Micros): void => {
    simulation.runUntil(micros);
    while (lost < losses.length && losses[lost]!.atMicros <= micros) hear(losses[lost++]!);
  };
  const { captions } = commentator;
  if (opensAtMs > 0) runTo(msToMicros(opensAtMs) - 1);
  commentator.open(opensAtMs, speed);
  const endMs = (untilMs - opensAtMs) / speed;
  const goesOn = (): boolean =>
    wallMs <= endMs ||
    (wallMs <= endMs + AFTER_END.ms && (captions.at(-1)?.wallMs ?? 0) <= endMs && commentator.hasMore);
  for (; goesOn(); wallMs += TICK_MS) {
    const nowMs = Math.min(untilMs, opensAtMs + wallMs * speed);
    runTo(msToMicros(nowMs));
    commentator.speak(wallMs, nowMs, speed);
  }
  return captions.map((caption, i) => ({
    ...caption,
    untilMs: Math.min(caption.untilMs, captions[i + 1]?.atMs ?? Number.POSITIVE_INFINITY),
  }));
}
