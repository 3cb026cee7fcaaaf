import { CaptionContext } from '#engine/narration/captionContext.ts';
import { beginsInWindow, type CaptionWindow } from '#engine/narration/captionWindow.ts';
import { collectCandidates } from '#engine/narration/collectCandidates.ts';
import type { EventsBookmark } from '#engine/narration/runEvents.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { scheduleCaptions } from '#engine/narration/scheduleCaptions.ts';
import { findSettingInstants } from '#engine/narration/silentChanges.ts';
import type { Caption } from '#engine/narration/types.ts';
import type { Simulation, SimulationSnapshot } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros, ScriptEntry, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { findFirstScriptDifference, haveSameStart } from '#engine/simulation/scenarios/runDifference.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { findExplanations } from '#worlds/registry/explanations.ts';
import { toRecordedRun } from './record.ts';
import { startRun } from './run.ts';

/** On the way to a distant window, a call returns after this many events, so that the worker can answer others. */
const MAX_CATCH_UP_EVENTS = 2_000;

type Checkpoint = { readonly snapshot: SimulationSnapshot; readonly bookmark: EventsBookmark };

/**
 * Narrates a playground, one window at a time. It keeps the run's indexed trace and checkpoints between calls,
 * so an action costs one window, however long the run is. The result depends only on the scenario and the window.
 */
export class WindowNarrator {
  private readonly world: World;
  private readonly simulation: Simulation;
  private readonly context: CaptionContext;
  private script: readonly ScriptEntry[];
  /** In order of time. The first is before any event, and the others are between two instants. */
  private readonly checkpoints: Checkpoint[];
  /** The entries since the last checkpoint. */
  private trace: TraceEntry[] = [];

  constructor(
    private scenario: Scenario,
    world: World,
  ) {
    this.world = { ...world, metrics: world.metrics.filter(({ isNarrated }) => isNarrated) };
    this.script = toKernelScript(scenario, world);
    this.simulation = startRun(scenario, this.world, { onEntry: (entry) => this.trace.push(entry) });
    this.context = new CaptionContext(scenario, world, this.simulation.view);
    for (const entry of this.trace) this.context.addEntry(entry);
    this.checkpoints = [this.createCheckpoint()];
  }

  canNarrate(scenario: Scenario): boolean {
    return haveSameStart(this.scenario, scenario) && this.scenario.preset === scenario.preset;
  }

  /** The captions that begin in a window. Undefined if it is still too far ahead; the next call goes on from there. */
  narrate(scenario: Scenario, window: CaptionWindow): readonly Caption[] | undefined {
    const { speed, leadInMicros, horizonMicros } = window;
    const differenceMicros = findFirstScriptDifference(this.scenario.script, scenario.script);
    this.scenario = scenario;
    if (differenceMicros !== undefined) this.script = toKernelScript(scenario, this.world);
    // The first window also tells of the faults that are in force when the run opens, so it starts at zero.
    const isFirst = leadInMicros === window.fromMicros;
    this.rewindBefore(isFirst ? 0 : Math.min(leadInMicros, differenceMicros ?? leadInMicros));
    if (!isFirst && !this.catchUp(leadInMicros - 1)) return undefined;

    // Losses and violations come from the checkers, so the window is recorded first, and then replayed for the rules.
    this.simulation.runUntil(horizonMicros);
    const recorded = this.getRecording();
    this.rewindBefore(leadInMicros);
    const rules = findExplanations(scenario.world)?.captionRules ?? [];
    const candidates = collectCandidates(recorded, this.simulation, rules, speed, {
      run: this.context,
      fromMicros: leadInMicros,
      silentTimes: findSettingInstants(scenario),
      omitsRoutine: true,
    });
    const { captions } = scheduleCaptions(candidates, microsToMs(horizonMicros - leadInMicros), {
      speed,
      isAuto: false,
    });
    return captions.filter((caption) => beginsInWindow(caption, window));
  }

  private createCheckpoint(): Checkpoint {
    this.trace = [];
    return { snapshot: this.simulation.snapshot(), bookmark: this.context.bookmark() };
  }

  /** Returns to the last checkpoint before a time, and discards the later ones. */
  private rewindBefore(micros: Micros): void {
    const { checkpoints } = this;
    while (checkpoints.length > 1 && checkpoints.at(-1)!.snapshot.nowMicros >= micros) checkpoints.pop();
    const { snapshot, bookmark } = checkpoints.at(-1)!;
    this.simulation.restore(snapshot, this.script);
    this.context.rewind(bookmark);
    this.trace = [];
  }

  /** Runs towards a time without narrating, adds a checkpoint, and returns whether it got there. */
  private catchUp(micros: Micros): boolean {
    const { simulation } = this;
    if (simulation.nowMicros === micros) return true;
    let eventCount = 0;
    while (eventCount < MAX_CATCH_UP_EVENTS && simulation.stepUntil(micros)) eventCount++;
    simulation.runUntil(eventCount < MAX_CATCH_UP_EVENTS ? micros : simulation.nowMicros);
    for (const entry of this.getRecording().entries) this.context.addEntry(entry);
    this.checkpoints.push(this.createCheckpoint());
    return simulation.nowMicros === micros;
  }

  /** The run from the last checkpoint to now. It has no `watch` hint, which is about the scenario's question. */
  private getRecording(): RecordedRun {
    const { watch: _, ...scenario } = { ...this.scenario, untilMs: microsToMs(this.simulation.nowMicros) };
    const recorded = toRecordedRun(this.simulation, scenario, this.world, this.trace);
    const { lastId } = this.checkpoints.at(-1)!.bookmark;
    return { ...recorded, entries: recorded.entries.filter(({ id }) => id > lastId) };
  }
}
