import { getSampleMicros } from '../../playback/alarms.ts';
import { withActions } from '../../playback/editableScenario.ts';
import { withLogReplayEnded } from '../../playback/logReplay.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import type { Simulation } from '../../simulation/kernel/simulation.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { MAX_TRIAL_EVENTS } from '../../simulation/scenarios/eventLimit.ts';
import { toKernelScript } from '../../simulation/scenarios/scenario.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import { readRise, type Sample, type Samples, takeSample } from '../samples.ts';
import { getTallies, type Tally } from '../tallies.ts';
import { runUntil, type Task } from '../task.ts';
import type { Move } from './moves.ts';

/** In viewing time. */
const DEFAULT_TRIAL_MS = 30_000;

/** What follows if the user makes some moves right after the first sample. */
export type Trial = { readonly moves: readonly Move[]; readonly samples: Samples };

type Period = {
  /** When the moves are made. Defaults to the moment of the question. */
  readonly fromMicros?: Micros;
  /** How many trial lengths it lasts beyond the question. Defaults to one. */
  readonly lengths?: number;
};

type Fork = { simulation?: Simulation; readonly samples: Sample[]; hasThrown?: true };

/** Plays the trials of one question. It caches their forks, so a longer trial continues a shorter one. */
export class Trials {
  readonly lengthMicros: Micros;
  readonly tallies: readonly Tally[];
  private readonly forks = new Map<string, Fork>();

  constructor(
    readonly run: PlaygroundRun,
    readonly nowMicros: Micros,
  ) {
    this.lengthMicros = viewingToMicros(run.scenario, run.playground.trialMs ?? DEFAULT_TRIAL_MS);
    this.tallies = getTallies(run);
  }

  /** Undefined if the fork throws, or reaches its event limit. */
  *play(moves: readonly Move[], { fromMicros = this.nowMicros, lengths = 1 }: Period = {}): Task<Trial | undefined> {
    const key = JSON.stringify([fromMicros, moves.map(({ commands }) => commands)]);
    const fork = this.forks.get(key) ?? { samples: [] };
    this.forks.set(key, fork);
    const endMicros = this.nowMicros + lengths * this.lengthMicros;
    try {
      fork.simulation ??= this.startFork(moves, fromMicros);
      if (!fork.hasThrown) yield* this.sampleUntil(fork.simulation, fork.samples, endMicros);
    } catch {
      fork.hasThrown = true;
    }
    if (!fork.samples.some(({ atMicros }) => atMicros >= endMicros)) return undefined;
    return { moves, samples: fork.samples.filter(({ atMicros }) => atMicros <= endMicros) };
  }

  get hasDropped(): boolean {
    return [...this.forks.values()].some(({ hasThrown }) => hasThrown);
  }

  /** Whether a total has risen in any trial so far. */
  hasSeenRise(metricId: string): boolean {
    return [...this.forks.values()].some(({ samples }) => samples.length > 0 && readRise(samples, metricId) > 0);
  }

  /** The script is edited as *Try it* will edit it. */
  private startFork(moves: readonly Move[], fromMicros: Micros): Simulation {
    const { run, nowMicros } = this;
    const { history, world } = run;
    const commands = withLogReplayEnded(
      moves.flatMap((move) => move.commands),
      world,
      history.peek(fromMicros).view.parameters,
    );
    const { scenario } = withActions(run, fromMicros + 1, commands, nowMicros);
    const script = toKernelScript(scenario, world).filter(({ atMicros }) => atMicros > fromMicros);
    return history.fork(fromMicros, { folds: world.metrics, script, maxEvents: MAX_TRIAL_EVENTS });
  }

  private *sampleUntil(simulation: Simulation, samples: Sample[], endMicros: Micros): Task {
    if (samples.length === 0) samples.push(takeSample(this.run, simulation));
    while (simulation.nowMicros < endMicros) {
      yield* runUntil(simulation, Math.min(simulation.nowMicros + getSampleMicros(this.run.scenario), endMicros));
      samples.push(takeSample(this.run, simulation));
    }
  }
}
