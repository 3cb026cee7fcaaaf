import type { Micros } from '#engine/simulation/kernel/types.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { type EditableScenario, getEntryMicros } from './editableScenario.ts';
import { getMissedCommands, isIssuedByEntry, type MissedCommand } from './folds.ts';
import { RunFrame } from './frame.ts';
import type { RunView } from './history.ts';
import type { Recording } from './recording.ts';
import { getValidStops } from './stops.ts';
import type { DisabledMark, Frame, SessionState, TimelineMark } from './types.ts';

/** The inputs of the derived state. */
type Inputs = {
  readonly recording: Recording;
  readonly viewMicros: Micros;
  /** The run at the playhead. */
  readonly run: RunView;
  readonly frontier: RunView;
};

/** The part of the session state that is derived from the recording and the playhead. */
export type DerivedState = Pick<
  SessionState,
  | 'world'
  | 'side'
  | 'opened'
  | 'scenario'
  | 'marks'
  | 'disabledMarks'
  | 'stops'
  | 'viewMicros'
  | 'frontierMicros'
  | 'untilMicros'
  | 'frame'
  | 'frontier'
  | 'edited'
  | 'isPlayground'
  | 'tried'
>;

/** While playing, time-dependent metrics refresh at least this often (wall time). */
const METRICS_INTERVAL_MS = 250;

/** Computes a session's derived state, preserving the identity of unchanged values. */
export class DerivedStateCache {
  private last: { readonly state: DerivedState; readonly current: EditableScenario } | undefined;
  private frame: RunFrame | undefined;
  private frontier: RunFrame | undefined;
  private missed: readonly MissedCommand[] | undefined;
  /** Unchanged marks keep their identity, so that an action renders only its own. */
  private readonly markByEntry = new WeakMap<ScenarioEntry, TimelineMark>();
  private metricsAgeMs = 0;

  /** Adds wall time that elapsed while playing to the refresh timer. */
  addElapsed(wallMs: number): void {
    this.metricsAgeMs += wallMs;
  }

  /** `forceRefresh` bypasses the throttling of time-dependent values, for example after a seek. */
  compute(inputs: Inputs, forceRefresh: boolean): DerivedState {
    const { recording, viewMicros } = inputs;
    const { world, opened, preset, current, side, untilMicros, isPlayground } = recording;
    const before = this.last?.current === current ? this.last.state : undefined;
    if (before === undefined) {
      this.frame = undefined;
      this.frontier = undefined;
      this.missed = undefined;
    }
    const frontier = this.updateFrames(inputs, forceRefresh);
    const state: DerivedState = {
      world,
      side,
      opened,
      scenario: current.scenario,
      marks: this.marks(current, frontier, before),
      disabledMarks: before?.disabledMarks ?? createDisabledMarks(current),
      stops: before?.stops ?? (isPlayground ? [] : getValidStops(current.scenario, preset)),
      viewMicros,
      frontierMicros: inputs.frontier.nowMicros,
      untilMicros,
      frame: this.frame!,
      frontier,
      edited: before?.edited ?? isEdited(opened, current),
      isPlayground,
      tried: current.tried,
    };
    this.last = { state, current };
    return state;
  }

  private updateFrames(inputs: Inputs, forceRefresh: boolean): RunFrame {
    const { run, recording } = inputs;
    const isStale = forceRefresh || this.metricsAgeMs >= METRICS_INTERVAL_MS;
    if (isStale) this.metricsAgeMs = 0;
    const refresh = (frame: RunFrame | undefined, runView: RunView): RunFrame => {
      const isSame = frame !== undefined && frame.runView === runView && frame.eventCount === runView.eventCount;
      return isSame && !(isStale && frame.atMicros !== runView.nowMicros) ? frame : createFrame(recording, runView);
    };
    const frontier = refresh(this.frontier, inputs.frontier);
    this.frame = run === inputs.frontier ? frontier : refresh(this.frame, run);
    this.frontier = frontier;
    return frontier;
  }

  private marks(current: EditableScenario, frontier: Frame, before: DerivedState | undefined): readonly TimelineMark[] {
    const missed = getMissedCommands(frontier);
    if (before !== undefined && missed === this.missed) return before.marks;
    this.missed = missed;
    const missedTimes = new Set(missed.map(({ atMicros }) => atMicros));
    return current.scenario.script.map((entry, index) => {
      const own = current.own[index] === true;
      const isMissed =
        missedTimes.has(getEntryMicros(entry)) && missed.some((issued) => isIssuedByEntry(entry, issued));
      const cached = this.markByEntry.get(entry);
      if (cached?.index === index && cached.own === own && cached.missed === isMissed) return cached;
      const mark = { ...toTimedCommand(entry), index, own, missed: isMissed };
      this.markByEntry.set(entry, mark);
      return mark;
    });
  }
}

/** A playground grows by itself, so its length is no edit. */
const isEdited = (opened: Scenario, { scenario, isPlayground }: EditableScenario): boolean =>
  !isSameScenario(opened, isPlayground ? { ...scenario, untilMs: opened.untilMs } : scenario);

export function createFrame({ world, history }: Recording, runView: RunView): RunFrame {
  return new RunFrame(
    runView,
    world,
    history.folds.map(({ id }) => id),
  );
}

const createDisabledMarks = ({ off }: EditableScenario): readonly DisabledMark[] =>
  off.map(({ place, entry, own }) => ({ ...toTimedCommand(entry), place, own }));

function toTimedCommand(entry: ScenarioEntry): Pick<TimelineMark, 'atMicros' | 'command'> {
  const { atMs: _, ...command } = entry;
  return { atMicros: getEntryMicros(entry), command };
}
