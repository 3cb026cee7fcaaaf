import { clamp } from '#common/utils/math.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { asSentence } from '#engine/simulation/scenarios/validation.ts';
import { createFrame, type DerivedState, DerivedStateCache } from './derivedState.ts';
import type { History, RunView } from './history.ts';
import type { Recording } from './recording.ts';
import type { Frame, SessionState } from './types.ts';

/** The target of a seek, and a callback for when it is reached. */
export type SeekTarget = {
  readonly toMicros: Micros;
  /** The event count, to distinguish events with the same timestamp. */
  readonly toEvent?: number | undefined;
  /** May end the seek early by returning a time that was already executed. */
  readonly findEnd?: ((frontier: Frame) => Micros | undefined) | undefined;
  /** After the view has arrived, the run is executed further, up to this time. */
  readonly frontierMicros?: Micros;
  /** The seek stays pending at its target, so that both sides of a comparison arrive together. */
  readonly waitsForLeader?: boolean;
  /** Called once the seek has finished. */
  readonly arrive?: () => void;
};

/** A moment of the run, and how far the run had been executed by then. */
type Moment = {
  readonly history: History;
  readonly viewMicros: Micros;
  readonly event: number | undefined;
  readonly run: RunView;
  readonly frontier: RunView;
};

/** Simulated time between two calls of `findEnd`. */
const SCAN_STEP_MICROS: Micros = 20_000;

/**
 * The viewed position in the run. Seeking may require executing or replaying events; until it finishes, the playhead is
 * at the furthest position reached, but the moment that it left stays in view.
 */
export class Playhead {
  micros: Micros = 0;
  /** The event count, when the playhead is exactly at an event. Distinguishes events with the same timestamp. */
  event: number | undefined;
  /** The seek in progress. Undefined while paused or playing. */
  pendingSeek: SeekTarget | undefined;
  /** Fraction of a microsecond carried over from the previous frame while playing. */
  carryMicros = 0;
  /** How much of the pending seek is done, in whole percent. It is 100 only when no work is left. */
  seekPercent = 100;
  /** A copy of the moment that the pending seek left. */
  private origin: Moment | undefined;
  /** Where the pending seek's progress counts from. A rewind replays from a keyframe, not from its origin. */
  private seekStartMicros: Micros = 0;
  private readonly derivedState = new DerivedStateCache();

  constructor(private readonly recording: Recording) {}

  /** The run at the playhead. */
  get runView(): RunView {
    const { history } = this.recording;
    return this.event === undefined ? history.at(this.micros) : history.atEvent(this.event);
  }

  /** Where the playhead is, or will be after the pending seek. */
  get targetMicros(): Micros {
    return this.pendingSeek?.toMicros ?? this.micros;
  }

  /** The moment that the page shows. */
  get shown(): Moment {
    return this.origin ?? this.reached;
  }

  get shownEvent(): number | undefined {
    return (this.origin ?? this).event;
  }

  private get reached(): Moment {
    const { history } = this.recording;
    return { history, viewMicros: this.micros, event: this.event, run: this.runView, frontier: history.frontier };
  }

  /** Adds elapsed wall time to the refresh timers of the derived state. */
  addElapsed(wallMs: number): void {
    this.derivedState.addElapsed(wallMs);
  }

  /** See `DerivedStateCache.compute` for `forceRefresh`. */
  deriveState(forceRefresh: boolean): DerivedState {
    return this.derivedState.compute({ recording: this.recording, ...this.shown }, forceRefresh);
  }

  rewind(): void {
    this.micros = 0;
    this.event = undefined;
    this.carryMicros = 0;
  }

  /** Continues the seek within a time budget. Returns a state patch, which is empty unless the run halted. */
  continueSeek(withinMs: number): Partial<SessionState> {
    const copyOrigin = this.hasValidOrigin() ? undefined : this.captureOrigin();
    const isReached = this.runSeek(this.pendingSeek!, withinMs);
    const { toMicros, frontierMicros = 0, waitsForLeader } = this.pendingSeek!;
    const isStopped =
      !isReached && this.isHalted(this.micros === toMicros ? Math.max(toMicros, frontierMicros) : toMicros);
    const isDone = isReached || isStopped;
    if (isDone && !waitsForLeader) {
      this.endSeek();
      return isStopped ? this.getHaltPatch() : {};
    }
    if (copyOrigin) this.origin = copyOrigin();
    if (copyOrigin || this.micros < this.seekStartMicros) this.seekStartMicros = this.micros;
    this.seekPercent = isDone ? 100 : this.estimateSeekPercent(this.pendingSeek!);
    return {};
  }

  /** Ends the pending seek at the position reached. */
  endSeek(): void {
    this.pendingSeek = undefined;
    this.origin = undefined;
    this.seekPercent = 100;
  }

  /** Moves to a time, or as close as the time budget allows. Returns whether it was reached. */
  moveTo(micros: Micros, withinMs: number): boolean {
    const { history } = this.recording;
    const isExecuted = micros < history.frontierMicros || history.advanceTo(micros, withinMs);
    const run = isExecuted ? history.at(micros, withinMs) : history.frontier;
    const next = run.nextAtMicros();
    const isReached = isExecuted && (next === undefined || next > micros);
    if (isReached) {
      this.micros = micros;
      this.event = undefined;
    } else this.setPosition(run);
    return isReached;
  }

  /** Whether the run has halted at or before `toMicros`. */
  isHalted(toMicros: Micros): boolean {
    const { halt, frontierMicros } = this.recording.history;
    return halt !== undefined && halt.atMicros <= toMicros && halt.atMicros - 1 <= frontierMicros;
  }

  getHaltPatch(): Partial<SessionState> {
    const { because, question } = this.recording.history.halt!;
    // When people decide instead of code, the UI shows them the question, so no notice is needed.
    const isManualDecision = question !== undefined && this.recording.current.scenario.code === undefined;
    return { playing: false, notice: isManualDecision ? undefined : asSentence(because) };
  }

  /** An edit during the seek may have discarded the origin. */
  private hasValidOrigin(): boolean {
    const { history } = this.recording;
    return this.origin?.history === history && this.origin.frontier.nowMicros <= history.frontierMicros;
  }

  /** Takes snapshots of the current moment. Most seeks arrive in one slice, so the copy is made only on demand. */
  private captureOrigin(): () => Moment {
    const { history } = this.recording;
    const { frontier } = history;
    // After an edit, only the part of the run before it is left.
    if (this.micros > frontier.nowMicros || (this.event ?? 0) > frontier.eventCount) this.setPosition(frontier);
    const moment = this.reached;
    const frontierSnapshot = frontier.snapshot();
    const runSnapshot = moment.run === frontier ? undefined : moment.run.snapshot();
    return () => {
      const frontierCopy = history.copyAt(frontierSnapshot);
      return { ...moment, frontier: frontierCopy, run: runSnapshot ? history.copyAt(runSnapshot) : frontierCopy };
    };
  }

  private estimateSeekPercent({ toMicros, frontierMicros = 0 }: SeekTarget): number {
    const reachedMicros = frontierMicros > toMicros ? this.recording.history.frontierMicros : this.micros;
    const distance = Math.max(1, Math.max(toMicros, frontierMicros) - this.seekStartMicros);
    return clamp(Math.floor((100 * (reachedMicros - this.seekStartMicros)) / distance), 0, 99);
  }

  /** Returns false if the time budget ran out before the seek finished. */
  private runSeek({ toMicros, toEvent, findEnd, frontierMicros = 0 }: SeekTarget, withinMs: number): boolean {
    const { history, now } = this.recording;
    const startedMs = now();
    const remainingMs = (): number => withinMs - (now() - startedMs);
    if (findEnd !== undefined) {
      const end = this.scanForEnd(toMicros, findEnd, remainingMs);
      if (end === undefined) return false;
      this.pendingSeek = { ...this.pendingSeek, toMicros: end, findEnd: undefined };
      return this.moveTo(end, remainingMs());
    }
    if (toEvent === undefined) {
      if (!this.moveTo(toMicros, remainingMs())) return false;
    } else {
      if (toEvent > history.frontier.eventCount && !this.moveTo(toMicros, remainingMs())) return false;
      this.setPosition(history.atEvent(toEvent, remainingMs()));
      if (this.event !== toEvent) return false;
    }
    return history.frontierMicros >= frontierMicros || history.advanceTo(frontierMicros, remainingMs());
  }

  /** Executes the run until `findEnd` returns a time, or up to `lastMicros`. Returns undefined if it got to neither. */
  private scanForEnd(
    lastMicros: Micros,
    findEnd: (frontier: Frame) => Micros | undefined,
    remainingMs: () => number,
  ): Micros | undefined {
    const { history } = this.recording;
    for (;;) {
      const end = findEnd(createFrame(this.recording, history.frontier));
      if (end !== undefined || history.frontierMicros >= lastMicros) return end ?? lastMicros;
      const isReached = this.moveTo(Math.min(lastMicros, history.frontierMicros + SCAN_STEP_MICROS), remainingMs());
      if (!isReached || remainingMs() <= 0) return undefined;
    }
  }

  /** Moves to the position of a run, which may be between events with the same timestamp. */
  private setPosition(run: RunView): void {
    this.micros = run.nowMicros;
    this.event = run.nowMicros === run.lastEventMicros ? run.eventCount : undefined;
  }
}
