import type { Session } from '../../playback/session.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { asGiven, isBlind } from './round.ts';

/** The rounds of a visit in which the person saw the sizes, with their scores. */
const visits = new WeakMap<Session, Map<Scenario, number>>();

const jobsOf = (round: Scenario): string => {
  const { seed, speed, parameters, script } = asGiven(round);
  return JSON.stringify([seed, speed, { ...parameters, showSizes: true }, script]);
};

export function keepRound(session: Session, round: Scenario, seconds: number): void {
  if (!isBlind(round)) visits.set(session, new Map(visits.get(session)).set(round, seconds));
}

/** The person's best score on the same jobs in another round of this visit. */
export function bestBefore(session: Session, round: Scenario): number | undefined {
  const others = [...(visits.get(session) ?? [])].filter(
    ([other]) => other !== round && jobsOf(other) === jobsOf(round),
  );
  return others.length === 0 ? undefined : Math.min(...others.map(([, seconds]) => seconds));
}
