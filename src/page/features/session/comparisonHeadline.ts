import { formatCounted } from '#common/format/format.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { Frame, SessionState } from '#runs/playback/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { getPlayground } from '../../state/worldModules.ts';

/** A smaller difference may be luck. */
const MIN_CLEAR_SHARE = 0.2;

/** What clients notice, the gravest first. */
const KINDS: readonly Outcome['kind'][] = ['wrong', 'failed', 'refused', 'done'];

const readMetric = (id: string, { metrics }: { readonly metrics: ReadonlyMap<string, MetricValue> }): number =>
  metrics.get(id)?.value ?? 0;

const readOutcome = (outcome: Outcome, frame: Frame): number => outcome.read?.(frame) ?? readMetric(outcome.id, frame);

const differsClearly = (a: number, b: number): boolean => Math.abs(a - b) > MIN_CLEAR_SHARE * Math.max(a, b);

/** The metrics that the scenario's short headline reads, found by spying on `Map.get`. */
export function listHeadlineMetrics({ world, scenario }: Pick<SessionState, 'world' | 'scenario'>): readonly string[] {
  const ids: string[] = [];
  const metrics = new Map<string, MetricValue>();
  metrics.get = (id) => void ids.push(id);
  world.headline(scenario.headline ?? '', metrics, true);
  return ids;
}

/**
 * The gravest count that tells two runs apart, if their headline doesn't. The library's comparisons keep theirs, because
 * their questions are about it.
 */
export function findDifferingOutcome(first: SessionState, second: SessionState): Outcome | undefined {
  const { scenario, edited } = first;
  if (!edited && getLoadedPreset(scenario.preset)?.compare !== undefined) return undefined;
  const [a, b] = [first.frontier, second.frontier];
  if (listHeadlineMetrics(first).some((id) => differsClearly(readMetric(id, a), readMetric(id, b)))) return undefined;
  const counts = getPlayground(scenario).outcomes.filter(({ limit, unit }) => limit === undefined && !unit);
  return KINDS.flatMap((kind) => counts.filter((outcome) => outcome.kind === kind)).find((outcome) =>
    differsClearly(readOutcome(outcome, a), readOutcome(outcome, b)),
  );
}

/** One side's number, at the moment in view. */
export const formatSideHeadline = ({ world, scenario, frame }: SessionState, outcome: Outcome | undefined): string =>
  outcome
    ? applyTerms(world, formatCounted(readOutcome(outcome, frame), outcome.noun, outcome.plural))
    : world.headline(scenario.headline ?? '', frame.metrics, true);
