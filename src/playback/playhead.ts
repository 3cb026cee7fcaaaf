import type { Micros } from '../simulation/kernel/types.ts';
import { asSentence } from '../simulation/scenarios/validation.ts';
import type { RunView } from './history.ts';
import type { Recording } from './recording.ts';
import { Shown, type ShownState } from './shown.ts';
import type { Frame, SessionState } from './types.ts';

/** Where the view is going, and what is done there. */
export type Journey = {
  readonly toMicros: Micros;
  /** Amid the events of one instant: after so many events in all. */
  readonly toEvent?: number | undefined;
  /** Ends the journey earlier, at an instant that was reached already. */
  readonly findEnd?: ((frontier: Frame) => Micros | undefined) | undefined;
  /** Then the run is executed up to here, while the view stays. */
  readonly frontierMicros?: Micros;
  readonly arrive?: () => void;
};

/** While it looks for a moment that is worth a look, so much of the run passes between two questions. */
const LOOKOUT_MICROS: Micros = 20_000;

/**
 * Where the view stands, and how it comes elsewhere in a run that may have to be executed or replayed up to there. On the way
 * it stands where the run has come.
 */
export class Playhead {
  micros: Micros = 0;
  /** After stepping by events it may stand amid the events of one instant: at this one. */
  event: number | undefined;
  /** Undefined while it stands, or plays. */
  journey: Journey | undefined;
  /** While playing, the part of a microsecond that is left over from the frame before. */
  carryMicros = 0;
  private readonly shown = new Shown();

  constructor(private readonly recording: Recording) {}

  /** The run at the view. */
  get moment(): RunView {
    const { history } = this.recording;
    return this.event === undefined ? history.at(this.micros) : history.atEvent(this.event);
  }

  /** Wall time that passed while the run went on. */
  ageBy(wallMs: number): void {
    this.shown.ageBy(wallMs);
  }

  /** `isLooked` as in `Shown.of`. */
  look(isLooked: boolean): ShownState {
    const { recording, micros, moment } = this;
    return this.shown.of({ recording, viewMicros: micros, here: moment }, isLooked);
  }

  toBeginning(): void {
    this.micros = 0;
    this.event = undefined;
    this.carryMicros = 0;
  }

  /** Travels for so much wall time, and answers what the end of the journey changes, if it is one. */
  proceed(withinMs: number): Partial<SessionState> {
    const isThere = this.travel(this.journey!, withinMs);
    const { toMicros, frontierMicros = 0 } = this.journey!;
    const isStopped =
      !isThere && this.isHalted(this.micros === toMicros ? Math.max(toMicros, frontierMicros) : toMicros);
    if (isThere || isStopped) this.journey = undefined;
    return isStopped ? this.halted() : {};
  }

  /** Brings the view to an instant, or as near as the wall time allows. */
  comeTo(micros: Micros, withinMs: number): boolean {
    const { history } = this.recording;
    const isExecuted = micros < history.frontierMicros || history.advanceTo(micros, withinMs);
    const here = isExecuted ? history.at(micros, withinMs) : history.frontier;
    const next = here.nextAtMicros();
    const isThere = isExecuted && (next === undefined || next > micros);
    if (isThere) {
      this.micros = micros;
      this.event = undefined;
    } else this.stand(here);
    return isThere;
  }

  /** Executes one event, and looks at the run right after it. */
  stepOne(): void {
    const { history } = this.recording;
    this.journey = undefined;
    this.carryMicros = 0;
    if (history.stepOne()) this.stand(history.frontier);
  }

  /** Whether the simulation stopped the run on the way to an instant. */
  isHalted(toMicros: Micros): boolean {
    const { halt, frontierMicros } = this.recording.history;
    return halt !== undefined && halt.atMicros <= toMicros && halt.atMicros - 1 <= frontierMicros;
  }

  halted(): Partial<SessionState> {
    const { because, question } = this.recording.history.halt!;
    // People who decide see what they are asked.
    const isAsked = question !== undefined && this.recording.current.scenario.code === undefined;
    return { playing: false, notice: isAsked ? undefined : asSentence(because) };
  }

  /** Travels for so much wall time; false where that was not enough. */
  private travel({ toMicros, toEvent, findEnd, frontierMicros = 0 }: Journey, withinMs: number): boolean {
    const { history, now } = this.recording;
    const startedMs = now();
    const leftMs = (): number => withinMs - (now() - startedMs);
    if (findEnd !== undefined) {
      const end = this.lookOut(toMicros, findEnd, leftMs);
      if (end === undefined) return false;
      this.journey = { toMicros: end };
      return this.comeTo(end, leftMs());
    }
    if (toEvent === undefined) {
      if (!this.comeTo(toMicros, leftMs())) return false;
    } else {
      if (toEvent > history.frontier.eventCount && !this.comeTo(toMicros, leftMs())) return false;
      this.stand(history.atEvent(toEvent, leftMs()));
      if (this.event !== toEvent) return false;
    }
    return history.frontierMicros >= frontierMicros || history.advanceTo(frontierMicros, leftMs());
  }

  /** Executes the run up to an instant that `findEnd` names, or to the last one; undefined while there is none yet. */
  private lookOut(
    lastMicros: Micros,
    findEnd: (frontier: Frame) => Micros | undefined,
    leftMs: () => number,
  ): Micros | undefined {
    const { history } = this.recording;
    for (;;) {
      const end = findEnd(this.look(true).frontier);
      if (end !== undefined || history.frontierMicros >= lastMicros) return end ?? lastMicros;
      const isThere = this.comeTo(Math.min(lastMicros, history.frontierMicros + LOOKOUT_MICROS), leftMs());
      if (!isThere || leftMs() <= 0) return undefined;
    }
  }

  /** Looks at a run that may stand amid the events of one instant. */
  private stand(here: RunView): void {
    this.micros = here.nowMicros;
    this.event = here.nowMicros === here.lastEventMicros ? here.eventCount : undefined;
  }
}
