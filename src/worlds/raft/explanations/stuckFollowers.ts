import { type CatchUp, catchUps } from '../model/metrics/catchUps.ts';
import type { RaftHistory } from '../model/types.ts';

/** The followers that can't catch up at the end of the known run, the furthest behind first. */
export const getStuckFollowers = ({ recorded }: RaftHistory): readonly CatchUp[] =>
  recorded
    .fold<readonly CatchUp[]>(catchUps.id)
    .filter(({ stuckBy }) => stuckBy !== undefined)
    .toSorted((a, b) => b.lag - a.lag);

/** The snapshots that a follower has received since it began to catch up. */
export const getInstalledSnapshots = ({ follower, sinceMicros }: CatchUp, run: RaftHistory) =>
  run.all('snapshotInstalled', ({ address, atMicros }) => address === follower && atMicros >= sinceMicros);
