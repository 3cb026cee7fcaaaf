import { clamp } from '#common/utils/math.ts';
import { invariant } from '#engine/simulation/kernel/invariant.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { getRecordedDecider } from '#engine/simulation/scenarios/recordedRule.ts';
import { findFirstScriptDifference, haveSameStart } from '#engine/simulation/scenarios/runDifference.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, SideName, World } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { divergenceFold } from './divergence.ts';
import { type EditableScenario, getEntryMicros, toEditableScenario } from './editableScenario.ts';
import { playbackFolds } from './folds.ts';
import { History } from './history.ts';
import { canBePlayground, getExtendedUntilMs, toPlaygroundState } from './playground.ts';
import type { CapturedRun } from './undoStack.ts';

export type RecordingOptions = {
  readonly world: World;
  readonly scenario: Scenario;
  /** Looks up a world by id. Without it, only scenarios of `world` can be opened. */
  readonly worldOf?: (id: string) => World | undefined;
  /** Looks up a preset. A preset's stops are only valid for its unmodified run. */
  readonly getPreset?: (id: string | undefined) => Scenario | undefined;
  /** Wall clock in milliseconds. Defaults to `performance.now`. */
  readonly now?: () => number;
  /** Whether to compute the trace hash. Only tests need it. */
  readonly hash?: boolean;
  /** For a picture without cards or captions. Writing the log's sentences takes a quarter of a long seek. */
  readonly skipsEventLog?: boolean;
  /** The side of a comparison; defaults to the first. The second side never plays on its own, it follows the first. */
  readonly side?: SideName;
  /** Whether the scenario opens as a playground. By default, only a set-up's preset does. */
  readonly isPlayground?: boolean | undefined;
};

/** The current scenario and the history of its run. */
export class Recording {
  readonly side: SideName;
  readonly now: () => number;
  /** In the terms of the current run. */
  world: World;
  opened: Scenario;
  current: EditableScenario;
  history: History;
  /** A program's tape holds only up to the first change of the script, so the run halts at its next step after that. */
  private tapeEndMicros: Micros | undefined;
  private readonly stateOfRun = new WeakMap<CapturedRun, EditableScenario>();

  constructor(private readonly options: RecordingOptions) {
    this.side = options.side ?? 'first';
    this.now = options.now ?? (() => performance.now());
    this.world = withTerms(options.world, options.scenario);
    this.opened = options.scenario;
    this.current = this.createInitialState(this.opened, options.isPlayground);
    this.history = this.createHistory(this.current.scenario);
  }

  /** The unmodified preset of the opened scenario. */
  get preset(): Scenario | undefined {
    return this.options.getPreset?.(this.opened.preset);
  }

  get isPlayground(): boolean {
    return this.current.isPlayground === true;
  }

  /** The edit state in which a scenario opens. */
  createInitialState(scenario: Scenario, wantsPlayground = isPlaygroundPreset(scenario)): EditableScenario {
    const isPlayground = wantsPlayground && canBePlayground(scenario);
    if (!isPlayground) return toEditableScenario(scenario);
    return toPlaygroundState(scenario, this.getWorldOf(scenario), this.options.getPreset?.(scenario.preset));
  }

  /** In a playground, extends the run well beyond a time. */
  extendBeyond(micros: Micros): void {
    if (!this.isPlayground) return;
    const { scenario } = this.current;
    const untilMs = getExtendedUntilMs(scenario, micros);
    if (untilMs > scenario.untilMs) this.current = { ...this.current, scenario: { ...scenario, untilMs } };
  }

  get untilMicros(): Micros {
    return msToMicros(this.current.scenario.untilMs);
  }

  get openingMicros(): Micros {
    return this.clamp(msToMicros(this.current.scenario.opensAtMs ?? 0));
  }

  clamp(micros: Micros): Micros {
    return clamp(Math.round(micros), 0, this.untilMicros);
  }

  createHistory(fullScenario: Scenario): History {
    const { world } = this;
    const scenario = getSideScenario(fullScenario, this.side);
    const comparisonFolds = fullScenario.compare === undefined ? [] : [divergenceFold];
    const folds: readonly Fold[] = [...world.checkers, ...world.metrics, ...playbackFolds, ...comparisonFolds];
    requireDistinctIds(folds);
    this.tapeEndMicros = undefined;
    const isTapeStale = () =>
      this.tapeEndMicros !== undefined && this.history.frontier.lastEventMicros >= this.tapeEndMicros;
    return new History({
      world: world.kernel,
      parameters: scenario.parameters,
      seed: scenario.seed,
      script: toKernelScript(scenario, world),
      start: scenario.start,
      decider: getRecordedDecider(scenario, isTapeStale),
      folds,
      describeEntry: this.options.skipsEventLog ? undefined : world.describeEntry,
      tracedMessages: world.tracedMessages,
      maxLoggedEntries: world.maxLoggedEntries,
      now: this.now,
      hash: this.options.hash,
    });
  }

  /**
   * Switches to another scenario of the same world. Branches at the first difference if only the script differs, and
   * otherwise starts a new history.
   */
  switchTo(next: EditableScenario): void {
    const before = getSideScenario(this.current.scenario, this.side);
    const after = getSideScenario(next.scenario, this.side);
    const { scenario, own, off, isPlayground, tried, scheduledMs } = next;
    this.current = { scenario, own, off, isPlayground, tried, scheduledMs };
    // A history words its metrics and events in the names that it began with.
    const hasSameNames = sortedJson(before.names) === sortedJson(after.names);
    if (hasSameNames && haveSameStart(before, after)) {
      const fromMicros = findFirstScriptDifference(before.script, after.script);
      if (fromMicros === undefined) return;
      if (isProgramRun(after)) this.tapeEndMicros = Math.min(fromMicros, this.tapeEndMicros ?? fromMicros);
      this.history.branch(fromMicros, toKernelScript(after, this.world));
    } else this.startHistory();
  }

  /** Loads a scenario of any world with a new history. */
  load(scenario: Scenario, state: EditableScenario): void {
    this.world = this.getWorldOf(scenario);
    this.opened = scenario;
    this.current = state;
    this.startHistory();
  }

  private getWorldOf(scenario: Scenario): World {
    const world = scenario.world === this.world.id ? this.world : this.options.worldOf?.(scenario.world);
    invariant(world !== undefined, `there is no world ${scenario.world}`);
    return world;
  }

  private startHistory(): void {
    this.world = withTerms(this.world, this.current.scenario);
    this.history = this.createHistory(this.current.scenario);
  }

  /** Discards the executed run but keeps the script. */
  restart(): void {
    this.history.branch(0, toKernelScript(getSideScenario(this.current.scenario, this.side), this.world));
  }

  /** Captures the current run, to be stored as Run A. */
  captureRun(): CapturedRun {
    const { scenario, own } = this.current;
    const lastOwn = scenario.script.findLast((_, index) => own[index]);
    const run: CapturedRun = {
      scenario,
      frontierMicros: Math.max(this.history.frontierMicros, lastOwn === undefined ? 0 : getEntryMicros(lastOwn)),
    };
    this.stateOfRun.set(run, this.current);
    return run;
  }

  /** Switches to a run that `captureRun` returned. */
  restoreRun(run: CapturedRun): void {
    this.switchTo(this.stateOfRun.get(run) ?? toEditableScenario(run.scenario));
  }
}

/** Frames look up folds by id, so ids must be unique. */
export function requireDistinctIds(folds: readonly Fold[]): void {
  const ids = folds.map(({ id }) => id);
  const duplicate = ids.find((id, index) => ids.indexOf(id) !== index);
  invariant(duplicate === undefined, `two folds are called ${duplicate}`);
}
