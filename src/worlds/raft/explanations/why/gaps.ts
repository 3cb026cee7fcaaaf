import type { Micros } from '#engine/simulation/kernel/values.ts';
import type { Band } from '#engine/simulation/metrics/metric.ts';
import type { RaftHistory } from '../../model/types.ts';
import { type Elected, type Election, getTerm, hasNoWinner, isVote } from './clusterHistory.ts';

/** A period without a leader that a majority can follow, as the timeline shows it. */
export type Gap = Band & {
  readonly previous: Elected | undefined;
  readonly next: Elected | undefined;
  readonly elections: readonly Election[];
  /** The elections that nobody won. */
  readonly failed: readonly Election[];
};

/** "nobody led", which would be untrue of a gap in which a server led without a quorum. */
export const describeLeaderless = ({ hasStaleLeader }: Band): string =>
  hasStaleLeader ? 'no leader had a quorum' : 'nobody led';

export function findGapAt(atMicros: Micros, run: RaftHistory): Gap | undefined {
  const { bands } = run.recorded;
  const isWithin = (band: Band, { atMicros }: { atMicros: Micros }) =>
    band.fromMicros <= atMicros && atMicros < (band.toMicros ?? Number.POSITIVE_INFINITY);
  const index = bands.findIndex((band) => band.kind === 'nobody' && isWithin(band, { atMicros }));
  const band = bands[index];
  if (band === undefined) return undefined;
  const findElection = (neighbour: Band | undefined) =>
    neighbour?.term === undefined ? undefined : run.last('leaderElected', (entry) => getTerm(entry) === neighbour.term);
  const after = findElection(bands[index + 1]);
  const next = after?.atMicros === band.toMicros ? after : undefined;
  const elections = run.all('electionStarted', (entry) => isWithin(band, entry));
  const newestTerm = next === undefined ? Math.max(0, ...elections.map(getTerm)) : getTerm(next);
  const failed = elections.filter(
    (entry) => isVote(entry) && getTerm(entry) < newestTerm && hasNoWinner(getTerm(entry), run),
  );
  return { ...band, previous: findElection(bands[index - 1]), next, elections, failed };
}
