import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { describeMissedCommand, getMissedCommands, getResolvedCommands, isIssuedByEntry } from './folds.ts';
import type { Frame, SessionState } from './types.ts';

/** Roles that only one process can hold. Other roles pick one of several, such as a busy or a random worker. */
const UNIQUE_ROLE = /(^|-)leader$|^candidate$|^holder-of:/;

const getTarget = ({ target }: ScenarioEntry): string => String(target);

/** The address that a script entry's role resolved to. */
export const getResolvedAddress = (entry: ScenarioEntry, frame: Frame): string | undefined =>
  getResolvedCommands(frame).find((resolved) => isIssuedByEntry(entry, resolved))?.address;

/** Replaces roles in the script with the addresses they resolved to, so that a comparison run loses the same worker. */
export function withResolvedTargets(frontier: Frame, scenario: Scenario): Scenario {
  const script = scenario.script.map((entry) => {
    // A command without a target, such as stopping all consumers, also reaches processes, but accepts no address.
    const isKept = entry.target === undefined || UNIQUE_ROLE.test(getTarget(entry));
    const address = isKept ? undefined : getResolvedAddress(entry, frontier);
    return address === undefined ? entry : { ...entry, target: address };
  });
  return { ...scenario, script };
}

type SideState = Pick<SessionState, 'world' | 'scenario' | 'frame'>;

/** Explains the latest command that had different effects in the two runs. Returns undefined if there is none. */
export function describeTargetMismatch(first: SideState, second: SideState): string | undefined {
  const { world, scenario } = first;
  if (scenario.compare === undefined) return undefined;
  for (const entry of scenario.script.toReversed()) {
    const [firstReason, secondReason] = [first, second].map(
      ({ frame }) => getMissedCommands(frame).find((missed) => isIssuedByEntry(entry, missed))?.reason,
    );
    if (firstReason !== undefined && secondReason === undefined)
      return describeMissedCommand(first, 'first', firstReason);
    if (firstReason === undefined && secondReason !== undefined)
      return describeMissedCommand(first, 'second', secondReason);
    const [a, b] = [first, second].map(({ frame }) => getResolvedAddress(entry, frame));
    if (a === undefined || b === undefined || a === b) continue;
    const role = withDisplayNames(world, getTarget(entry))
      .replaceAll('-', ' ')
      .replace(/^(any|an?|the) /, '');
    const { compare } = scenario;
    return `Each run has its own ${role}: ${withDisplayNames(world, a)} in “${compare.first.label}”, ${withDisplayNames(world, b)} in “${compare.second.label}”.`;
  }
  return undefined;
}
