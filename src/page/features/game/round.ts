import { hashText32 } from '#engine/simulation/kernel/mix32.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getJobCount, getRoundParams } from '../../state/gameRound.ts';

const isManualAssignment = ({ do: verb }: { readonly do: string }): boolean => verb === 'assign';

/** The round without the player's assignments, ready for a player or a policy. */
export const withoutAssignments = (scenario: Scenario): Scenario => ({
  ...scenario,
  script: scenario.script.filter((entry) => !isManualAssignment(entry)),
});

/** Whether the scenario already contains assignments, which makes it a replay. */
export const wasPlayed = ({ script }: Scenario): boolean => script.some(isManualAssignment);

/** Whether job sizes are hidden, so that the player knows no more than a policy. */
export const areSizesHidden = (scenario: Scenario): boolean => getRoundParams(scenario).showSizes === false;

export const withSizesShown = (round: Scenario, showSizes: boolean): Scenario => ({
  ...round,
  parameters: { ...round.parameters, showSizes },
});

/** The same for all who play these jobs with the same knowledge of their sizes, at any speed. */
export function getRoundKey(round: Scenario): string {
  const { seed, parameters, script } = withoutAssignments(withSizesShown(round, !areSizesHidden(round)));
  const settings = Object.entries(parameters).sort(([a], [b]) => (a < b ? -1 : 1));
  return `round ${hashText32(JSON.stringify([seed, settings, script]))}`;
}

/** Whether every job has been assigned by the current time. */
export const areAllJobsAssigned = ({ scenario, marks, viewMicros }: SessionState): boolean =>
  marks.filter((mark) => isManualAssignment(mark.command) && mark.atMicros <= viewMicros).length >=
  getJobCount(scenario);

/** The score, in whole seconds. */
export const toScoreSeconds = (totalWaitMs: unknown): number => Math.round(Number(totalWaitMs) / 1_000);

/** Title of the comparison offered after a round. */
export const POLICY_COMPARISON_TITLE = 'You beside least outstanding requests';

/**
 * Compares a played round with the least-busy policy on the same jobs. It omits the preset, so that it has no question.
 */
export function createPolicyComparison(round: Scenario): Scenario {
  const { format, world, seed, untilMs, parameters, speed, headline } = round;
  return {
    format,
    world,
    seed,
    untilMs,
    parameters,
    speed,
    headline,
    script: withoutAssignments(round).script,
    title: POLICY_COMPARISON_TITLE,
    actions: [],
    compare: {
      first: { label: 'You', script: round.script.filter(isManualAssignment) },
      second: { label: 'Least outstanding requests', parameters: { dispatchPolicy: 'leastBusy' } },
    },
  };
}
