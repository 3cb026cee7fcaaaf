import type { SessionState } from '../../playback/types.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getJobCount, getRoundParams } from '../../state/isRound.ts';

const isByHand = ({ do: verb }: { readonly do: string }): boolean => verb === 'assign';

/** The round without what was done by hand: to play it, or to let a policy do the same jobs. */
export const asGiven = (scenario: Scenario): Scenario => ({
  ...scenario,
  script: scenario.script.filter((entry) => !isByHand(entry)),
});

/** Whether it came with what somebody did: then it is watched. */
export const wasPlayed = ({ script }: Scenario): boolean => script.some(isByHand);

/** Whether all cards look alike: then a person knows no more than a policy. */
export const isBlind = (scenario: Scenario): boolean => getRoundParams(scenario).showSizes === false;

/** Whether every job has its worker: then the person has nothing left to decide. */
export const isAllGiven = ({ scenario, marks, viewMicros }: SessionState): boolean =>
  marks.filter((mark) => isByHand(mark.command) && mark.atMicros <= viewMicros).length >= getJobCount(scenario);

/** The score as it is said, in whole seconds. */
export const secondsOf = (totalWaitMs: unknown): number => Math.round(Number(totalWaitMs) / 1_000);

/** The page's own name for the comparison after a round. */
export const BESIDE_TITLE = 'You beside least busy first';

/** A round that was played, beside a policy that looks at the load, on the same jobs. It asks nothing, so it names no preset. */
export function besideAPolicy(round: Scenario): Scenario {
  const { format, world, seed, untilMs, parameters, speed, headline } = round;
  return {
    ...{ format, world, seed, untilMs, parameters, speed, headline },
    script: asGiven(round).script,
    title: BESIDE_TITLE,
    actions: [],
    compare: {
      first: { label: 'You', script: round.script.filter(isByHand) },
      second: { label: 'Least busy first', parameters: { dispatchPolicy: 'leastBusy' } },
    },
  };
}
