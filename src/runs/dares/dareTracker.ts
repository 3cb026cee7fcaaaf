import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Fold, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { MAX_TRIAL_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { findFirstScriptDifference } from '#engine/simulation/scenarios/runDifference.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { PlaygroundRun } from '../forks/playgroundRun.ts';
import type { Task } from '../forks/task.ts';
import { getSampleMicros } from '../playback/alarms.ts';
import type { RunView } from '../playback/history.ts';
import { readMetrics } from '../playback/metricSamples.ts';
import { type DareProgress, judge, openStage, preview } from './judge.ts';

const getSampleTime = (scenario: Scenario, index: number): Micros =>
  msToMicros(scenario.opensAtMs ?? 0) + index * getSampleMicros(scenario);

export const countSamplesBefore = (scenario: Scenario, micros: Micros): number =>
  Math.max(0, Math.ceil((micros - getSampleTime(scenario, 0)) / getSampleMicros(scenario)));

type Checkpoint = { readonly entryCount: number; readonly progress: readonly DareProgress[] };

/** Whether it counts that the run has solved a dare at this moment. */
type SolutionFilter = (dare: number, scenario: Scenario, micros: Micros) => boolean;

/** Judges a set-up's dares at any moment of a run. It takes each sample once, until an edit changes the run before it. */
export class DareTracker {
  private run: PlaygroundRun | undefined;
  /** One for each sample. */
  private checkpoints: Checkpoint[] = [];
  private entries: TraceEntry[] = [];
  /** A copy of the run at the last checkpoint, which adds to `entries`. */
  private replica: Simulation | undefined;
  private metrics: ReadonlyMap<string, number> | undefined;
  /** The tracker of the run itself never overtakes it, and the run has its own limit. */
  private maxEvents = Number.POSITIVE_INFINITY;
  private readonly counts: SolutionFilter;

  constructor(counts: SolutionFilter = () => true) {
    this.counts = counts;
  }

  /** A tracker for a copy of the run, which reuses the samples so far. It throws at a trial's event limit. */
  fork(): DareTracker {
    const copy = new DareTracker();
    copy.run = this.run;
    copy.checkpoints = [...this.checkpoints];
    copy.entries = [...this.entries];
    copy.maxEvents = MAX_TRIAL_EVENTS;
    return copy;
  }

  /** The task may be dropped at any point, and must be when the run is edited. The next one continues its work. */
  *read(run: PlaygroundRun, micros: Micros): Task<readonly DareProgress[]> {
    this.discardOutdated(run);
    this.run = run;
    const count = countSamplesBefore(run.scenario, micros);
    if (count === 0) return judgeOpening(run, run.history.peek(micros));
    while (this.checkpoints.length < count) {
      this.checkpoints.push(this.takeSample(run));
      yield;
    }
    return this.checkpoints[count - 1]!.progress;
  }

  /** Like `read`, but with the conditions' values at that very moment, so that they agree with a paused picture. */
  *readExactly(run: PlaygroundRun, micros: Micros): Task<readonly DareProgress[]> {
    const { scenario, playground, world } = run;
    const progress = yield* this.read(run, micros);
    const count = countSamplesBefore(scenario, micros);
    if (count === 0) return progress;
    const { entryCount } = this.checkpoints[count - 1]!;
    const entries = this.entries.slice(0, entryCount);
    const replica = this.createReplica(run, getSampleTime(scenario, count - 1), entries);
    const previousMetrics = readMetrics(world, replica);
    replica.runUntil(micros);
    const sample = {
      view: replica.view,
      metrics: readMetrics(world, replica),
      previousMetrics,
      entries,
      newEntries: entries.slice(entryCount),
      intervalMs: microsToMs(getSampleMicros(scenario)),
    };
    return playground.dares.map((dare, index) => preview(dare, progress[index]!, sample));
  }

  private discardOutdated({ history, scenario }: PlaygroundRun): void {
    const editMicros =
      history === this.run?.history ? findFirstScriptDifference(this.run.scenario.script, scenario.script) : 0;
    if (editMicros === undefined) return;
    this.checkpoints.splice(countSamplesBefore(scenario, editMicros));
    this.entries.splice(this.checkpoints.at(-1)?.entryCount ?? 0);
    this.replica = undefined;
    this.metrics = undefined;
  }

  private takeSample(run: PlaygroundRun): Checkpoint {
    const { scenario, playground, world } = run;
    const { entries } = this;
    const last = this.checkpoints.at(-1);
    this.replica ??= this.createReplica(run, last ? getSampleTime(scenario, this.checkpoints.length - 1) : 0, entries);
    const previousMetrics = this.metrics ?? readMetrics(world, this.replica);
    this.replica.runUntil(getSampleTime(scenario, this.checkpoints.length));
    this.metrics = readMetrics(world, this.replica);
    if (last === undefined) return { entryCount: entries.length, progress: judgeOpening(run, this.replica) };
    const sample = {
      view: this.replica.view,
      metrics: this.metrics,
      previousMetrics,
      entries,
      newEntries: entries.slice(last.entryCount),
      intervalMs: microsToMs(getSampleMicros(scenario)),
    };
    const progress = playground.dares.map((dare, index): DareProgress => {
      const before = last.progress[index]!;
      const next = judge(dare, before, sample);
      const isJustSolved = next !== before && next.solvedAtMicros !== undefined;
      if (isJustSolved && !this.counts(index, scenario, sample.view.nowMicros))
        return { ...openStage(dare, 0, sample), isReopened: true };
      return before.isReopened && next !== before ? { ...next, isReopened: true } : next;
    });
    return { entryCount: entries.length, progress };
  }

  private createReplica(
    { scenario, playground, world, history }: PlaygroundRun,
    fromMicros: Micros,
    entries: TraceEntry[],
  ): Simulation {
    const recorder: Fold<number> = {
      id: 'dareEntries',
      entryKinds: [...new Set(playground.dares.flatMap(({ entryKinds = [] }) => entryKinds))],
      start: entries.length,
      step: (_, entry) => entries.push(entry),
    };
    return history.fork(fromMicros, {
      folds: [...world.metrics, recorder],
      script: toKernelScript(scenario, world).filter(({ atMicros }) => atMicros > fromMicros),
      seed: scenario.seed,
      maxEvents: this.maxEvents,
    });
  }
}

const judgeOpening = ({ playground, world }: PlaygroundRun, run: RunView): readonly DareProgress[] =>
  playground.dares.map((dare) => openStage(dare, 0, { view: run.view, metrics: readMetrics(world, run), entries: [] }));
