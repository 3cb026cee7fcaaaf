import {
  createSimulation,
  EventLimitError,
  type Simulation,
  type SimulationOptions,
  type SimulationSnapshot,
} from '#engine/simulation/kernel/simulation.ts';
import type {
  Decider,
  Fold,
  Json,
  KernelWorld,
  Micros,
  Parameters,
  ScriptEntry,
  TraceEntry,
  WorldView,
} from '#engine/simulation/kernel/types.ts';
import { describeEventLimit, MAX_PLAYED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import type { UnansweredQuestionError } from '#engine/simulation/scenarios/recordedRule.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { EventLog } from './eventLog.ts';
import { estimateAddedBytes, estimateBytes } from './keyframeSize.ts';

/** A run at one point in time. Reads from a live simulation, so it is only valid until the history seeks elsewhere. */
export type RunView = Pick<
  Simulation,
  | 'snapshot'
  | 'view'
  | 'foldState'
  | 'eventCount'
  | 'entryCount'
  | 'nowMicros'
  | 'lastEventMicros'
  | 'nextAtMicros'
  | 'hash'
>;

export type HistoryOptions = {
  readonly world: KernelWorld;
  readonly parameters: Parameters;
  readonly seed: number;
  readonly script: readonly ScriptEntry[];
  /** The run's initial state, if the world supports one. */
  readonly start?: Json | undefined;
  /** Shared by all simulations of the history, so that replays get the same decisions. */
  readonly decider?: Decider | undefined;
  /** All active folds: checkers, metrics and logs. Every keyframe includes their states. */
  readonly folds: readonly Fold[];
  /** Describes a trace entry for the event log. Without it, the log stays empty. */
  readonly describeEntry?: World['describeEntry'];
  readonly tracedMessages?: World['tracedMessages'];
  readonly maxLoggedEntries?: World['maxLoggedEntries'];
  /** Wall clock in milliseconds. Affects keyframe spacing and time budgets, never the run's outcome. */
  readonly now: () => number;
  /** Memory limit for all keyframes, in bytes. Defaults to 20 MB. */
  readonly budgetBytes?: number;
  /** Initial number of events between keyframes. By default it adapts to the measured speed. */
  readonly keyframeEvents?: number;
  /** The run halts after this many events. Defaults to `MAX_PLAYED_EVENTS`. */
  readonly maxEvents?: number;
  /** Whether to compute the trace hash. Only tests need it. */
  readonly hash?: boolean;
};

/** Receives a replayed trace entry and the world's state at that entry. */
export type OnEntry = (entry: TraceEntry, view: WorldView) => void;

/** A position in the run: the number of executed events and the time of the last one. */
type EventPosition = { readonly eventCount: number; readonly lastEventMicros: Micros };

/** `bytes` is the size added over the previous keyframe. If undefined, it is assumed to equal the previous one's. */
type Keyframe = { readonly snapshot: SimulationSnapshot; bytes: number | undefined };

/**
 * When and why the simulation threw. The run ends just before that time. `question` is set if the run's rule was asked
 * something that no recorded decision answers.
 */
export type Halt = { readonly atMicros: Micros; readonly because: string; readonly question?: Json | undefined };

/** Target wall time for replaying from one keyframe to the next. */
const TARGET_REPLAY_MS = 4;
const DEFAULT_BUDGET_BYTES = 20_000_000;
const INITIAL_SPACING_EVENTS = 256;
const MIN_SPACING_EVENTS = 32;
const MAX_SPACING_EVENTS = 50_000;
const EVENTS_PER_CLOCK_READING = 8;
/** The first keyframes are always measured, later ones are sampled. */
const ALWAYS_MEASURED_KEYFRAMES = 2;
const MEASURE_EVERY_KEYFRAMES = 16;
/** How many keyframes are measured again after thinning. */
const REMEASURED_KEYFRAMES = 4;

/** Pseudo event number before the boot, whose entries precede the first event. */
export const BEFORE_BOOT = -1;

/**
 * A recorded run, backed by four simulations. The frontier executes new events. The reader shows any earlier time
 * (`at`) by rerunning from the nearest keyframe, and the sampler does the same beside it (`peek`). The replayer
 * regenerates trace entries (`replay`).
 *
 * Invariant: `at(t)` equals a fresh run to t in data, disks, in-flight messages, folds and hash. Keyframe positions
 * depend on the machine's speed, but the result of `at` does not.
 */
export class History {
  readonly folds: readonly Fold[];
  /** The furthest executed state. After single-stepping it may be between events with the same timestamp. */
  readonly frontier: Simulation;
  /** The wall clock for time budgets, in milliseconds. */
  readonly now: () => number;

  private readonly budgetBytes: number;
  private readonly isSpacingAdaptive: boolean;
  /** The event count at each truncation of the run, in order. Lets consumers invalidate their caches. */
  readonly truncations: number[] = [];
  /** The event log up to the frontier. */
  readonly eventLog: EventLog;

  private script: readonly ScriptEntry[];
  private keyframes: Keyframe[];
  private reader: Simulation | undefined;
  private readerIsValid = false;
  private sampler: Simulation | undefined;
  private samplerIsValid = false;
  private replayer: Simulation | undefined;
  private replayerIsValid = false;
  private listener: OnEntry | undefined;
  /** Process definitions, which all keyframes share. Filled when the first keyframe is measured. */
  private readonly definitions = new Set<object>();

  private currentHalt: Halt | undefined;
  private spacing: number;
  /** Doubles with every thinning, so that new keyframes are no denser than the remaining ones. */
  private minSpacing: number;
  /** Keyframes that wait to be measured, each with its predecessor, and the measurement in progress. */
  private measureQueue: (readonly [before: SimulationSnapshot, keyframe: Keyframe])[] = [];
  private measurement: { readonly keyframe: Keyframe; readonly counting: Iterator<void, number> } | undefined;
  private markMs = 0;
  private spentMs = 0;

  constructor(private readonly options: HistoryOptions) {
    this.folds = options.folds;
    this.now = options.now;
    this.budgetBytes = options.budgetBytes ?? DEFAULT_BUDGET_BYTES;
    this.isSpacingAdaptive = options.keyframeEvents === undefined;
    this.spacing = options.keyframeEvents ?? INITIAL_SPACING_EVENTS;
    this.minSpacing = options.keyframeEvents ?? MIN_SPACING_EVENTS;
    this.script = options.script;
    this.eventLog = new EventLog(options.tracedMessages, options.maxLoggedEntries);
    const { describeEntry, hash } = options;
    this.frontier = this.simulate({
      folds: this.folds,
      hash,
      onEntry: describeEntry && ((entry, view) => this.eventLog.add(entry, describeEntry(entry, view))),
    });
    this.keyframes = [{ snapshot: this.frontier.snapshot(), bytes: undefined }];
  }

  get frontierMicros(): Micros {
    return this.frontier.nowMicros;
  }

  /** Set once the frontier has reached an event that throws. */
  get halt(): Halt | undefined {
    return this.currentHalt;
  }

  get keyframeCount(): number {
    return this.keyframes.length;
  }

  /** Upper estimate of the memory that all keyframes use. */
  get bytes(): number {
    let sum = 0;
    let last = 0;
    for (const { bytes = last } of this.keyframes) {
      sum += bytes;
      last = bytes;
    }
    return sum;
  }

  /** Keyframe positions in order, each with its last entry id. Replay starts quickly from these. */
  keyframePositions(): readonly (EventPosition & Pick<SimulationSnapshot, 'lastId'>)[] {
    return this.keyframes.map((keyframe) => keyframe.snapshot);
  }

  /**
   * Executes all events due at or before `micros` and sets the clock there. Returns false if `withinMs` of wall time
   * runs out first (possibly between events with the same timestamp; none is skipped), or if the run halts.
   */
  advanceTo(micros: Micros, withinMs = Number.POSITIVE_INFINITY): boolean {
    this.markMs = this.now();
    const end = this.currentHalt === undefined ? micros : Math.min(micros, this.currentHalt.atMicros - 1);
    const isReached = this.runOrHalt(() =>
      runWithinBudget(this.frontier, end, withinMs, this.now, () => this.addKeyframeIfDue()),
    );
    this.spentMs += this.now() - this.markMs;
    return isReached && end === micros;
  }

  /** Executes one event at the frontier. Returns false if no events remain or the run halts. */
  stepOne(): boolean {
    if (this.currentHalt !== undefined && this.frontier.nextAtMicros() === this.currentHalt.atMicros) return false;
    this.markMs = this.now();
    const stepped = this.runOrHalt(() => this.frontier.step());
    if (stepped) this.addKeyframeIfDue();
    this.spentMs += this.now() - this.markMs;
    return stepped;
  }

  /**
   * The run at a given time, or the frontier if that time is not before it. If `withinMs` of wall time runs out,
   * returns the run at an earlier event, and the next call resumes from there.
   */
  at(micros: Micros, withinMs = Number.POSITIVE_INFINITY): RunView {
    if (micros >= this.frontier.nowMicros) return this.frontier;
    const reader = this.seekReader(micros, (position) => position.lastEventMicros <= micros);
    runWithinBudget(reader, micros, withinMs, this.now);
    return reader;
  }

  /** The run at a time before the frontier. Unlike `at`, it leaves the frame in view valid. */
  peek(micros: Micros): RunView {
    this.sampler ??= this.simulate({ folds: this.folds });
    const { sampler } = this;
    const keyframe = this.keyframes.findLast(({ snapshot }) => snapshot.lastEventMicros <= micros)!.snapshot;
    const isNear = sampler.nowMicros <= micros && sampler.eventCount >= keyframe.eventCount;
    if (!this.samplerIsValid || !isNear)
      sampler.restore({ ...withClockAt(keyframe, keyframe.lastEventMicros), digest: undefined }, this.script);
    this.samplerIsValid = true;
    sampler.runUntil(micros);
    return sampler;
  }

  /**
   * A separate run that shares this one's past up to `micros`, and then follows only `script`. A fold that this run
   * lacks starts afresh. It throws after `maxEvents` further events.
   */
  fork(
    micros: Micros,
    { folds, script, maxEvents, seed }: Required<Pick<HistoryOptions, 'seed' | 'folds' | 'script' | 'maxEvents'>>,
  ): Simulation {
    const past = this.peek(micros);
    const states = folds.map(({ id, start }) => past.foldState(id) ?? start);
    const fork = this.simulate({ folds, seed, maxEvents: past.eventCount + maxEvents });
    fork.restore({ ...this.sampler!.snapshot(), scriptIndex: 0, folds: states }, script);
    return fork;
  }

  /** A copy of the run at a snapshot, which stays valid wherever the history seeks. */
  copyAt(snapshot: SimulationSnapshot): RunView {
    const copy = this.simulate({ folds: this.folds, hash: this.options.hash });
    copy.restore(snapshot, this.script);
    return copy;
  }

  /** The run right after its nth event, at that event's time. `withinMs` works as in `at`. */
  atEvent(count: number, withinMs = Number.POSITIVE_INFINITY): RunView {
    const { frontier } = this;
    if (count >= frontier.eventCount && frontier.nowMicros === frontier.lastEventMicros) return frontier;
    const reader = this.seekReader(undefined, (position) => position.eventCount <= count);
    const isExpired = createDeadline(withinMs, this.now);
    while (reader.eventCount < count && !isExpired() && reader.step());
    return reader;
  }

  /**
   * Switches to a script that matches the old one before `atMicros`, and discards everything executed at or after that
   * time. The frontier rewinds to the nearest earlier state. That may be the reader's, so that acting in the past needs
   * no replay.
   */
  branch(atMicros: Micros, script: readonly ScriptEntry[]): void {
    const { frontier, reader } = this;
    this.script = script;
    if (this.currentHalt !== undefined && this.currentHalt.atMicros >= atMicros) this.currentHalt = undefined;
    while (this.keyframes.length > 1 && this.lastKeyframe.snapshot.lastEventMicros >= atMicros) this.keyframes.pop();
    let nearest = this.lastKeyframe.snapshot;
    if (frontier.eventCount === 0 || frontier.lastEventMicros < atMicros) nearest = frontier.snapshot();
    else {
      if (this.readerIsValid && reader!.lastEventMicros < atMicros && reader!.eventCount > nearest.eventCount) {
        nearest = reader!.snapshot();
        this.addKeyframe(nearest);
      }
      this.spentMs = 0;
    }
    this.truncations.push(nearest.eventCount);
    this.eventLog.truncateAfter(nearest.lastId);
    const before = Math.max(nearest.lastEventMicros, atMicros - 1);
    frontier.restore(withClockAt(nearest, Math.min(nearest.nowMicros, before)), script);
    this.readerIsValid = false;
    this.samplerIsValid = false;
    this.replayerIsValid = false;
  }

  /** Moves the replayer to an event, or as close as the time budget allows. `replay` resumes from there. */
  seekReplayer(event: number, withinMs: number): boolean {
    const replayer = this.replayFrom(Math.max(0, event));
    const isExpired = createDeadline(withinMs, this.now);
    while (replayer.eventCount < event && !isExpired() && replayer.step());
    return replayer.eventCount >= event;
  }

  /** The world right after an event. The view is the replayer's, so it moves on with `replay`. */
  replayerViewAt(event: number): WorldView {
    this.seekReplayer(event, Number.POSITIVE_INFINITY);
    return this.replayer!.view;
  }

  /**
   * Replays the entries after `afterEvent` (−1 includes the boot) up to `untilEvent`, with their original ids. Returns
   * the number of the last replayed event. Folds do not run.
   */
  replay(afterEvent: number, untilEvent: number, onEntry: OnEntry): number {
    const last = Math.min(untilEvent, this.frontier.eventCount);
    if (afterEvent < 0) {
      this.replayer = this.simulateReplay(onEntry);
      this.replayerIsValid = true;
    }
    const replayer = this.replayFrom(Math.max(0, afterEvent));
    while (replayer.eventCount < afterEvent && replayer.step());
    this.listener = onEntry;
    while (replayer.eventCount < last && replayer.step());
    this.listener = undefined;
    return replayer.eventCount;
  }

  /** If an event throws, rewinds the frontier to just before that event's time and records the halt. */
  private runOrHalt(execute: () => boolean): boolean {
    try {
      return execute();
    } catch (error) {
      const atMicros = this.frontier.lastEventMicros;
      this.readerIsValid = false;
      this.branch(atMicros, this.script);
      if (atMicros > 0) runWithinBudget(this.frontier, atMicros - 1, Number.POSITIVE_INFINITY, this.now);
      const { message = String(error), question } = error as Partial<UnansweredQuestionError>;
      this.currentHalt = {
        atMicros,
        because: error instanceof EventLimitError ? describeEventLimit(error) : message,
        question,
      };
      return false;
    }
  }

  // ————— keyframes —————

  private get lastKeyframe(): Keyframe {
    return this.keyframes.at(-1)!;
  }

  private addKeyframeIfDue(): void {
    this.continueMeasuring();
    const events = this.frontier.eventCount - this.lastKeyframe.snapshot.eventCount;
    if (events < this.spacing) return;
    const nowMs = this.now();
    this.spentMs += nowMs - this.markMs;
    if (this.isSpacingAdaptive && this.spentMs > 0) {
      // Average with the old spacing, so that one garbage collection pause doesn't dominate.
      const measured = (TARGET_REPLAY_MS * events) / this.spentMs;
      const spacing = Math.round((this.spacing + measured) / 2);
      this.spacing = Math.min(MAX_SPACING_EVENTS, Math.max(this.minSpacing, spacing));
    }
    this.spentMs = 0;
    this.addKeyframe(this.frontier.snapshot());
    this.markMs = this.now();
  }

  private addKeyframe(snapshot: SimulationSnapshot): void {
    const before = this.lastKeyframe;
    const count = this.keyframes.length;
    if (count === 1) this.measureFirstKeyframe();
    const keyframe: Keyframe = { snapshot, bytes: undefined };
    this.keyframes.push(keyframe);
    if (count <= ALWAYS_MEASURED_KEYFRAMES || count % MEASURE_EVERY_KEYFRAMES === 0)
      this.measureQueue.push([before.snapshot, keyframe]);
    this.enforceBudget();
  }

  private measureFirstKeyframe(): void {
    const [first] = this.keyframes;
    for (const { process } of first!.snapshot.slots) this.definitions.add(process);
    first!.bytes = estimateBytes(first!.snapshot, new Set(this.definitions));
  }

  private enforceBudget(): void {
    while (this.bytes > this.budgetBytes && this.keyframes.length > 2) this.thinOut();
  }

  /**
   * Measures keyframe sizes incrementally, a little per event. The time spent is excluded from the replay time
   * estimate.
   */
  private continueMeasuring(): void {
    if (this.measurement === undefined && this.measureQueue.length === 0) return;
    const startedMs = this.now();
    if (this.measurement === undefined) {
      const [before, keyframe] = this.measureQueue.shift()!;
      this.measurement = {
        keyframe,
        counting: estimateAddedBytes(before, keyframe.snapshot, new Set(this.definitions)),
      };
    }
    const { done, value } = this.measurement.counting.next();
    if (done) {
      this.measurement.keyframe.bytes = value;
      this.measurement = undefined;
      this.enforceBudget();
    }
    this.markMs += this.now() - startedMs;
  }

  /**
   * Drops every second keyframe, evenly over the whole run. The remaining ones now add more bytes each, but keep their
   * old estimates until some are measured again.
   */
  private thinOut(): void {
    this.keyframes = this.keyframes.filter((_, index) => index % 2 === 0);
    this.spacing *= 2;
    this.minSpacing = this.spacing;
    this.measurement = undefined;
    const stride = Math.max(1, Math.floor(this.keyframes.length / REMEASURED_KEYFRAMES));
    this.measureQueue = this.keyframes
      .slice(1)
      .flatMap((keyframe, index) =>
        index % stride === 0 ? [[this.keyframes[index]!.snapshot, keyframe] as const] : [],
      );
  }

  // ————— reader and replayer —————

  private simulate(
    overrides: Partial<Pick<SimulationOptions, 'folds' | 'hash' | 'onEntry' | 'maxEvents' | 'seed'>>,
  ): Simulation {
    const { world, parameters, seed, start, decider, maxEvents = MAX_PLAYED_EVENTS } = this.options;
    return createSimulation({ world, parameters, seed, start, decider, maxEvents, script: this.script, ...overrides });
  }

  /** Creates the replayer. Boot entries go to `onBootEntry`, later ones to the current `listener`. */
  private simulateReplay(onBootEntry: OnEntry | undefined): Simulation {
    this.listener = onBootEntry;
    const replayer = this.simulate({ onEntry: (entry, view) => this.listener?.(entry, view) });
    this.listener = undefined;
    return replayer;
  }

  /**
   * Moves the reader to the latest position that `isBefore` accepts: its current one, the frontier or a keyframe. Its
   * clock ends up at that position's last event, or between that event and `micros`.
   */
  private seekReader(micros: Micros | undefined, isBefore: (position: EventPosition) => boolean): Simulation {
    const keyframe = this.keyframes.findLast(({ snapshot }) => isBefore(snapshot))?.snapshot;
    this.reader ??= this.simulate({ folds: this.folds, hash: this.options.hash });
    const { reader, frontier } = this;
    if (isBefore(frontier)) this.restoreReader(withClockAt(frontier.snapshot(), micros ?? frontier.lastEventMicros));
    else if (this.readerIsValid && isBefore(reader) && reader.eventCount >= (keyframe?.eventCount ?? 0)) {
      const targetMicros = micros ?? reader.lastEventMicros;
      if (reader.nowMicros > targetMicros) this.restoreReader(withClockAt(reader.snapshot(), targetMicros));
    } else this.restoreReader(keyframe ?? this.keyframes[0]!.snapshot);
    return reader;
  }

  private restoreReader(snapshot: SimulationSnapshot): void {
    this.reader!.restore(snapshot, this.script);
    this.readerIsValid = true;
  }

  /** Returns the replayer at or before an event: where it already is, or at a keyframe if that is closer. */
  private replayFrom(event: number): Simulation {
    this.replayer ??= this.simulateReplay(undefined);
    const { replayer } = this;
    const keyframe = this.keyframes.findLast(({ snapshot }) => snapshot.eventCount <= event)!.snapshot;
    const isNear = replayer.eventCount <= event && replayer.eventCount >= keyframe.eventCount;
    if (!this.replayerIsValid || !isNear) replayer.restore({ ...keyframe, digest: undefined, folds: [] }, this.script);
    this.replayerIsValid = true;
    return replayer;
  }
}

/** The same snapshot with its clock at another time between two events. */
function withClockAt(snapshot: SimulationSnapshot, micros: Micros): SimulationSnapshot {
  return { ...snapshot, nowMicros: micros };
}

/** Returns a function that reports whether the time budget has run out. It reads the clock only every few calls. */
function createDeadline(withinMs: number, now: () => number): () => boolean {
  if (withinMs === Number.POSITIVE_INFINITY) return () => false;
  const startedMs = now();
  let calls = 0;
  return () => ++calls % EVENTS_PER_CLOCK_READING === 0 && now() - startedMs >= withinMs;
}

/** Executes all events due at or before `micros` and sets the clock there. Returns false if the time budget ran out. */
function runWithinBudget(
  run: Simulation,
  micros: Micros,
  withinMs: number,
  now: () => number,
  afterEvent?: () => void,
): boolean {
  const isReached = stepUntil(run, micros, createDeadline(withinMs, now), afterEvent);
  if (isReached) run.runUntil(micros);
  return isReached;
}

function stepUntil(run: Simulation, micros: Micros, isExpired: () => boolean, afterEvent?: () => void): boolean {
  while (run.stepUntil(micros)) {
    afterEvent?.();
    if (isExpired()) return (run.nextAtMicros() ?? Number.POSITIVE_INFINITY) > micros;
  }
  return true;
}
