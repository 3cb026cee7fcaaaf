import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Directions, type Director, ROUND_TRIP_MS, type Scene } from './director.ts';

/* Scenes in which one kind of message is slow, or one server falls behind. They give the rules something to check. */

/** A reply that's this late still arrives within the shortest election timeout. */
const SLOW_VOTE_MS = 1_250;
/** Longer than the interval between two heartbeats. */
const SLOW_REPLY_MS = 600;
/** Enough for another server to win the term first. */
const SLOW_REQUEST_MS = 2_000;
/** Longer than any election timeout, after which a leader without a quorum may step down. */
const SILENCE_MS = 3_600;
/** At two heartbeats per second, this fills a window of 64 requests. */
const OUTAGE_MS = 33_000;

/** A server misses two terms, and only a refusal tells it so. */
export const missedTerms: Scene = function* (director, a, b, c) {
  yield* director.isolate(a);
  yield* director.elect(b);
  yield* director.elect(c);
  yield* director.isolate(director.leads(b) ? b : c);
  yield { do: 'elect', target: a };
  yield { forMs: 1_250 };
  yield* director.reconnect();
  yield* director.elect(b);
};

/** A candidate's only voter is slow enough to be asked twice, while the others elect a leader. */
export const slowVoter: Scene = function* (director, a, b, c) {
  yield* director.campaign(a);
  yield* director.isolate(a, b);
  yield* director.hold('requestVoteReply', b, a, SLOW_VOTE_MS);
  yield { do: 'elect', target: c };
  yield { forMs: SLOW_VOTE_MS + 2 * ROUND_TRIP_MS };
};

/** One vote arrives in time, and two in the next election. That one's only voter gets the old request last. */
export const slowVoters: Scene = function* (director, a, b, c) {
  yield* director.campaign(a);
  yield* director.hold('requestVote', a, c, SLOW_VOTE_MS);
  for (const voter of director.others(a, b, c)) yield* director.hold('requestVoteReply', voter, a, SLOW_VOTE_MS);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.campaign(a);
  for (const to of director.others(a, c)) yield { do: 'cut', from: a, to, bothWays: false };
  yield { forMs: SLOW_VOTE_MS };
};

/** Starts an election whose requests stay in flight, and whose candidate keeps waiting for them. */
function* campaignSlowly(director: Director, candidate: Address, delayMs: number): Directions {
  yield* director.slowClock(candidate);
  yield* director.campaign(candidate);
  for (const to of director.others(candidate))
    if (director.findMessage('requestVote', candidate, to)) yield* director.hold('requestVote', candidate, to, delayMs);
  yield* director.isolate(candidate);
}

/** While a rival's request is on its way, the winner's voter restarts and then times out. */
export const contestedTerm: Scene = function* (director, a, rival, voter) {
  yield* campaignSlowly(director, rival, SLOW_REQUEST_MS);
  yield* director.campaign(a);
  yield { forMs: ROUND_TRIP_MS, until: () => director.findMessage('requestVoteReply', voter, a) !== undefined };
  yield* director.crash(voter);
  yield { do: 'cut', from: a, to: voter, bothWays: false };
  yield* director.restart(voter);
  yield { forMs: ROUND_TRIP_MS };
  yield { do: 'elect', target: voter };
  yield { forMs: ROUND_TRIP_MS };
  yield* director.restoreClock(rival);
};

/** While a rival's request is on its way, the winner sends a heartbeat and then loses its quorum. */
export const contestedLeader: Scene = function* (director, a, rival, voter) {
  yield* campaignSlowly(director, rival, SLOW_REQUEST_MS + SILENCE_MS);
  yield* director.elect(a);
  yield { forMs: ROUND_TRIP_MS };
  yield { do: 'cut', from: a, to: voter };
  yield { forMs: SILENCE_MS };
  yield* director.restoreClock(rival);
};

/** A candidate's log is up to date when it asks, but not when its request arrives. */
export const outdatedRequest: Scene = function* (director, a, _, candidate) {
  yield* director.elect(a);
  yield* director.isolate(a);
  yield* campaignSlowly(director, candidate, SLOW_VOTE_MS);
  yield* director.commit(a);
  yield* director.isolate(a);
  yield { forMs: SLOW_VOTE_MS };
  yield* director.restoreClock(candidate);
};

/** A follower's replies take longer than a heartbeat, so it confirms the same job twice. */
export const slowFollower: Scene = function* (director, a, b) {
  yield* director.elect(a);
  yield { do: 'slowLink', from: b, to: a, byMs: SLOW_REPLY_MS, bothWays: false };
  yield* director.submit(a);
  yield { forMs: 2_200 };
};

/** Of the two servers that remain, one has the higher term, and the other has the newer log. */
export const higherTermOlderLog: Scene = function* (director, a, b, c) {
  yield* director.elect(a);
  yield* director.isolate(a);
  yield* director.campaign(c);
  yield* director.isolate(c);
  yield* director.commit(a, b);
  yield* director.crash(a);
  yield* director.reconnect();
  yield* director.agree();
};

/** A follower is down while its entry is overwritten everywhere else, and its old leader is elected again. */
export const unrepairedFollower: Scene = function* (director, a, b, c) {
  yield* director.elect(a);
  yield* director.isolate(a, b);
  yield* director.submit(a);
  yield { forMs: 1_700, until: () => director.hasLastJob(b) };
  yield { forMs: ROUND_TRIP_MS };
  yield* director.crash(b);
  yield* director.elect(c);
  yield* director.reconnect();
  yield* director.commit(c, a);
  yield* director.elect(a);
};

/** Many requests to one follower time out. */
export const longOutage: Scene = function* (director, a, b) {
  yield* director.elect(a);
  yield* director.crash(b);
  yield* director.submit(a);
  yield { forMs: OUTAGE_MS };
};

/** The largest minority holds elections for so long that it could give up on its peers. */
export const longMinority: Scene = function* (director, a, candidate) {
  const minority = director.servers.slice(1, director.majority);
  const hasLeader = () => minority.some(director.leads);
  yield* director.elect(a);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.isolate(...minority);
  // Their elections don't matter, and would only make the run slower.
  yield* director.crash(...director.others(a, ...minority));
  yield { forMs: OUTAGE_MS, until: hasLeader };
  if (hasLeader()) return;
  yield* director.campaign(candidate);
  yield { forMs: 2 * ROUND_TRIP_MS };
};

/** A leader has a job, but only the largest minority, for so long that it could give up on its peers or on the job. */
export const longLostQuorum: Scene = function* (director, a) {
  yield* director.elect(a);
  yield* director.commit(a);
  yield* director.crash(...director.servers.slice(director.majority - 1));
  yield* director.submit(a);
  yield { forMs: OUTAGE_MS };
  // Some leaders only count copies when they get a job.
  if (director.leads(a) && director.hasLastJob(a)) yield* director.submit(a);
  yield { forMs: SLOW_REPLY_MS + ROUND_TRIP_MS };
  yield* director.crash(a);
};

/** After the scene, a bare majority must make progress before the rest is healed. */
export const thenBareMajority = (scene: Scene): Scene =>
  function* (director, ...servers) {
    yield* scene(director, ...servers);
    yield* director.agreeWithBareMajority();
  };
