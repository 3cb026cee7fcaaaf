import { getSampleMicros } from '../../playback/alarms.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import { EventLimitError, type Simulation } from '../../simulation/kernel/simulation.ts';
import type { Micros, ScriptEntry } from '../../simulation/kernel/types.ts';
import { MAX_TWIN_EVENTS } from '../../simulation/scenarios/eventLimit.ts';
import { setsRow } from '../../simulation/scenarios/fixRows.ts';
import { toKernelScript } from '../../simulation/scenarios/scenario.ts';
import { type Difference, measure, selectClear } from '../differences.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import { type Sample, type Samples, takeSample } from '../samples.ts';
import { getTallies, type Tally } from '../tallies.ts';
import { runUntil, type Task } from '../task.ts';
import { CommandTranslator, type MissingTarget } from './commandTranslator.ts';
import { type FixChange, findFixChange, isSameChange } from './fixChange.ts';

/** In viewing time. It bounds the backlog of a run that nobody fixes. */
const MAX_TWIN_MS = 120_000;

type TwinEnd = MissingTarget | { readonly kind: 'limit' };

/** What a change under *Fix it* has done, up to some moment. */
export type TwinResult = {
  readonly change: FixChange;
  /** The user's run. The first sample is from just before the change, and the others are at the meters' moments. */
  readonly samples: Samples;
  /** The twin at the same moments. */
  readonly twinSamples: Samples;
  readonly gain: Difference | undefined;
  readonly price: Difference | undefined;
  /** No tally differs at all. */
  readonly isSame: boolean;
  /** Set once the twin has stopped. */
  readonly end: TwinEnd | undefined;
};

/** The run without one change under *Fix it*. It gets the user's other commands at the same instants. */
export class Twin {
  private readonly samples: Sample[] = [];
  private readonly twinSamples: Sample[] = [];
  private readonly tallies: readonly Tally[];
  private readonly task = this.play();
  /** The moment of the sample in progress, or of the one at which the twin stopped. */
  private nextMicros: Micros;
  /** The twin depends on the script up to here. */
  private playedMicros: Micros;
  private end: TwinEnd | 'error' | undefined;

  private constructor(
    private run: PlaygroundRun,
    readonly change: FixChange,
  ) {
    this.tallies = getTallies(run);
    this.nextMicros = change.atMicros - 1;
    this.playedMicros = change.atMicros - 1;
  }

  /** The run's twin at a moment. That is `previous`, unless the change is another, or an edit has altered what it played. */
  static of(run: PlaygroundRun, viewMicros: Micros, previous?: Twin): Twin | undefined {
    const change = findFixChange(run, viewMicros);
    if (change === undefined) return undefined;
    if (!previous?.isValidFor(run, change)) return new Twin(run, change);
    previous.run = run;
    return previous;
  }

  /** Plays until it has every sample before `viewMicros`. The task can be abandoned: the next one continues its work. */
  *catchUp(viewMicros: Micros): Task {
    while (this.end === undefined && this.nextMicros < viewMicros) {
      try {
        this.end = this.task.next().value ?? undefined;
      } catch (error) {
        this.end = error instanceof EventLimitError ? { kind: 'limit' } : 'error';
      }
      yield;
    }
  }

  /** Call it after `catchUp`. Undefined if the twin has thrown by that moment. */
  read(viewMicros: Micros): TwinResult | undefined {
    const end = this.nextMicros < viewMicros ? this.end : undefined;
    if (end === 'error' || this.samples.length === 0) return undefined;
    const { change, run } = this;
    const samples = this.samples.filter(({ atMicros }) => atMicros < viewMicros);
    const twinSamples = this.twinSamples.slice(0, samples.length);
    const differences = this.tallies.map((tally) => measure(tally, samples, twinSamples));
    const chosen = change.rows.map(({ option }) => option);
    const replaced = change.rows.flatMap(({ previous }) => previous ?? []);
    const { gains, prices } = selectClear(run, differences, chosen, replaced);
    const isSame = differences.every(({ tally, amount, other }) => tally.isOptional || amount === other);
    return { change, samples, twinSamples, gain: gains[0], price: prices[0], isSame, end };
  }

  private isValidFor(run: PlaygroundRun, change: FixChange): boolean {
    if (run.history !== this.run.history || !isSameChange(change, this.change)) return false;
    const toPast = ({ scenario, world }: PlaygroundRun) =>
      JSON.stringify(toKernelScript(scenario, world).filter(({ atMicros }) => atMicros <= this.playedMicros));
    return run.scenario.script === this.run.scenario.script || toPast(run) === toPast(this.run);
  }

  private *play(): Task<TwinEnd> {
    const { history, world, scenario } = this.run;
    const stepMicros = getSampleMicros(scenario);
    const endMicros = this.change.atMicros + viewingToMicros(scenario, MAX_TWIN_MS);
    const translator = new CommandTranslator(world.kernel);
    const fork = history.fork(this.playedMicros, { folds: world.metrics, script: [], maxEvents: MAX_TWIN_EVENTS });
    while (this.nextMicros <= endMicros) {
      for (const { atMicros, command } of this.takeDueEntries()) {
        yield* runUntil(fork, atMicros - 1);
        const translation = translator.translate(command, history.peek(atMicros - 1).view, fork.view);
        if ('missing' in translation) return translation.missing;
        fork.schedule({ atMicros, command: translation.command });
      }
      yield* runUntil(fork, this.nextMicros);
      this.addSamples(fork);
      this.nextMicros = (Math.floor(this.nextMicros / stepMicros) + 1) * stepMicros;
      yield;
    }
    return { kind: 'limit' };
  }

  private takeDueEntries(): readonly ScriptEntry[] {
    const { run, change, playedMicros, nextMicros } = this;
    this.playedMicros = nextMicros;
    return toKernelScript(run.scenario, run.world)
      .filter(({ atMicros }) => atMicros > playedMicros && atMicros <= nextMicros)
      .filter(({ command }) => !change.rows.some(({ row }) => setsRow(command, row)));
  }

  private addSamples(fork: Simulation): void {
    this.twinSamples.push(takeSample(this.run, fork));
    this.samples.push(takeSample(this.run, this.run.history.peek(fork.nowMicros)));
  }
}
