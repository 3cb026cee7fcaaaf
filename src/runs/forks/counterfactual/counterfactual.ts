import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import type { Micros, ScriptEntry } from '#engine/simulation/kernel/types.ts';
import { MAX_COUNTERFACTUAL_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { getSampleMicros } from '../../playback/alarms.ts';
import type { MetricSample } from '../../playback/metricSamples.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import { isFelt, readValue } from '../../playback/scoreboard.ts';
import { compare, type Difference } from '../comparison.ts';
import { selectEffect } from '../effect.ts';
import { createFork, type ForkSample } from '../fork.ts';
import { isConfounded, listGestures } from '../gestures.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import { runUntil, type Task } from '../task.ts';
import { CommandTranslator, type MissingTarget } from './commandTranslator.ts';
import { type FixChange, findFixBefore, findFixChange, getScriptWithout, isSameChange } from './fixChange.ts';

/** In viewing time. It bounds the backlog of a run that nobody fixes. */
const MAX_COUNTERFACTUAL_MS = 120_000;

type CounterfactualEnd = MissingTarget | { readonly kind: 'limit' };

/** What a fix or a repair has done, up to some moment. */
export type CounterfactualResult = {
  readonly change: FixChange;
  /** The user's run. The first sample is from just before the change, and the others are at the meters' moments. */
  readonly samples: readonly MetricSample[];
  /** The counterfactual at the same moments. */
  readonly counterfactualSamples: readonly MetricSample[];
  /** The outcomes since the change. */
  readonly differences: readonly Difference[];
  /** Set once the counterfactual has stopped. */
  readonly end: CounterfactualEnd | undefined;
};

/** The run without one fix or repair. It gets the user's other commands at the same instants. */
export class Counterfactual {
  private readonly samples: ForkSample[] = [];
  private readonly counterfactualSamples: ForkSample[] = [];
  private readonly task = this.play();
  /** The moment of the sample in progress, or of the one at which the counterfactual stopped. */
  private nextMicros: Micros;
  /** The counterfactual depends on the script up to here. */
  private playedMicros: Micros;
  /** The scoreboard's instant, which gets a sample too. */
  private wantedMicros: Micros = 0;
  private end: CounterfactualEnd | 'error' | undefined;

  /** It can take the place of a repair. */
  private readonly fixBefore: Counterfactual | undefined;

  private constructor(
    private run: PlaygroundRun,
    readonly change: FixChange,
  ) {
    const fix = findFixBefore(run, change);
    this.fixBefore = fix && new Counterfactual(run, fix);
    this.nextMicros = change.atMicros - 1;
    this.playedMicros = change.atMicros - 1;
  }

  /** The run's counterfactual at a moment. That is `previous`, unless the change is another, or an edit has altered what it played. */
  static of(
    run: PlaygroundRun,
    viewMicros: Micros,
    previous?: Counterfactual,
    scoreMicros = viewMicros,
  ): Counterfactual | undefined {
    const change = findFixChange(run, viewMicros);
    if (change === undefined) return undefined;
    if (!previous?.isValidFor(run, change) || previous.hasSkipped(scoreMicros)) return new Counterfactual(run, change);
    previous.run = run;
    if (previous.fixBefore) previous.fixBefore.run = run;
    return previous;
  }

  /** Plays until it has a sample at `viewMicros`. The task can be abandoned: the next one continues its work. */
  *catchUp(viewMicros: Micros): Task {
    this.wantedMicros = viewMicros;
    if (this.fixBefore) yield* this.fixBefore.catchUp(viewMicros);
    while (this.end === undefined && (this.samples.at(-1)?.atMicros ?? -1) < viewMicros) {
      try {
        this.end = this.task.next().value ?? undefined;
      } catch (error) {
        this.end = error instanceof EventLimitError ? { kind: 'limit' } : 'error';
      }
      yield;
    }
  }

  /** Call it after `catchUp`. Undefined if the counterfactual has thrown by that moment. */
  read(viewMicros: Micros): CounterfactualResult | undefined {
    const end = this.nextMicros <= viewMicros ? this.end : undefined;
    if (end === 'error' || this.samples.length === 0) return undefined;
    const { change, run } = this;
    // The samples of earlier pauses are left out, because the run's link doesn't have them.
    const stepMicros = getSampleMicros(run.scenario);
    const isShown = ({ atMicros }: ForkSample, index: number) =>
      index === 0 || atMicros === viewMicros || (atMicros < viewMicros && atMicros % stepMicros === 0);
    const samples = this.samples.filter(isShown);
    const counterfactualSamples = this.counterfactualSamples.filter(isShown);
    const toPeriod = (all: readonly ForkSample[]) => ({ from: all[0]!, to: all.at(-1)! });
    const differences = compare(run.playground.outcomes, toPeriod(samples), toPeriod(counterfactualSamples), {
      chosen: change.gestures.flatMap(({ option }) => option ?? []),
      replaced: change.gestures.flatMap(({ replaced }) => replaced ?? []),
      isConfounded: isConfounded(run, change.atMicros - 1, samples.at(-1)!.atMicros),
    });
    const fix = this.fixBefore?.read(viewMicros);
    if (fix && !fix.end && this.givesWayTo(fix, differences)) return fix;
    return { change, samples, counterfactualSamples, differences, end };
  }

  /** A repair gives way if it has gained the clients nothing, or if it only ends the fault that has proved the fix. */
  private givesWayTo(fix: CounterfactualResult, differences: readonly Difference[]): boolean {
    const gained = selectEffect(fix.differences).gain?.outcome;
    if (gained === undefined) return false;
    if (!differences.some(({ outcome, gain }) => gain > 0 && isFelt(outcome))) return true;
    if (!['refused', 'failed', 'wrong'].includes(gained.kind)) return false;
    const faultMicros =
      listGestures(this.run, this.change.atMicros).findLast(({ kind }) => kind === 'fault')?.atMicros ?? 0;
    const index = fix.samples.findLastIndex(({ atMicros }) => atMicros < faultMicros);
    return (
      index >= 0 && readValue(gained, fix.samples[index]!) === readValue(gained, fix.counterfactualSamples[index]!)
    );
  }

  private hasSkipped(micros: Micros): boolean {
    const isPlayed = micros >= this.change.atMicros && micros < this.nextMicros;
    return (
      (isPlayed && !this.samples.some(({ atMicros }) => atMicros === micros)) ||
      this.fixBefore?.hasSkipped(micros) === true
    );
  }

  private isValidFor(run: PlaygroundRun, change: FixChange): boolean {
    if (run.history !== this.run.history || !isSameChange(change, this.change)) return false;
    if (run.tried?.atMs !== this.run.tried?.atMs) return false;
    if (this.fixBefore?.isValidFor(run, this.fixBefore.change) === false) return false;
    const toPast = ({ scenario, world }: PlaygroundRun) =>
      JSON.stringify(toKernelScript(scenario, world).filter(({ atMicros }) => atMicros <= this.playedMicros));
    return run.scenario.script === this.run.scenario.script || toPast(run) === toPast(this.run);
  }

  private *play(): Task<CounterfactualEnd> {
    const { world, scenario } = this.run;
    const stepMicros = getSampleMicros(scenario);
    const endMicros = this.change.atMicros + viewingToMicros(scenario, MAX_COUNTERFACTUAL_MS);
    const translator = new CommandTranslator(world.kernel);
    // The user's run is played again too, because its history doesn't record which work was under way.
    const own = createFork(this.run, this.playedMicros, [], MAX_COUNTERFACTUAL_EVENTS);
    const counterfactual = createFork(this.run, this.playedMicros, [], MAX_COUNTERFACTUAL_EVENTS);
    while (this.nextMicros <= endMicros) {
      const due = this.listDueEntries(getScriptWithout(this.run, this.change));
      for (const entry of this.listDueEntries(this.run.scenario.script)) own.simulation.schedule(entry);
      this.playedMicros = this.nextMicros;
      for (const { atMicros, command } of due) {
        for (const { simulation } of [own, counterfactual]) yield* runUntil(simulation, atMicros - 1);
        const translation = translator.translate(command, own.simulation.view, counterfactual.simulation.view);
        if ('missing' in translation) return translation.missing;
        counterfactual.simulation.schedule({ atMicros, command: translation.command });
      }
      for (const { simulation } of [own, counterfactual]) yield* runUntil(simulation, this.nextMicros);
      this.samples.push(own.sample());
      this.counterfactualSamples.push(counterfactual.sample());
      yield;
      this.nextMicros = Math.min(this.wantedMicros, (Math.floor(this.nextMicros / stepMicros) + 1) * stepMicros);
    }
    return { kind: 'limit' };
  }

  private listDueEntries(script: readonly ScenarioEntry[]): readonly ScriptEntry[] {
    const { run, playedMicros, nextMicros } = this;
    return toKernelScript({ ...run.scenario, script }, run.world).filter(
      ({ atMicros }) => atMicros > playedMicros && atMicros <= nextMicros,
    );
  }
}
