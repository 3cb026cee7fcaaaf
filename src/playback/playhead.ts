import type { Micros } from '../simulation/kernel/types.ts';
import { asSentence } from '../simulation/scenarios/validation.ts';
import type { RunView } from './history.ts';
import type { Recording } from './recording.ts';
import { Shown, type ShownState } from './shown.ts';
import type { Frame, SessionState } from './types.ts';

/** The target of a seek, and a callback for when it is reached. */
export type Journey = {
  readonly toMicros: Micros;
  /** The event count, to distinguish events with the same timestamp. */
  readonly toEvent?: number | undefined;
  /** May end the seek early by returning a time that was already executed. */
  readonly findEnd?: ((frontier: Frame) => Micros | undefined) | undefined;
  /** After the view has arrived, the run is executed further, up to this time. */
  readonly frontierMicros?: Micros;
  readonly arrive?: () => void;
};

/** Simulated time between two calls of `findEnd`. */
const SCAN_STEP_MICROS: Micros = 20_000;

/**
 * The viewed position in the run. Seeking may require executing or replaying events; until it finishes, the playhead is
 * at the furthest position reached.
 */
export class Playhead {
  micros: Micros = 0;
  /** The event count, when the playhead is exactly at an event. Distinguishes events with the same timestamp. */
  event: number | undefined;
  /** The seek in progress. Undefined while paused or playing. */
  journey: Journey | undefined;
  /** Fraction of a microsecond carried over from the previous frame while playing. */
  carryMicros = 0;
  private readonly shown = new Shown();

  constructor(private readonly recording: Recording) {}

  /** The run at the playhead. */
  get moment(): RunView {
    const { history } = this.recording;
    return this.event === undefined ? history.at(this.micros) : history.atEvent(this.event);
  }

  /** Adds elapsed wall time to the refresh timers of the derived state. */
  ageBy(wallMs: number): void {
    this.shown.ageBy(wallMs);
  }

  /** See `DerivedStateCache.compute` for `forceRefresh`. */
  look(forceRefresh: boolean): ShownState {
    const { recording, micros, moment } = this;
    return this.shown.of({ recording, viewMicros: micros, run: moment }, forceRefresh);
  }

  toBeginning(): void {
    this.micros = 0;
    this.event = undefined;
    this.carryMicros = 0;
  }

  /** Continues the seek within a time budget. Returns a state patch, which is empty unless the run halted. */
  proceed(withinMs: number): Partial<SessionState> {
    const isReached = this.travel(this.journey!, withinMs);
    const { toMicros, frontierMicros = 0 } = this.journey!;
    const isStopped =
      !isReached && this.isHalted(this.micros === toMicros ? Math.max(toMicros, frontierMicros) : toMicros);
    if (isReached || isStopped) this.journey = undefined;
    return isStopped ? this.halted() : {};
  }

  /** Moves to a time, or as close as the time budget allows. Returns whether it was reached. */
  comeTo(micros: Micros, withinMs: number): boolean {
    const { history } = this.recording;
    const isExecuted = micros < history.frontierMicros || history.advanceTo(micros, withinMs);
    const run = isExecuted ? history.at(micros, withinMs) : history.frontier;
    const next = run.nextAtMicros();
    const isReached = isExecuted && (next === undefined || next > micros);
    if (isReached) {
      this.micros = micros;
      this.event = undefined;
    } else this.stand(run);
    return isReached;
  }

  /** Executes one event and moves to just after it. */
  stepOne(): void {
    const { history } = this.recording;
    this.journey = undefined;
    this.carryMicros = 0;
    if (history.stepOne()) this.stand(history.frontier);
  }

  /** Whether the run has halted at or before `toMicros`. */
  isHalted(toMicros: Micros): boolean {
    const { halt, frontierMicros } = this.recording.history;
    return halt !== undefined && halt.atMicros <= toMicros && halt.atMicros - 1 <= frontierMicros;
  }

  halted(): Partial<SessionState> {
    const { because, question } = this.recording.history.halt!;
    // When people decide instead of code, the UI shows them the question, so no notice is needed.
    const isManualDecision = question !== undefined && this.recording.current.scenario.code === undefined;
    return { playing: false, notice: isManualDecision ? undefined : asSentence(because) };
  }

  /** Returns false if the time budget ran out before the seek finished. */
  private travel({ toMicros, toEvent, findEnd, frontierMicros = 0 }: Journey, withinMs: number): boolean {
    const { history, now } = this.recording;
    const startedMs = now();
    const remainingMs = (): number => withinMs - (now() - startedMs);
    if (findEnd !== undefined) {
      const end = this.lookOut(toMicros, findEnd, remainingMs);
      if (end === undefined) return false;
      this.journey = { toMicros: end };
      return this.comeTo(end, remainingMs());
    }
    if (toEvent === undefined) {
      if (!this.comeTo(toMicros, remainingMs())) return false;
    } else {
      if (toEvent > history.frontier.eventCount && !this.comeTo(toMicros, remainingMs())) return false;
      this.stand(history.atEvent(toEvent, remainingMs()));
      if (this.event !== toEvent) return false;
    }
    return history.frontierMicros >= frontierMicros || history.advanceTo(frontierMicros, remainingMs());
  }

  /** Executes the run until `findEnd` returns a time, or up to `lastMicros`. Returns undefined if it got to neither. */
  private lookOut(
    lastMicros: Micros,
    findEnd: (frontier: Frame) => Micros | undefined,
    remainingMs: () => number,
  ): Micros | undefined {
    const { history } = this.recording;
    for (;;) {
      const end = findEnd(this.look(true).frontier);
      if (end !== undefined || history.frontierMicros >= lastMicros) return end ?? lastMicros;
      const isReached = this.comeTo(Math.min(lastMicros, history.frontierMicros + SCAN_STEP_MICROS), remainingMs());
      if (!isReached || remainingMs() <= 0) return undefined;
    }
  }

  /** Moves to the position of a run, which may be between events with the same timestamp. */
  private stand(run: RunView): void {
    this.micros = run.nowMicros;
    this.event = run.nowMicros === run.lastEventMicros ? run.eventCount : undefined;
  }
}
