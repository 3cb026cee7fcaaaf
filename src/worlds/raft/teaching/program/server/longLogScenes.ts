import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Directions, type Director, ROUND_TRIP_MS, type Scene } from './director.ts';
import { REPAIR_BUDGET } from './repairBudget.ts';
import { reelectWithOldJobs } from './scenes.ts';

/*
 * Scenes for the mistakes that only show when a follower catches up in several batches. A fault follows each job that has
 * to wait for a long repair, because that stops the progress check's clock, which a slow but right program would exceed.
 */

/** More entries than fit into a batch of up to 20. */
const MANY_JOBS = 21;
/** Assumed if a program sends `MANY_JOBS` entries in one request, where a longer run is worth its time. */
const LARGE_BATCH = 32;
/** Few enough jobs to copy in time at one entry per heartbeat. */
const FEW = 6;

/** Gets jobs into the log of every running server. */
function* replicate(director: Director, leader: Address, jobCount: number): Directions {
  for (let left = jobCount; left > 0; left -= FEW) {
    yield* director.submit(leader, Math.min(left, FEW));
    yield* director.catchUp(leader);
  }
}

/** Lets a follower fall far behind, which shows how many entries the leader sends at a time. */
function* measureBatches(director: Director, leader: Address, follower: Address): Directions {
  yield* director.elect(leader);
  yield* director.crash(follower);
  yield* director.submit(leader, MANY_JOBS);
  yield* director.restart(follower);
  yield* director.catchUp(leader);
}

/** If a program sends everything in one request, more entries would only make the run longer. */
const getBatchSize = ({ largestBatch }: Director): number => (largestBatch < MANY_JOBS ? largestBatch : 1);

/** Starts a new term with the same leader. */
function* reelect(director: Director, leader: Address): Directions {
  yield* director.crash(leader);
  yield* director.restart(leader);
  yield* director.elect(leader);
}

/** The leader takes jobs that nobody else gets. Two terms later, the third server leads and must find where they begin. */
function* leaveStaleTail(director: Director, [a, b, c]: [Address, Address, Address], jobCount: number): Directions {
  yield* director.isolate(a);
  yield* director.submit(a, jobCount);
  yield* director.elect(b);
  yield* director.submit(b);
  yield* director.commit(b, c);
  yield* director.crash(b);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.reconnect();
  yield* director.elect(c);
}

/**
 * Jobs pile up while the leader has no quorum, and a reply about a one-digit index arrives once its log has a two-digit
 * length. Then each commit depends on the follower that catches up.
 */
export const backlog: Scene = function* (director, a, b) {
  yield* director.crash(...director.servers.slice(director.majority));
  yield* director.elect(a);
  yield* replicate(director, a, FEW);
  yield* director.hold('appendEntriesReply', b, a, 500);
  yield* director.crash(b);
  yield* director.submit(a, MANY_JOBS);
  yield { forMs: 700 };
  yield* director.restart(b);
  yield* director.catchUp(a);
  yield { forMs: ROUND_TRIP_MS };
};

/** The logs share more than the repair budget, but only a few entries in each term. */
export const longSharedPrefix: Scene = function* (director, a, b, c) {
  for (let shared = 0; shared <= REPAIR_BUDGET; shared += FEW) {
    yield* reelect(director, a);
    yield* replicate(director, a, FEW);
  }
  yield { forMs: ROUND_TRIP_MS };
  yield* leaveStaleTail(director, [a, b, c], 1);
};

/** A leader that backs up by term first sends batches that match, with the stale tail beyond them. */
export const longStaleTail: Scene = function* (director, a, b, c) {
  yield* director.elect(a);
  yield* replicate(director, a, MANY_JOBS);
  yield* leaveStaleTail(director, [a, b, c], MANY_JOBS);
  yield* director.catchUp(c);
};

/** A stale tail begins right after the first batch of a term. */
export const staleTailAfterBatch: Scene = function* (director, a, b, c) {
  yield* measureBatches(director, a, c);
  const sharedLength = director.saved(a).log.length + getBatchSize(director);
  yield* reelect(director, a);
  yield* replicate(director, a, sharedLength - director.saved(a).log.length);
  yield* leaveStaleTail(director, [a, b, c], 2);
};

/** The leader's log is far ahead of a stale tail, so a leader that backs up in strides lands well before that tail. */
export const staleTailFarBack: Scene = function* (director, a, b, c) {
  yield* director.elect(a);
  yield* replicate(director, a, MANY_JOBS);
  yield* director.isolate(a);
  yield* director.submit(a);
  yield* director.crash(a);
  yield* director.elect(b);
  // Strides are often powers of two, so one entry more makes the last stride overshoot the most.
  yield* replicate(director, b, 16);
  yield* director.commit(b, c);
  yield* director.crash(b);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.reconnect();
  yield* director.restart(a);
  yield* director.elect(c);
};

/** Many requests are refused together, so a leader that backs up for each one goes too far. */
export const busyRepair: Scene = function* (director, a, b, c) {
  yield* director.elect(a);
  yield* replicate(director, a, MANY_JOBS);
  yield* leaveStaleTail(director, [a, b, c], 2);
  yield* director.submit(c, MANY_JOBS);
  // Cut the link while the refusals are halfway back, so that any immediate retries are lost.
  yield { forMs: 1.5 * director.view.parameters.linkMs };
  yield { do: 'cut', from: c, to: a, bothWays: false };
  yield { forMs: ROUND_TRIP_MS };
};

/** The old jobs fill one batch, so they reach a majority just before the first entry of the leader's own term. */
export const longFigure8: Scene = function* (director, a, b, c) {
  yield* measureBatches(director, a, c);
  yield* reelectWithOldJobs(director, a, b, getBatchSize(director));
  yield* director.submit(a);
  yield* director.crash(b);
  yield* director.catchUp(a);
};

/** The same for a leader that sends several batches together. The batch with its own term's entry is held back. */
export const pipelinedFigure8: Scene = function* (director, a, b, c) {
  const findOwnTermBatch = () => {
    const flight = director.findMessage('appendEntries', a, c);
    if (flight?.message.kind !== 'appendEntries') return undefined;
    return flight.message.entries.at(-1)?.term === flight.message.term ? flight : undefined;
  };
  yield* measureBatches(director, a, c);
  yield* reelectWithOldJobs(director, a, b, getBatchSize(director));
  yield* director.submit(a);
  yield* director.crash(b);
  for (let held = 0; held < FEW && !director.hasLastJob(c); held++) {
    yield { forMs: 1_000, until: () => director.hasLastJob(c) || findOwnTermBatch() !== undefined };
    const batch = findOwnTermBatch();
    if (batch !== undefined) yield { do: 'delay', message: batch.id, byMs: 500 };
  }
};

/** More than two batches wait for the only follower. Its replies are slow, so the leader may repeat the first batch. */
export const repeatedBatch: Scene = function* (director, a, b, c) {
  yield* measureBatches(director, a, c);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.crash(b, c);
  const batchSize = director.largestBatch < MANY_JOBS ? director.largestBatch : LARGE_BATCH;
  yield* director.submit(a, 2 * batchSize + 1);
  yield { forMs: ROUND_TRIP_MS };
  yield { do: 'slowLink', from: b, to: a, byMs: 1_200, bothWays: false };
  yield* director.restart(b);
  yield { forMs: 1_100 };
  yield* director.crash(b);
  yield { forMs: 1_500 };
};

/** Leaves the follower more than a batch behind the commit index, and restarts it. */
function* fallBehind(director: Director, leader: Address, follower: Address): Directions {
  yield* measureBatches(director, leader, follower);
  yield* director.crash(follower);
  yield* replicate(director, leader, getBatchSize(director));
  yield* director.commit(leader);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.restart(follower);
}

/** The reply to a first batch arrives once its leader has been replaced, with more batches left to send. */
export const deposedDuringCatchUp: Scene = function* (director, a, b, c) {
  yield* fallBehind(director, a, c);
  // After a longer delay, a call with a short timeout would never see the reply.
  yield* director.hold('appendEntriesReply', c, a, ROUND_TRIP_MS);
  yield* director.crash(c);
  yield* director.elect(b);
  yield { forMs: 1_000 };
};

/** A first batch arrives once the follower has caught up without it, and a commit depends on that follower. */
export const lateBatch: Scene = function* (director, a, b, c) {
  yield* fallBehind(director, a, c);
  yield* director.crash(b);
  yield* director.hold('appendEntries', a, c, 2_000);
  yield* director.commit(a);
  yield* director.crash(a);
  yield { forMs: 2_000 };
};

/** The follower under repair has one of only two copies of the committed jobs, and the next commit depends on it too. */
export const repairWithoutSpare: Scene = function* (director, a, b, c) {
  yield* director.crash(c);
  yield* director.elect(a);
  yield* replicate(director, a, MANY_JOBS);
  yield* director.commit(a);
  yield* director.isolate(a);
  yield* director.submit(a, FEW);
  yield* director.crash(a);
  yield* director.restart(c);
  yield* director.elect(b);
  yield* director.isolate(b);
  yield* director.submit(b);
  yield* director.crash(b);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.isolate(c);
  yield* director.restart(a, b);
  yield* director.elect(b);
  yield* director.submit(b);
  yield* director.crash(c);
  yield* director.catchUp(b);
  yield* director.crash(a);
  yield { forMs: ROUND_TRIP_MS };
};
