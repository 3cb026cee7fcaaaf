import type { Session } from '../../playback/session.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { areSizesHidden, withoutAssignments } from './round.ts';

/** Scores per session, for rounds played with visible job sizes. */
const scoresBySession = new WeakMap<Session, Map<Scenario, number>>();

const getJobsKey = (round: Scenario): string => {
  const { seed, speed, parameters, script } = withoutAssignments(round);
  return JSON.stringify([seed, speed, { ...parameters, showSizes: true }, script]);
};

export function recordScore(session: Session, round: Scenario, seconds: number): void {
  if (!areSizesHidden(round)) scoresBySession.set(session, new Map(scoresBySession.get(session)).set(round, seconds));
}

/** The best score of another round with the same jobs in this session. */
export function getPreviousBest(session: Session, round: Scenario): number | undefined {
  const others = [...(scoresBySession.get(session) ?? [])].filter(
    ([other]) => other !== round && getJobsKey(other) === getJobsKey(round),
  );
  return others.length === 0 ? undefined : Math.min(...others.map(([, seconds]) => seconds));
}
