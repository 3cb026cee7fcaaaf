import { maxOf } from '#common/utils/math.ts';
import { createSimulation } from '#engine/simulation/kernel/simulation.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { HOUR_MS } from '#engine/simulation/scenarios/commands.ts';
import { isDuration } from '#engine/simulation/scenarios/parameters.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { runUntil, type Task } from '#runs/forks/task.ts';
import type { MetricSample } from '#runs/playback/metricSamples.ts';
import { viewingToMicros } from '#runs/playback/playground.ts';
import { isFelt, listTroubles, readValue, takeSample } from '#runs/playback/scoreboard.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';

/** How a run without actions has gone by `atMicros`. An `idle` one has done no work. */
export type Health = { readonly atMicros: Micros } & (
  | { readonly kind: 'healthy' | 'idle' }
  | { readonly kind: 'unhealthy'; readonly outcome: Outcome; readonly amount: number }
);

/** In viewing time. */
const MIN_CHECK_MS = 300_000;
/** A slow system is checked for this many of its longest time, but for at most an hour. */
const CHECKED_DURATIONS = 10;
/** A busy system's check ends at the first sample after this many events. */
const MAX_CHECK_EVENTS = 100_000;
/** In viewing time. */
const SAMPLE_MS = 1_000;

function getCheckMicros({ world, scenario, playground }: Run): Micros {
  const times = world.parameters.filter((one) => isDuration(one) && playground.normalDay.includes(one.name));
  const longestMs = maxOf([0, ...times.map(({ name }) => Number(scenario.parameters[name]))]);
  const slowMicros = msToMicros(Math.min(HOUR_MS, CHECKED_DURATIONS * longestMs));
  return Math.max(viewingToMicros(scenario, MIN_CHECK_MS), slowMicros);
}

/** Runs the starting parameters without any action, and judges them by the meters' own limits. */
export function* checkHealth(run: Run): Task<Health> {
  const { world, scenario, playground } = run;
  const { parameters, seed, start } = scenario;
  const outcomes = playground.outcomes.filter(isFelt);
  const simulation = createSimulation({
    world: world.kernel,
    parameters,
    seed,
    start,
    script: [],
    folds: world.metrics,
  });
  const endMicros = getCheckMicros(run);
  const stepMicros = viewingToMicros(scenario, SAMPLE_MS);
  const samples: MetricSample[] = [];
  while (simulation.nowMicros < endMicros && simulation.eventCount < MAX_CHECK_EVENTS) {
    yield* runUntil(simulation, Math.min(endMicros, simulation.nowMicros + stepMicros));
    samples.push(takeSample(world, outcomes, simulation));
  }
  // The first half lets the system start, for example by electing a leader.
  return judge(outcomes, samples.slice(Math.floor(samples.length / 2)));
}

function judge(outcomes: readonly Outcome[], samples: readonly MetricSample[]): Health {
  const periods = samples.map((to) => ({ from: samples[0]!, to }));
  const troubled = periods.findLast((period) => listTroubles(outcomes, period).length > 0);
  if (troubled !== undefined) {
    const outcome = listTroubles(outcomes, troubled)[0]!;
    return { kind: 'unhealthy', atMicros: troubled.to.atMicros, outcome, amount: readValue(outcome, troubled.to) };
  }
  const last = samples.at(-1)!;
  const hasWorked = outcomes.some((outcome) => outcome.kind === 'done' && readValue(outcome, last) > 0);
  return { kind: hasWorked ? 'healthy' : 'idle', atMicros: last.atMicros };
}
