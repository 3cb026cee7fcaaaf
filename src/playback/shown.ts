import type { Micros } from '../simulation/kernel/types.ts';
import { isSameScenario } from '../simulation/scenarios/scenario.ts';
import type { ScenarioEntry } from '../simulation/scenarios/types.ts';
import { isGivenBy, type MissedCommand, missedCommandsOf } from './folds.ts';
import { MomentFrame } from './frame.ts';
import type { RunView } from './history.ts';
import type { Recording } from './recording.ts';
import { momentOf, type OwnedScenario } from './scripts.ts';
import { stopsThatHold } from './stops.ts';
import type { Frame, Mark, OffMark, SessionState } from './types.ts';

/** Where a session stands: all that what it shows is computed from. */
type Situation = {
  readonly recording: Recording;
  readonly viewMicros: Micros;
  /** The run at the view. */
  readonly here: RunView;
};

/** The part of the session's state that follows from its situation. */
export type ShownState = Pick<
  SessionState,
  | 'world'
  | 'side'
  | 'opened'
  | 'scenario'
  | 'marks'
  | 'offMarks'
  | 'stops'
  | 'viewMicros'
  | 'frontierMicros'
  | 'untilMicros'
  | 'frame'
  | 'frontier'
  | 'series'
  | 'edited'
>;

/** While playing, lines are drawn anew at most this often, and ageing figures at least that often (wall time). */
const SERIES_EVERY_MS = 100;
const FIGURES_EVERY_MS = 250;

/** Computes what a session shows, and keeps the identity of whatever has not changed. */
export class Shown {
  private last: { readonly state: ShownState; readonly current: OwnedScenario } | undefined;
  private frame: MomentFrame | undefined;
  private frontier: MomentFrame | undefined;
  private seriesOf: MomentFrame | undefined;
  private missed: readonly MissedCommand[] | undefined;
  private figuresAgeMs = 0;
  private seriesAgeMs = 0;

  /** Wall time that passed while playing. */
  ageBy(wallMs: number): void {
    this.figuresAgeMs += wallMs;
    this.seriesAgeMs += wallMs;
  }

  /** `isLooked`: someone looks at another instant, so that everything that depends on the time is computed anew. */
  of(situation: Situation, isLooked: boolean): ShownState {
    const { recording, viewMicros } = situation;
    const { world, opened, preset, current, side, history, untilMicros } = recording;
    const before = this.last?.current === current ? this.last.state : undefined;
    if (before === undefined) {
      this.frame = undefined;
      this.frontier = undefined;
      this.seriesOf = undefined;
      this.missed = undefined;
    }
    const frontier = this.takeFrames(situation, isLooked);
    const state: ShownState = {
      world,
      side,
      opened,
      scenario: current.scenario,
      marks: this.marks(current, frontier, before),
      offMarks: before?.offMarks ?? offMarksOf(current),
      stops: before?.stops ?? stopsThatHold(current.scenario, preset),
      viewMicros,
      frontierMicros: history.frontierMicros,
      untilMicros,
      frame: this.frame!,
      frontier,
      series: this.series(frontier, before, isLooked),
      edited: before?.edited ?? !isSameScenario(opened, current.scenario),
    };
    this.last = { state, current };
    return state;
  }

  private takeFrames(situation: Situation, isLooked: boolean): MomentFrame {
    const { here, recording } = situation;
    const isAged = isLooked || this.figuresAgeMs >= FIGURES_EVERY_MS;
    if (isAged) this.figuresAgeMs = 0;
    const renewed = (frame: MomentFrame | undefined, moment: RunView): MomentFrame => {
      const isSame = frame !== undefined && frame.moment === moment && frame.eventCount === moment.eventCount;
      return isSame && !(isAged && frame.atMicros !== moment.nowMicros) ? frame : frameOf(recording, moment);
    };
    const frontier = renewed(this.frontier, recording.history.frontier);
    this.frame = here === recording.history.frontier ? frontier : renewed(this.frame, here);
    this.frontier = frontier;
    return frontier;
  }

  private series(frontier: MomentFrame, before: ShownState | undefined, isLooked: boolean): SessionState['series'] {
    if (before !== undefined && !isLooked && this.seriesAgeMs < SERIES_EVERY_MS) return before.series;
    this.seriesAgeMs = 0;
    if (before !== undefined && this.seriesOf === frontier) return before.series;
    this.seriesOf = frontier;
    return frontier.series();
  }

  private marks(current: OwnedScenario, frontier: Frame, before: ShownState | undefined): readonly Mark[] {
    const missed = missedCommandsOf(frontier);
    if (before !== undefined && missed === this.missed) return before.marks;
    this.missed = missed;
    return marksOf(current, missed);
  }
}

function frameOf({ world, history }: Recording, moment: RunView): MomentFrame {
  return new MomentFrame(
    moment,
    world,
    history.folds.map(({ id }) => id),
  );
}

function marksOf({ scenario, own }: OwnedScenario, missed: readonly MissedCommand[]): readonly Mark[] {
  return scenario.script.map((entry, index) => ({
    ...doneBy(entry),
    index,
    own: own[index] === true,
    missed: missed.some((one) => isGivenBy(entry, one)),
  }));
}

const offMarksOf = ({ off }: OwnedScenario): readonly OffMark[] =>
  off.map(({ place, entry, own }) => ({ ...doneBy(entry), place, own }));

function doneBy(entry: ScenarioEntry): Pick<Mark, 'atMicros' | 'command'> {
  const { atMs: _, ...command } = entry;
  return { atMicros: momentOf(entry), command };
}
