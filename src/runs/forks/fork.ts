import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import type { Fold, Micros, ScriptEntry, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { readAmount, takeSample } from '../playback/scoreboard.ts';
import type { PlaygroundRun } from './playgroundRun.ts';

export type ForkSample = MetricSample & {
  /** By outcome id, the cases since the fork's start whose work was under way by then. */
  readonly leftovers: ReadonlyMap<string, number>;
};

/** From a fork's start to a later moment. */
export type ForkPeriod = {
  readonly from: MetricSample;
  readonly to: ForkSample;
  /** The meters at its end, if `to` has their peaks. */
  readonly end?: MetricSample;
  /** A look ahead has shown that its work has stopped for good. */
  readonly hasStopped?: boolean;
};

/** A copy of the run from some moment on, which follows only `script`. */
export function createFork(run: PlaygroundRun, fromMicros: Micros, script: readonly ScriptEntry[], maxEvents: number) {
  const { history, world } = run;
  const { outcomes } = run.playground;
  const recorder: Fold<ChunkedVector<TraceEntry>> = {
    id: 'forkEntries',
    entryKinds: outcomes.flatMap(({ leftovers }) => leftovers?.entryKinds ?? []),
    start: emptyVector(),
    step: (entries, entry) => entries.append(entry),
  };
  const simulation = history.fork(fromMicros, {
    folds: [...world.metrics, recorder],
    script,
    maxEvents,
    seed: run.scenario.seed,
  });
  const from = takeSample(world, outcomes, simulation);
  const getMoment = () => ({ view: simulation.view, fold: <S>(id: string) => simulation.foldState<S>(id) });

  function sample(): ForkSample {
    const to = takeSample(world, outcomes, simulation);
    const entries = simulation.foldState<ChunkedVector<TraceEntry>>(recorder.id).toArray();
    const leftovers = new Map<string, number>();
    for (const outcome of outcomes) {
      const rise = readAmount(outcome, { from, to });
      if (outcome.leftovers && rise > 0)
        leftovers.set(outcome.id, Math.min(rise, outcome.leftovers.count({ ...getMoment(), entries }, rise)));
    }
    return { ...to, leftovers };
  }
  return { simulation, from, sample, getMoment };
}
