import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { isProgramRun } from '#engine/simulation/programs/protocol.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';

/** Whether the run's elections have cards. A learner's server has messages and reasons of its own. */
export const hasElections = ({ world, scenario }: Pick<SessionState, 'world' | 'scenario'>): boolean =>
  world.id === 'replicated-queue' && !isProgramRun(scenario);

/** The id of the election that a server started at this time, if it has a card. */
export function findElectionAt(session: Session, server: Address, micros: Micros): number | undefined {
  if (!hasElections(session.getState())) return undefined;
  return session
    .history()
    .eventLog.entries.find(
      ({ kind, address, atMicros }) => kind === 'electionStarted' && address === server && atMicros === micros,
    )?.id;
}
