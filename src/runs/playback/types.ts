import type { Slowdown } from '#engine/narration/types.ts';
import type { Verdict } from '#engine/simulation/invariants/checker.ts';
import type { Address, Command, Json, Micros, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { MetricValue, Series } from '#engine/simulation/metrics/metric.ts';
import type { StageChoice, TriedMove } from '#engine/simulation/scenarios/linkFormat.ts';
import type { StageView } from '#engine/simulation/scenarios/stageView.ts';
import type {
  RecordedRule,
  Scenario,
  ScenarioEntry,
  Sentence,
  Side,
  SideName,
  Stop,
  World,
} from '#engine/simulation/scenarios/types.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import type { EditableScenario } from './editableScenario.ts';
import type { CapturedRun, UndoHistory } from './undoStack.ts';

/**
 * Everything that the panels draw for one point in time. Its identity changes after an event or a seek. While time
 * passes without events, it is recreated four times a second for time-dependent metrics.
 */
export type Frame = {
  readonly atMicros: Micros;
  /** Reads from the live simulation, so it is only valid while the session shows this frame. */
  readonly view: WorldView;
  /** Metric values at this time, by id. */
  readonly metrics: ReadonlyMap<MetricId, MetricValue>;
  /** The status of each invariant at this time. */
  readonly invariants: readonly InvariantStatus[];
  /** The state of an active fold (a reducer over the trace) by id, including those of `playback/folds.ts`. */
  fold<S>(id: string): S;
  /** The chart series up to this frame. Their cost grows with the run, so they are computed only on request. */
  series(): readonly (Series & { readonly chart: string })[];
  /** Number of events executed so far. The scene can only change when this does. */
  readonly eventCount: number;
  /** Id of the last trace entry so far. */
  readonly entryCount: number;
};

export type InvariantStatus = {
  readonly id: string;
  readonly title: string;
  readonly sentence: string;
  readonly isSecondary?: boolean | undefined;
  readonly verdict: Verdict;
};

/** A trace entry with its description: a row of the event log or of a job's history. */
export type EventLogRow = { readonly entry: TraceEntry; readonly sentence: Sentence };

/** A script entry on the timeline. `index` is its index in `scenario.script`. */
export type TimelineMark = {
  readonly index: number;
  readonly atMicros: Micros;
  readonly command: Command;
  /** Whether the user added this entry, rather than the scenario. */
  readonly own: boolean;
  /** Whether the command had no target, according to the trace. */
  readonly missed: boolean;
};

/** A disabled script entry. `place` is its index among all entries, enabled and disabled. */
export type DisabledMark = Pick<TimelineMark, 'atMicros' | 'command' | 'own'> & { readonly place: number };

export type Selection =
  { readonly kind: 'address'; readonly id: string } | { readonly kind: 'item'; readonly id: number };

/** A waiting button that has been pressed, and has yet to issue its command. */
export type ArmedButton = {
  readonly button: PlaygroundButton;
  /** Who pressed it, if it wasn't this page's user. */
  readonly actor: string | undefined;
  /** The verb of its command when it was pressed. */
  readonly verb: string;
  readonly deadlineMicros: Micros;
};

/** The descriptive fields of a scenario, which don't affect its run. */
type ScenarioText = Partial<
  Pick<
    Scenario,
    'title' | 'question' | 'answers' | 'shownWhen' | 'watch' | 'stops' | 'story' | 'by' | 'lang' | 'names' | 'untilMs'
  >
>;

/** The playback state, held in a vanilla zustand store. */
export type SessionState = {
  readonly world: World;
  /** The side of a comparison. A single run is the first side. */
  readonly side: SideName;
  /** The scenario as it was opened, without the user's edits. */
  readonly opened: Scenario;
  /** How many runs have been opened after the first. Unlike `opened`, it doesn't change with Undo and Redo. */
  readonly openCount: number;
  /** The scenario with the user's edits. */
  readonly scenario: Scenario;
  /** The enabled script entries, as timeline markers. */
  readonly marks: readonly TimelineMark[];
  /** The script entries that the user has disabled. */
  readonly disabledMarks: readonly DisabledMark[];
  /** Where playback pauses automatically. */
  readonly stops: readonly Stop[];
  /** If false, a preset's own stop is a caption: playback holds there until it has been read, and goes on by itself. */
  readonly pausesAtPresetStops: boolean;
  /** The playhead: the simulated time on screen. */
  readonly viewMicros: Micros;
  /** The furthest simulated time that has been executed. */
  readonly frontierMicros: Micros;
  /** The simulated time at which the run ends. */
  readonly untilMicros: Micros;
  readonly playing: boolean;
  /** The user has paused or stepped, as opposed to a run that waits at its start, at a stop or at its verdict. */
  readonly isPausedByUser: boolean;
  /**
   * The target of a seek that needs several slices to execute or replay. Meanwhile the state stays at the moment that
   * the seek left. Actions and steps wait for it to arrive, and another seek replaces it.
   */
  readonly pendingSeekMicros: Micros | undefined;
  /** Simulated time per wall time, before any slowdown. */
  readonly speed: number;
  /** *Auto*: the run plays at the scenario's speed, and slows down for its key moments. */
  readonly isAutoSpeed: boolean;
  /** The slowdowns for *Auto*, and the run that they were computed for. Read them through `slowMotion.ts`. */
  readonly slowMotion: { readonly scenario: Scenario; readonly slowdowns: readonly Slowdown[] } | undefined;
  /** Lower than `speed` when the machine can't keep up, but not in a slowdown. The transport bar shows it. */
  readonly effectiveSpeed: number;
  /** At `viewMicros`. */
  readonly frame: Frame;
  /** At the frontier: charts draw the whole line and dim what lies after `viewMicros`. */
  readonly frontier: Frame;
  /**
   * The series of the counterpart (the other scenario of a pair), if the user came from it. Charts draw them faintly.
   */
  readonly baseline: readonly (Series & { readonly chart: string })[];
  /** The previous run, saved when the user changed the past. */
  readonly previousRun: CapturedRun | undefined;
  readonly selection: Selection | undefined;
  /** Not part of the run. Only `open` resets it; a run that doesn't offer the view shows the picture. */
  readonly stageView: StageView;
  /** The selected tab of a comparison: the side of Details, of the timeline, and of the picture if it shows only one. */
  readonly selectedSide: SideName;
  /** The user's choice of *Both*. Without one, the world and the window's width decide. */
  readonly showsBoth: boolean | undefined;
  /** The stage shows only the selected side of a comparison. The stage reports it, because it depends on the window. */
  readonly isOneSideShown: boolean;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  /** In a run shared with a room: who performed the actions that this page's user did not, by their time. */
  readonly otherActors?: ReadonlyMap<Micros, string> | undefined;
  /** The latest action that this page's user has performed or edited, in any run. */
  readonly lastOwnAction?: ScenarioEntry | undefined;
  /** The index of the dare on the card, which following phones take from the projector. */
  readonly dareIndex?: number | undefined;
  /** The run has solved that dare by the playhead. */
  readonly isDareSolved?: boolean;
  /** The dare that the opened link names. After a reload or Back, it is not new to the user. */
  readonly linkedDare?: { readonly index: number; readonly isNew: boolean } | undefined;
  /** The `openCount` of a run whose link's sender had played it to the frontier, and then gone back. */
  readonly rewoundLink?: number;
  /** Every seek disarms them, except that of a gesture. */
  readonly armed: readonly ArmedButton[];
  /** One line for the status area, such as "You changed the past. The previous run is kept." */
  readonly notice: string | undefined;
  /** Why playback stopped here: the text of a stop, or the reason given to `lookAt`. Cleared when the view moves. */
  readonly stoppedBecause: string | undefined;
  /** The processes that `stoppedBecause` is about. The stage highlights them. */
  readonly highlightedAddresses: readonly Address[];
  /** Whether the scenario differs from the opened one. */
  readonly edited: boolean;
  /** A playground has no stops, a fixed speed and no end, and restarts from time to time. */
  readonly isPlayground: boolean;
  /** The latest *Try it*. */
  readonly tried?: TriedMove | undefined;
  /** If true, the user's faults leave the script's later ones in place even in a library scenario (`takeover.ts`). */
  readonly keepsScript: boolean;
  /** If true, a playground pauses instead of restarting, because a restart drops its actions. */
  readonly neverRestarts?: boolean;
};

/**
 * The actions of a session. All are synchronous, except long seeks: after a few milliseconds these set
 * `pendingSeekMicros` and continue in `advance`.
 */
export type SessionActions = {
  /**
   * Opens a scenario paused, at `viewMicros` or at its default opening time, and executes the run up to there. Opening
   * a variant of the current scenario (other settings, a comparison) can be undone. `isUrlNavigation` means that
   * the URL opened it, which restores the undo history it was left with. The stage defaults to the picture and the first side.
   */
  open(
    scenario: Scenario,
    at?: StageChoice & {
      viewMicros?: Micros | undefined;
      isUrlNavigation?: boolean;
      isPlayground?: boolean | undefined;
      /** The user's earlier edits of this scenario, to continue from. */
      edits?: { readonly state: EditableScenario; readonly steps: UndoHistory } | undefined;
    },
  ): void;
  /** Opens the other scenario of a pair at the same time. The previous series stay as `baseline`. */
  openCounterpart(scenario: Scenario): void;
  play(): void;
  pause(): void;
  /** Pauses for a reason of the page's own, so it leaves `isPausedByUser` as it is. */
  autoPause(): void;
  /**
   * Seeks to a time, executing the run if it is past the frontier. `findEnd` is polled on the way and may return an
   * earlier time to stop at.
   */
  seek(micros: Micros, findEnd?: (frontier: Frame) => Micros | undefined): void;
  /** Ends a long seek at the moment that it has reached. */
  stopSeek(): void;
  /** Seeks during a drag. It first shows how far the previous seek got, so that the picture keeps moving. */
  scrub(micros: Micros): void;
  /** Seeks to a time, pauses, and shows `because` on the stage. */
  lookAt(micros: Micros, because: string, at?: Stop['at']): void;
  /** Pauses at the adjacent event, or where `findTarget` says (`stepSearch.ts`). */
  stepEvent(direction: 1 | -1, findTarget?: () => StepTarget): void;
  stepMicros(micros: Micros): void;
  /** A number turns *Auto* off. */
  setSpeed(speed: number | 'auto'): void;
  restart(): void;
  /** Seeks to the frontier. */
  seekToFrontier(): void;
  /** Extends `untilMs` (at most one simulated hour). */
  extendRun(): void;
  /**
   * Performs a command just after `viewMicros`. Acting in the past branches. A tap in a game round passes
   * `tapStepMicros`: its time is rounded up to a multiple of that, and it doesn't extend the run.
   */
  perform(command: Command, tapStepMicros?: Micros): void;
  /** Performs a gesture's commands at the same moment, as one undo step. */
  performAll(commands: readonly Command[], options?: GestureOptions): void;
  /** Arms a waiting button and resumes the run. The same person's second press disarms it. */
  toggleArmed(button: PlaygroundButton, actor?: string): void;
  /** At frontier 0 it changes `parameters`; later it is a `set` entry. Call it once, at the end of a drag. */
  setParameter(name: string, value: Json): void;
  /** Makes any edit as one undo step, and returns to the opening. */
  editFromStart(edit: (state: EditableScenario) => EditableScenario): void;
  setSeed(seed: number): void;
  /**
   * Replaces the rule's recorded decisions and stays at the same time. If the code differs, the previous run is saved
   * as Run A. `code` is undefined when people make the decisions. `untilMs` is for a tape that ends at another time.
   */
  setRule(rule: RecordedRule, code: string | undefined, untilMs?: number): void;
  /** Edits the scenario's descriptive fields without affecting the run. */
  write(text: ScenarioText): void;
  /** Replaces one side of a comparison and stays at the same time. */
  changeSide(name: SideName, side: Side): void;
  /** Disables a script entry. It stays listed in `disabledMarks`. */
  removeEntry(index: number, ...later: number[]): void;
  /** Re-enables a disabled entry at its old position. */
  enableEntry(place: number, ...later: number[]): void;
  /** Replaces or adds script entries as one undo step, and extends the run to show the new ones. It stays at the same time. */
  replaceEntries(indexes: readonly number[], entries: Scenario['script']): void;
  /** Switches to another script as one undo step, and seeks to `toMicros`. It has a fix at `triedMicros`, if that's given. */
  tryScript(script: Scenario['script'], triedMicros: Micros | undefined, toMicros: Micros): void;
  /**
   * Reverts the last change, including opening a comparison, and seeks to when it was made. Keeps up to fifty steps.
   */
  undo(): void;
  redo(): void;
  /** Swaps the current run with the previous one, `previousRun`. */
  swapRunA(): void;
  select(selection: Selection | undefined): void;
  setStageView(stageView: StageView): void;
  selectSide(side: SideName): void;
  setShowsBoth(showsBoth: boolean | undefined): void;
  /** Queries the event log up to `untilMicros` or the frontier. `last` limits the result to the latest rows. */
  queryEventLog(filter: {
    itemId?: number;
    address?: string;
    untilMicros?: Micros;
    last?: number;
  }): readonly EventLogRow[];
  /**
   * Advances playback or a pending seek by one frame of wall time, executing for at most `withinMs` (by default the
   * frame budget, or more for a seek on a slow device). Called by `playback/frameLoop.ts`.
   */
  advance(wallMs: number, withinMs?: number): void;
};

export type GestureOptions = {
  /** The commands join the last undo step. */
  readonly continuesGesture?: boolean;
  /** It is a *Try it*. */
  readonly isTried?: boolean;
  /** Who acts, if it isn't this page's user. */
  readonly actor?: string | undefined;
  /** Whether the gesture guard sees it. By default it sees only the gestures of this page's user. */
  readonly isGuarded?: boolean;
};

/** Sees a gesture before it is performed. Returns a notice to refuse it. */
export type GestureGuard = (commands: readonly Command[], actor: string | undefined) => string | undefined;

/** Where a step ends, and what is shown there. */
export type StepTarget = {
  readonly toMicros: Micros;
  readonly toEvent?: number | undefined;
  readonly stop?: Stop;
  readonly notice?: string;
  readonly arrive?: (() => void) | undefined;
};
