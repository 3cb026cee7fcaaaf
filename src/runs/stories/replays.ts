import { clamp, maxOf } from '#common/utils/math.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import {
  createSimulation,
  type Simulation,
  type SimulationOptions,
  type SimulationSnapshot,
} from '#engine/simulation/kernel/simulation.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Command, Micros, Parameters, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { getReplayOff } from '#engine/simulation/scenarios/logReplay.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { needsRestart, toCommands } from '../analysis/fixes/changes.ts';
import { type RunSummary, summarizeRun } from '../analysis/fixes/summary.ts';
import { recordRunCached } from '../analysis/recordRunCached.ts';
import { CommandTranslator } from '../forks/counterfactual/commandTranslator.ts';
import type { Run } from '../forks/gestures.ts';
import { listMoves, type Move } from '../forks/help/moves.ts';
import { getSampleMicros } from '../playback/alarms.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import { withLogReplayEnded } from '../playback/logReplay.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { viewingToMicros } from '../playback/playground.ts';
import { getOpeningMicros, readFigure, takeSample } from '../playback/scoreboard.ts';
import { type Action, withPartialRepairs } from './actions.ts';

/** The run with some actions left out, or a fix added. Running it from the start gives the same figures. */
export type Replay = {
  readonly omitted: readonly Action[];
  /** At the start. */
  readonly parameters: Parameters;
  readonly script: readonly ScenarioEntry[];
  /** The figures count from here. */
  readonly opening: MetricSample;
  /** The meters from the opening to the story's end, at the same moments in every replay. */
  readonly samples: readonly MetricSample[];
  /** The state at the story's end. */
  readonly last: SimulationSnapshot;
};

/** The time after the story's end. */
export type LookAhead = Pick<Replay, 'parameters' | 'script' | 'opening' | 'samples'>;

/** One meter in one replay. `amount` is the total of a count, and the peak of a level or of cases that can be cleared. */
export type Figures = {
  readonly amount: number;
  /** When the figure first reached `amount`. */
  readonly peakMicros: Micros;
  readonly end: number;
  readonly series: readonly number[];
};

/** In viewing time. A fix needs this lead on the first action, because it doesn't protect work that is under way. */
export const LEAD_IN_MS = 3_000;
/** In viewing time. */
const LOOK_AHEAD_MS = 30_000;
const LOOK_AHEAD_SAMPLES = 30;
/** The meters' own samples would miss a short peak. */
const SUBSAMPLES = 5;
const MAX_SAMPLES = 400;
/** The work for one story, in events. Counting events instead of time gives every reader the same story. */
export const EVENT_BUDGET = 180_000;
/** A team's incident is long, and its author's words don't wait for the draft. So it gets this many replays, up to a limit. */
const EDITED_REPLAYS = 10;
export const MAX_BUDGET = 1_500_000;
/** What reading the meters once costs, in events. */
const SAMPLE_COST = 4;
/** A story takes its budget and about this many recordings, after it has played the run once. */
const USUAL_RECORDINGS = 3;
const FIRST_PLAY_SHARE = 0.2;

/** Replays one run in several ways, within a budget. */
export class Replays {
  readonly actual: Replay;
  /** Those of `allActions` that had an effect. No replay has the others, which could hit something there. */
  readonly actions: readonly Action[];
  readonly openingMicros: Micros;
  /** When a fix “from the start” comes: right after the opening, or earlier if the first action is close to that. */
  readonly fixMicros: Micros;
  /** The moments of the samples. */
  readonly times: readonly Micros[];
  /** What one whole replay costs. */
  readonly cost: number;
  private wholeBudget: number;
  private budget: number;
  /** All work since the actual run, in events. */
  private work = 0;
  private readonly cache = new Map<string, Replay | undefined>();
  /** The actual run just before each instant at which a replay can leave it. */
  private readonly snapshots = new Map<Micros, SimulationSnapshot>();
  private readonly lookAheads = new Map<Replay, LookAhead | undefined>();
  private readonly recoveries = new Map<Replay, LookAhead | undefined>();
  private readonly reader: Simulation;

  constructor(
    readonly run: Run,
    readonly allActions: readonly Action[],
    readonly endMicros: Micros,
    readonly isOngoing = false,
    private readonly onProgress?: (share: number) => void,
  ) {
    const { scenario } = run;
    this.openingMicros = getOpeningMicros(scenario, endMicros);
    const leadInMicros = (allActions[0]?.atMicros ?? endMicros) - viewingToMicros(scenario, LEAD_IN_MS);
    this.fixMicros = clamp(leadInMicros, 0, this.openingMicros) + 1;
    const step = Math.ceil(Math.max(getSampleMicros(scenario) / SUBSAMPLES, endMicros / MAX_SAMPLES));
    const grid = Array.from({ length: Math.floor(endMicros / step) + 1 }, (_, index) => index * step);
    const moments = [this.openingMicros, ...grid, ...allActions.map(({ atMicros }) => atMicros - 1), endMicros];
    this.times = [...new Set(moments)].filter((micros) => micros >= this.openingMicros).sort((a, b) => a - b);
    this.reader = this.simulate(Number.POSITIVE_INFINITY);
    const missed = new Set<ScenarioEntry | undefined>();
    this.actual = this.playActual((entry) => {
      if (!isKind(entry, 'commandMissed')) return;
      const key = sortedJson({ atMs: microsToMs(entry.atMicros), ...entry.data.command });
      // Of equal commands at one instant, the first may have hit.
      missed.add(scenario.script.findLast((other) => !missed.has(other) && sortedJson(other) === key));
    });
    this.actions = allActions.filter(({ entries }) => entries.some((entry) => !missed.has(entry)));
    this.cost = this.actual.last.eventCount + SAMPLE_COST * this.times.length;
    const isEdited = scenario.story !== undefined && !isOngoing;
    this.wholeBudget = clamp(isEdited ? EDITED_REPLAYS * this.cost : 0, EVENT_BUDGET, MAX_BUDGET);
    this.budget = this.wholeBudget;
  }

  /** The period of a look ahead. */
  get aheadMicros(): Micros {
    return viewingToMicros(this.run.scenario, LOOK_AHEAD_MS);
  }

  /** Whether even the largest budget allows fewer than half of an edited story's replays. */
  get isLarge(): boolean {
    return (EDITED_REPLAYS / 2) * this.cost > MAX_BUDGET;
  }

  /** How many more whole replays the budget allows. */
  get spareCount(): number {
    return Math.floor(this.budget / this.cost);
  }

  /** Starts another budget, which may allow the replays that the last one didn't. */
  renewBudget(events: number): void {
    this.wholeBudget = Math.max(EVENT_BUDGET, events);
    this.budget = events;
    for (const [key, replay] of this.cache) if (replay === undefined) this.cache.delete(key);
  }

  /** The actual run just before an entry of its script or `fixMicros`, or at the opening. It's valid until the next call. */
  viewBefore(micros: Micros): WorldView {
    return this.read(this.snapshots.get(micros)!).view;
  }

  /** The actual run at a moment after the opening. It's valid until the next call. */
  viewAt(micros: Micros): WorldView {
    const reader = this.read([...this.snapshots].findLast(([atMicros]) => atMicros <= micros + 1)![1]);
    reader.runUntil(micros);
    return reader.view;
  }

  /** It's valid until the next call. */
  read(snapshot: SimulationSnapshot): Simulation {
    this.reader.restore(snapshot);
    return this.reader;
  }

  /** Undefined if the budget is spent, or if the replay has too many events. */
  without(actions: readonly Action[]): Replay | undefined {
    if (actions.length === 0) return this.actual;
    const omitted = withPartialRepairs(actions, this.actions);
    const key = this.actions.map((action) => Number(omitted.includes(action))).join('');
    if (!this.cache.has(key)) this.cache.set(key, this.tryToPlay(omitted, []));
    return this.cache.get(key);
  }

  /** A fix holds for the whole run, so it replaces the actions that change its settings. It comes at `fixMicros`, unless it `restarts` the run. */
  withFix(changes: Parameters, restarts = false): Replay | undefined {
    const { world, scenario } = this.run;
    const isReplaced = ({ parameter }: ScenarioEntry) => String(parameter) in changes;
    const omitted = this.actions.filter(({ entries }) => entries.some(isReplaced));
    // Settings that only changed at the same instant stay. Those of one control belong together.
    const kept = omitted.flatMap(({ row, entries }) => (row ? [] : entries.filter((entry) => !isReplaced(entry))));
    if (restarts || needsRestart(changes, world))
      return this.tryToPlay(omitted, kept, { ...scenario.parameters, ...getReplayOff(scenario, world), ...changes });
    const atMs = microsToMs(this.fixMicros);
    const commands = withLogReplayEnded(toCommands(changes), world, scenario.parameters);
    return this.tryToPlay(omitted, [...commands.map((command) => ({ atMs, ...command })), ...kept]);
  }

  /** A replay as a scenario that ends at a moment. */
  toScenario(untilMicros: Micros, { parameters, script }: LookAhead = this.actual): Scenario {
    return { ...this.run.scenario, parameters, script, untilMs: microsToMs(untilMicros) };
  }

  /** A replay up to a moment, with its trace and its guarantees. */
  record(untilMicros: Micros, replay: Replay = this.actual): RecordedRun {
    const recorded = recordRunCached(this.toScenario(untilMicros, replay), this.run.world);
    this.addWork(replay.last.eventCount);
    return recorded;
  }

  /** A replay up to a moment, as the detectors of failures read it. */
  summarize(untilMicros: Micros, replay: Replay): RunSummary {
    const summary = summarizeRun(this.toScenario(untilMicros, replay), this.run.world);
    this.addWork(summary.events);
    return summary;
  }

  measure(outcome: Outcome, { opening, samples }: Pick<Replay, 'opening' | 'samples'>): Figures {
    const series = samples.map((to) => readFigure(outcome, { from: opening, to }));
    const end = series.at(-1)!;
    // A count falls if a case turns out well after all, as when a lost job is retried. Then it was no case.
    const isPeak = outcome.limit !== undefined || outcome.describeRemaining !== undefined;
    const amount = isPeak ? maxOf(series) : end;
    const index = isPeak ? series.indexOf(amount) : series.findLastIndex((figure) => figure !== end) + 1;
    return { amount, peakMicros: samples[Math.max(0, index)]!.atMicros, end, series };
  }

  /** What the meters would show after the story's end, if nobody acted. Undefined if that takes too many events. */
  lookAhead(replay: Replay): LookAhead | undefined {
    if (!this.lookAheads.has(replay)) this.lookAheads.set(replay, this.playAhead(replay));
    return this.lookAheads.get(replay);
  }

  /** Like `lookAhead`, but the faults in force end with the story. Undefined if there are none. */
  lookAheadRepaired(replay: Replay): LookAhead | undefined {
    if (this.recoveries.has(replay)) return this.recoveries.get(replay);
    const simulation = this.simulate(Number.POSITIVE_INFINITY, replay.parameters);
    simulation.restore(replay.last);
    const repairs = listMoves(this.run, simulation.view, replay.parameters).filter(
      ({ kind, fault }) => kind === 'repair' && fault !== undefined,
    );
    const ahead = repairs.length > 0 ? this.lookAheadAfter(replay, repairs) : undefined;
    this.recoveries.set(replay, ahead);
    return ahead;
  }

  /** Like `lookAhead`, but with some moves at the story's end. */
  lookAheadAfter(replay: Replay, moves: readonly Move[]): LookAhead | undefined {
    const atMs = microsToMs(this.endMicros + 1);
    const entries = moves.flatMap(({ commands }) => commands.map((command) => ({ atMs, ...command })));
    return this.playAhead({ ...replay, script: [...replay.script, ...entries] });
  }

  private playAhead({ opening, last, parameters, script }: Replay): LookAhead | undefined {
    const stepMicros = viewingToMicros(this.run.scenario, LOOK_AHEAD_MS / LOOK_AHEAD_SAMPLES);
    return this.continueFrom(last, this.endMicros + 1, { parameters, script }, (simulation) => ({
      parameters,
      script,
      opening,
      samples: Array.from({ length: LOOK_AHEAD_SAMPLES }, (_, index) =>
        this.sample(simulation, this.endMicros + (index + 1) * stepMicros),
      ),
    }));
  }

  private addWork(events: number): void {
    this.work += events;
    const share = Math.min(1, this.work / (this.wholeBudget + USUAL_RECORDINGS * this.cost));
    this.onProgress?.(FIRST_PLAY_SHARE + (1 - FIRST_PLAY_SHARE) * share);
  }

  private simulate(
    maxEvents: number,
    parameters = this.run.scenario.parameters,
    onEntry?: SimulationOptions['onEntry'],
  ): Simulation {
    const { world, scenario } = this.run;
    const { seed, start } = scenario;
    const script = toKernelScript(scenario, world);
    const folds = world.metrics;
    return createSimulation({
      world: world.kernel,
      parameters,
      seed,
      start,
      script,
      folds,
      maxEvents,
      ...(onEntry && { onEntry }),
    });
  }

  private sample(simulation: Simulation, micros: Micros): MetricSample {
    simulation.runUntil(micros);
    return takeSample(this.run.world, this.run.playground.outcomes, simulation);
  }

  private playActual(onEntry: (entry: TraceEntry) => void): Replay {
    const { parameters, script } = this.run.scenario;
    const simulation = this.simulate(MAX_ANALYSED_EVENTS, parameters, onEntry);
    const moments = [this.fixMicros, this.openingMicros + 1, ...script.map(getEntryMicros)];
    const branchTimes = [...new Set(moments)].sort((a, b) => a - b);
    const samples: MetricSample[] = [];
    const branchBefore = (micros: Micros) => {
      while (branchTimes[0] !== undefined && branchTimes[0] <= micros) {
        simulation.runUntil(branchTimes[0] - 1);
        this.snapshots.set(branchTimes.shift()!, simulation.snapshot());
      }
    };
    for (const micros of this.times) {
      branchBefore(micros);
      samples.push(this.sample(simulation, micros));
      this.onProgress?.((FIRST_PLAY_SHARE * samples.length) / this.times.length);
    }
    branchBefore(this.endMicros + 1);
    return { omitted: [], parameters, script, opening: samples[0]!, samples, last: simulation.snapshot() };
  }

  /** Plays on from a snapshot, with the world's own random faults. Undefined if the simulation throws. */
  private continueFrom<Result>(
    snapshot: SimulationSnapshot,
    fromMicros: Micros,
    { parameters, script }: Pick<Replay, 'parameters' | 'script'>,
    play: (simulation: Simulation) => Result,
  ): Result | undefined {
    const { world, scenario } = this.run;
    // A run without its fix can have far more events, as in a retry storm.
    const simulation = this.simulate(snapshot.eventCount + Math.max(2 * this.cost, this.wholeBudget / 4), parameters);
    const ahead = toKernelScript({ ...scenario, script }, world).filter(({ atMicros }) => atMicros >= fromMicros);
    simulation.restore({ ...snapshot, scriptIndex: 0 }, ahead);
    try {
      return play(simulation);
    } catch {
      return undefined;
    } finally {
      this.budget -= simulation.eventCount - snapshot.eventCount;
      this.addWork(simulation.eventCount - snapshot.eventCount);
    }
  }

  /** It branches off the actual run at its first difference, which other `parameters` make at the start. */
  private tryToPlay(
    omitted: readonly Action[],
    added: readonly ScenarioEntry[],
    parameters = this.actual.parameters,
  ): Replay | undefined {
    if (this.spareCount < 1) return undefined;
    const left = new Set(omitted.flatMap(({ entries }) => entries));
    const isRestart = parameters !== this.actual.parameters;
    const fromMicros = isRestart ? 0 : Math.min(...[...left, ...added].map(getEntryMicros));
    const snapshot = isRestart ? this.simulate(0, parameters).snapshot() : this.snapshots.get(fromMicros)!;
    const entries = [...added, ...this.run.scenario.script.filter((entry) => !left.has(entry))].sort(
      (a, b) => a.atMs - b.atMs,
    );
    const script = entries.filter((entry) => getEntryMicros(entry) < fromMicros);
    const missed = this.allActions.flatMap((action) => (this.actions.includes(action) ? [] : action.entries));
    const pending = entries.slice(script.length).filter((entry) => !missed.includes(entry));
    const samples = this.actual.samples.filter(({ atMicros }) => atMicros < fromMicros);
    const times = this.times.slice(samples.length);
    const translator = new CommandTranslator(this.run.world.kernel);
    this.budget -= SAMPLE_COST * times.length;
    return this.continueFrom(snapshot, fromMicros, { parameters, script: [] }, (simulation) => {
      for (const micros of times) {
        while (pending[0] !== undefined && getEntryMicros(pending[0]) <= micros) {
          const entry = pending.shift()!;
          const atMicros = getEntryMicros(entry);
          const { atMs, ...given } = entry;
          simulation.runUntil(atMicros - 1);
          const command = translate(translator, given, this.viewBefore(atMicros), simulation.view);
          if (command === undefined) continue;
          simulation.schedule({ atMicros, command });
          script.push({ atMs, ...command });
        }
        samples.push(this.sample(simulation, micros));
      }
      return { omitted, parameters, script, opening: samples[0]!, samples, last: simulation.snapshot() };
    });
  }
}

/** Aims a command at the matching process. If the replay lacks its message, it hits the next one of that kind. */
function translate(
  translator: CommandTranslator,
  command: Command,
  view: WorldView,
  replayView: WorldView,
): Command | undefined {
  const translation = translator.translate(command, view, replayView);
  if ('command' in translation) return translation.command;
  const { message, ...rest } = command;
  const original = view.inFlight().find(({ id }) => id === message);
  if (original === undefined) return undefined;
  const { from, to } = original;
  return translate(translator, { ...rest, kind: original.message.kind, from, to }, view, replayView);
}
