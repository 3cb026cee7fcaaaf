import type { StandardFix } from '#engine/failures/failure.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { withChanges } from './changes.ts';
import { withoutAssumedRetries } from './logEvidence.ts';
import type { Match } from './matches.ts';
import { listStandardFixes } from './standardFixes.ts';
import { type Focus, getHarms, withFocus } from './summary.ts';
import { type Baseline, runTrial, type Trial } from './trial.ts';

/** A standard fix and its replay. */
export type TriedFix = {
  readonly id: string;
  readonly match: Match;
  readonly changes: Parameters;
  readonly trial: Trial;
  /** Set if the trial measured another harm than the one asked about. */
  readonly proxy?: Baseline | undefined;
};

export const isComplete = ({ trial, proxy }: TriedFix): boolean => trial.outcome === 'ends' && proxy === undefined;
export const isWorking = ({ trial }: TriedFix): boolean =>
  trial.outcome !== 'noEffect' && trial.outcome !== 'backfires';
export const isInconclusive = ({ trial }: TriedFix): boolean =>
  trial.outcome === 'notChecked' && trial.because !== 'tooLong';
export const awaitsJob = ({ trial }: TriedFix): boolean =>
  trial.outcome === 'notChecked' && (trial.because === 'firstJob' || trial.because === 'longJob');

/** Replays the fixes of all specific failures, and of general ones until there is an answer. */
export function tryFixes(matches: readonly Match[], baseline: Baseline, onsetMs: number, isViolation: boolean) {
  const tried: TriedFix[] = [];
  let advised: Match | undefined;
  for (const match of matches) {
    // A violated guarantee is never explained as normal while a specific failure is present.
    const isSettled = advised !== undefined || tried.some(isWorking) || (isViolation && !matches[0]!.failure.isGeneral);
    if (match.failure.isGeneral && isSettled) break;
    for (const fix of listStandardFixes(match, baseline.run, onsetMs)) {
      const { id, changes } = fix;
      const isTried = tried.some((other) => other.id === id || sortedJson(other.changes) === sortedJson(changes));
      if (!isTried) tried.push({ id, match, changes, ...judgeFix(fix, baseline) });
    }
    if (match.advice !== undefined) advised ??= match;
  }
  return { tried, advised };
}

/** Replays a fix. If it has no effect on the harm, it is judged by the one that it is `measuredBy`. */
function judgeFix(fix: StandardFix, baseline: Baseline): Pick<TriedFix, 'trial' | 'proxy'> {
  const changed = withChanges(baseline.run.scenario, fix.changes);
  const trial = withoutAssumedRetries(baseline, runTrial(baseline, changed, fix));
  const proxy = trial.outcome === 'noEffect' ? findProxy(fix, baseline) : undefined;
  return proxy === undefined ? { trial } : { trial: runTrial(proxy, changed, fix), proxy };
}

function findProxy({ measuredBy }: StandardFix, { run, harm: asked, focus }: Baseline): Baseline | undefined {
  const harm =
    typeof measuredBy === 'object' ? measuredBy : getHarms(run.world, run.scenario).find(({ id }) => id === measuredBy);
  if (harm === undefined || harm.id === asked.id) return undefined;
  // A question about one wait already has the right measure.
  if (focus?.unit === 'ms' && harm.unit === 'ms') return undefined;
  if (typeof measuredBy !== 'object') return { run, harm };
  const traced: Focus = { ...measuredBy, case: { about: { kind: 'run' }, atMicros: 0 } };
  return { run: withFocus(run, traced), harm, focus: traced };
}
