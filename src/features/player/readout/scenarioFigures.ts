import { getSampleMicros } from '../../../playback/alarms.ts';
import { MetricSampler } from '../../../playback/metricSamples.ts';
import {
  describeWindow,
  formatOutcome,
  getScoreMicros,
  type Period,
  readAmount,
  readValue,
  takeSample,
} from '../../../playback/scoreboard.ts';
import type { Session } from '../../../playback/session.ts';
import { applyTerms } from '../../../simulation/scenarios/terms.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { sumBy } from '../../../utils/math.ts';
import type { Outcome } from '../../../worlds/shared/picture/outcome.ts';

/** Ten seconds of viewing. */
const MAX_WINDOW_SAMPLES = 20;

/**
 * What a scenario's status says while it names no harm: the recent work and the current wait. The headline has the totals,
 * so an idle run gets no sentence.
 */
export function describeFigures(side: Session): string {
  const { scenario, world } = side.getState();
  const { outcomes } = getPlayground(scenario);
  const period = readRecentPeriod(side, outcomes);
  if (period.from.atMicros === period.to.atMicros) return '';
  const done = sumBy(outcomes, (outcome) => (outcome.kind === 'done' ? Math.max(0, readAmount(outcome, period)) : 0));
  const waits = outcomes.filter(
    (outcome) => outcome.kind === 'waiting' && outcome.limit !== undefined && readValue(outcome, period.to) > 0,
  );
  if (done === 0 && waits.length === 0) return '';
  const work = `${outcomes[0]!.describe!(done)} ${describeWindow(period)}.`;
  const durations = waits
    .filter(({ unit }) => unit === 'ms')
    .map((outcome) => `${outcome.label}: ${formatOutcome(outcome, readValue(outcome, period.to))}.`);
  return applyTerms(world, [work, ...durations].join(' '));
}

const samplers = new WeakMap<Session, { readonly outcomes: readonly Outcome[]; readonly sampler: MetricSampler }>();

/** It is at most the later half of the run, so that its work is not the total again. */
function readRecentPeriod(side: Session, outcomes: readonly Outcome[]): Period {
  if (samplers.get(side)?.outcomes !== outcomes) {
    const labels = outcomes.map(({ label }) => label);
    const sampler = new MetricSampler(labels, undefined, (world, run) => takeSample(world, outcomes, run).values);
    samplers.set(side, { outcomes, sampler });
  }
  const state = side.getState();
  const stepMicros = getSampleMicros(state.scenario);
  const toMicros = getScoreMicros(state);
  const fromMicros = toMicros - stepMicros * Math.min(MAX_WINDOW_SAMPLES, Math.floor(toMicros / stepMicros / 2));
  const [from, to] = samplers.get(side)!.sampler.read(state.world, side.history(), [fromMicros, toMicros]);
  return { from: from!, to: to! };
}
