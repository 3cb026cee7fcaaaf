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
import type { Command, Micros, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { recordRunCached } from '../analysis/recordRunCached.ts';
import { CommandTranslator } from '../forks/counterfactual/commandTranslator.ts';
import type { Run } from '../forks/gestures.ts';
import { getSampleMicros } from '../playback/alarms.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { viewingToMicros } from '../playback/playground.ts';
import { getOpeningMicros, readFigure, takeSample } from '../playback/scoreboard.ts';
import { type Action, withPartialRepairs } from './actions.ts';

/** The run with some actions left out, or a fix added. Running its script from the start gives the same figures. */
export type Replay = {
  readonly omitted: readonly Action[];
  readonly script: readonly ScenarioEntry[];
  /** The figures count from here. */
  readonly opening: MetricSample;
  /** The meters from the opening to the story's end, at the same moments in every replay. */
  readonly samples: readonly MetricSample[];
  /** The state at the story's end. */
  readonly last: SimulationSnapshot;
};

export type LookAhead = Pick<Replay, 'opening' | 'samples'>;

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
const EVENT_BUDGET = 180_000;
/** What reading the meters once costs, in events. */
const SAMPLE_COST = 4;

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
  private budget = EVENT_BUDGET;
  private readonly cache = new Map<string, Replay | undefined>();
  /** The actual run just before each instant at which a replay can leave it. */
  private readonly snapshots = new Map<Micros, SimulationSnapshot>();
  private readonly lookAheads = new Map<Replay, LookAhead | undefined>();
  private readonly reader: Simulation;

  constructor(
    readonly run: Run,
    readonly allActions: readonly Action[],
    readonly endMicros: Micros,
    readonly isOngoing = false,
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
    const missed = new Set<string>();
    this.actual = this.playActual((entry) => {
      if (isKind(entry, 'commandMissed'))
        missed.add(sortedJson({ atMs: microsToMs(entry.atMicros), ...entry.data.command }));
    });
    this.actions = allActions.filter(({ entries }) => entries.some((entry) => !missed.has(sortedJson(entry))));
    this.cost = this.actual.last.eventCount + SAMPLE_COST * this.times.length;
  }

  /** The period of a look ahead. */
  get aheadMicros(): Micros {
    return viewingToMicros(this.run.scenario, LOOK_AHEAD_MS);
  }

  /** How many more whole replays the budget allows. */
  get spareCount(): number {
    return Math.floor(this.budget / this.cost);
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

  withFix(commands: readonly Command[], omitted: readonly Action[]): Replay | undefined {
    const atMs = microsToMs(this.fixMicros);
    return this.tryToPlay(
      omitted,
      commands.map((command) => ({ atMs, ...command })),
    );
  }

  /** A replay up to a moment, with its trace and its guarantees. */
  record(untilMicros: Micros, { script }: Replay = this.actual): RecordedRun {
    return recordRunCached({ ...this.run.scenario, script, untilMs: microsToMs(untilMicros) }, this.run.world);
  }

  measure(outcome: Outcome, { opening, samples }: LookAhead): Figures {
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

  private playAhead({ opening, last, script }: Replay): LookAhead | undefined {
    const stepMicros = viewingToMicros(this.run.scenario, LOOK_AHEAD_MS / LOOK_AHEAD_SAMPLES);
    return this.continueFrom(last, this.endMicros + 1, script, (simulation) => ({
      opening,
      samples: Array.from({ length: LOOK_AHEAD_SAMPLES }, (_, index) =>
        this.sample(simulation, this.endMicros + (index + 1) * stepMicros),
      ),
    }));
  }

  private simulate(maxEvents: number, options: Pick<SimulationOptions, 'onEntry'> = {}): Simulation {
    const { world, scenario } = this.run;
    const { parameters, seed, start } = scenario;
    const script = toKernelScript(scenario, world);
    return createSimulation({
      world: world.kernel,
      parameters,
      seed,
      start,
      script,
      folds: world.metrics,
      maxEvents,
      ...options,
    });
  }

  private sample(simulation: Simulation, micros: Micros): MetricSample {
    simulation.runUntil(micros);
    return takeSample(this.run.world, this.run.playground.outcomes, simulation);
  }

  private playActual(onEntry: (entry: TraceEntry) => void): Replay {
    const { script } = this.run.scenario;
    const simulation = this.simulate(MAX_ANALYSED_EVENTS, { onEntry });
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
    }
    branchBefore(this.endMicros + 1);
    return { omitted: [], script, opening: samples[0]!, samples, last: simulation.snapshot() };
  }

  /** Plays on from a snapshot, with the world's own random faults. Undefined if the simulation throws. */
  private continueFrom<Result>(
    snapshot: SimulationSnapshot,
    fromMicros: Micros,
    script: readonly ScenarioEntry[],
    play: (simulation: Simulation) => Result,
  ): Result | undefined {
    const { world, scenario } = this.run;
    // A run without its fix can have far more events, as in a retry storm.
    const simulation = this.simulate(snapshot.eventCount + Math.max(2 * this.cost, EVENT_BUDGET / 4));
    const ahead = toKernelScript({ ...scenario, script }, world).filter(({ atMicros }) => atMicros >= fromMicros);
    simulation.restore({ ...snapshot, scriptIndex: 0 }, ahead);
    try {
      return play(simulation);
    } catch {
      return undefined;
    } finally {
      this.budget -= simulation.eventCount - snapshot.eventCount;
    }
  }

  private tryToPlay(omitted: readonly Action[], added: readonly ScenarioEntry[]): Replay | undefined {
    if (this.spareCount < 1) return undefined;
    const left = new Set(omitted.flatMap(({ entries }) => entries));
    const fromMicros = Math.min(...[...left, ...added].map(getEntryMicros));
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
    return this.continueFrom(this.snapshots.get(fromMicros)!, fromMicros, [], (simulation) => {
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
      return { omitted, script, opening: samples[0]!, samples, last: simulation.snapshot() };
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
