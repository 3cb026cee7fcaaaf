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

/** The inputs of the derived state. */
type Inputs = {
  readonly recording: Recording;
  readonly viewMicros: Micros;
  /** The run at the playhead. */
  readonly run: RunView;
};

/** The part of the session state that is derived from the recording and the playhead. */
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

/**
 * While playing, chart series refresh at most this often and time-dependent metrics at least this often (wall time).
 */
const SERIES_INTERVAL_MS = 100;
const METRICS_INTERVAL_MS = 250;

/** Computes a session's derived state, preserving the identity of unchanged values. */
export class Shown {
  private last: { readonly state: ShownState; readonly current: OwnedScenario } | undefined;
  private frame: MomentFrame | undefined;
  private frontier: MomentFrame | undefined;
  private seriesOf: MomentFrame | undefined;
  private missed: readonly MissedCommand[] | undefined;
  private figuresAgeMs = 0;
  private seriesAgeMs = 0;

  /** Adds wall time that elapsed while playing to the refresh timers. */
  ageBy(wallMs: number): void {
    this.figuresAgeMs += wallMs;
    this.seriesAgeMs += wallMs;
  }

  /** `forceRefresh` bypasses the throttling of time-dependent values, for example after a seek. */
  of(inputs: Inputs, forceRefresh: boolean): ShownState {
    const { recording, viewMicros } = inputs;
    const { world, opened, preset, current, side, history, untilMicros } = recording;
    const before = this.last?.current === current ? this.last.state : undefined;
    if (before === undefined) {
      this.frame = undefined;
      this.frontier = undefined;
      this.seriesOf = undefined;
      this.missed = undefined;
    }
    const frontier = this.takeFrames(inputs, forceRefresh);
    const state: ShownState = {
      world,
      side,
      opened,
      scenario: current.scenario,
      marks: this.marks(current, frontier, before),
      offMarks: before?.offMarks ?? createDisabledMarks(current),
      stops: before?.stops ?? stopsThatHold(current.scenario, preset),
      viewMicros,
      frontierMicros: history.frontierMicros,
      untilMicros,
      frame: this.frame!,
      frontier,
      series: this.series(frontier, before, forceRefresh),
      edited: before?.edited ?? !isSameScenario(opened, current.scenario),
    };
    this.last = { state, current };
    return state;
  }

  private takeFrames(inputs: Inputs, forceRefresh: boolean): MomentFrame {
    const { run, recording } = inputs;
    const isStale = forceRefresh || this.figuresAgeMs >= METRICS_INTERVAL_MS;
    if (isStale) this.figuresAgeMs = 0;
    const refresh = (frame: MomentFrame | undefined, moment: RunView): MomentFrame => {
      const isSame = frame !== undefined && frame.moment === moment && frame.eventCount === moment.eventCount;
      return isSame && !(isStale && frame.atMicros !== moment.nowMicros) ? frame : createFrame(recording, moment);
    };
    const frontier = refresh(this.frontier, recording.history.frontier);
    this.frame = run === recording.history.frontier ? frontier : refresh(this.frame, run);
    this.frontier = frontier;
    return frontier;
  }

  private series(frontier: MomentFrame, before: ShownState | undefined, forceRefresh: boolean): SessionState['series'] {
    if (before !== undefined && !forceRefresh && this.seriesAgeMs < SERIES_INTERVAL_MS) return before.series;
    this.seriesAgeMs = 0;
    if (before !== undefined && this.seriesOf === frontier) return before.series;
    this.seriesOf = frontier;
    return frontier.series();
  }

  private marks(current: OwnedScenario, frontier: Frame, before: ShownState | undefined): readonly Mark[] {
    const missed = missedCommandsOf(frontier);
    if (before !== undefined && missed === this.missed) return before.marks;
    this.missed = missed;
    return createMarks(current, missed);
  }
}

function createFrame({ world, history }: Recording, moment: RunView): MomentFrame {
  return new MomentFrame(
    moment,
    world,
    history.folds.map(({ id }) => id),
  );
}

function createMarks({ scenario, own }: OwnedScenario, missed: readonly MissedCommand[]): readonly Mark[] {
  return scenario.script.map((entry, index) => ({
    ...toTimedCommand(entry),
    index,
    own: own[index] === true,
    missed: missed.some((one) => isGivenBy(entry, one)),
  }));
}

const createDisabledMarks = ({ off }: OwnedScenario): readonly OffMark[] =>
  off.map(({ place, entry, own }) => ({ ...toTimedCommand(entry), place, own }));

function toTimedCommand(entry: ScenarioEntry): Pick<Mark, 'atMicros' | 'command'> {
  const { atMs: _, ...command } = entry;
  return { atMicros: momentOf(entry), command };
}
