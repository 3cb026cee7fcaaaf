import { withDisplayNames } from '../simulation/scenarios/names.ts';
import type { Scenario, ScenarioEntry } from '../simulation/scenarios/types.ts';
import { hitCommandsOf, isGivenBy, missedCommandsOf, missedSentence } from './folds.ts';
import type { Frame, SessionState } from './types.ts';

/** Roles that one alone can have. Any other means somebody out of several: a busy worker, a random one. */
const ONE_ALONE = /(^|-)leader$|^candidate$|^holder-of:/;

const targetOf = ({ target }: ScenarioEntry): string => String(target);

/** Whom an entry of the script has hit, by name. */
export const hitBy = (entry: ScenarioEntry, frame: Frame): string | undefined =>
  hitCommandsOf(frame).find((one) => isGivenBy(entry, one))?.address;

/** The scenario of a run with those called by name whom its commands hit, so that a run beside it loses the same worker. */
export function withTargetsOf(frontier: Frame, scenario: Scenario): Scenario {
  const script = scenario.script.map((entry) => {
    const address = ONE_ALONE.test(targetOf(entry)) ? undefined : hitBy(entry, frontier);
    return address === undefined ? entry : { ...entry, target: address };
  });
  return { ...scenario, script };
}

type Shown = Pick<SessionState, 'world' | 'scenario' | 'frame'>;

/** Why the latest command did something else in one of two runs than in the other; undefined where it did the same. */
export function whyNotTheSame(first: Shown, second: Shown): string | undefined {
  const { world, scenario } = first;
  if (scenario.compare === undefined) return undefined;
  for (const entry of scenario.script.toReversed()) {
    const [here, there] = [first, second].map(
      ({ frame }) => missedCommandsOf(frame).find((one) => isGivenBy(entry, one))?.reason,
    );
    if (here !== undefined && there === undefined) return missedSentence(first, 'first', here);
    if (here === undefined && there !== undefined) return missedSentence(first, 'second', there);
    const [a, b] = [first, second].map(({ frame }) => hitBy(entry, frame));
    if (a === undefined || b === undefined || a === b) continue;
    const role = withDisplayNames(world, targetOf(entry))
      .replaceAll('-', ' ')
      .replace(/^(any|an?|the) /, '');
    const { compare } = scenario;
    return `Each run has its own ${role}: ${withDisplayNames(world, a)} in “${compare.first.label}”, ${withDisplayNames(world, b)} in “${compare.second.label}”.`;
  }
  return undefined;
}
