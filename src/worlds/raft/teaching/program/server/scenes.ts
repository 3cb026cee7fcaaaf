import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Directions, type Director, PATIENCE_MS, ROUND_TRIP_MS, type Scene } from './director.ts';
import { DEFAULT_TIMEOUT_MS } from './runtime/rpc.ts';

/* Each scene provokes some classic mistakes. Until "Split vote", the director breaks every tie between timers. */

/** Elects the leader, and lets every server apply a job. */
function* begin(director: Director, leader: Address): Directions {
  yield* director.elect(leader);
  yield* director.commit(leader, ...director.servers);
}

/** Two servers ask for the same votes. Then a third needs them in the next term. */
export const rivals: Scene = function* (director, a, b, c) {
  yield { do: 'elect', target: a };
  yield { do: 'elect', target: b };
  yield { forMs: 1_000 };
  yield* director.elect(c);
};

/** Each side of a partition has a candidate. With four servers, neither side has a majority. */
export const minority: Scene = function* (director, a, b, c) {
  yield* director.isolate(a, b);
  yield { do: 'elect', target: a };
  yield { do: 'elect', target: c };
  yield { forMs: 1_600 };
};

/** Only a bare majority runs, and the peers that a candidate asks first never answer. */
export const bareMajority: Scene = function* (director) {
  const down = director.servers.toSorted().slice(0, -director.majority);
  yield* director.crash(...down);
  const candidate = director.others(...down)[0]!;
  yield { do: 'elect', target: candidate };
  yield { forMs: 1_600 };
  if (!director.leads(candidate)) return;
  // Let the unanswered calls return null. Without heartbeats, the others would start elections meanwhile.
  yield* director.crash(...director.others(candidate));
  yield { forMs: DEFAULT_TIMEOUT_MS };
};

/** A leader has a quiet spell, and is then cut off and replaced. */
export const deposed: Scene = function* (director, a, b) {
  yield { do: 'elect', target: a };
  yield { do: 'elect', target: b };
  yield { forMs: 5_000 };
  yield* director.isolate(a);
  yield { forMs: 800 };
  yield* director.elect(b);
  yield { forMs: 800 };
};

/** The first of everybody's peers never answers. */
export const firstIsDown: Scene = function* (director) {
  yield* director.crash('server-1');
  yield* director.elect(director.others('server-1')[0]!);
  yield { forMs: 7_000 };
};

/** The voter hears from the winner first, and then from the loser. */
export const lateRequest: Scene = function* (director, a, b, c) {
  yield { do: 'cut', from: a, to: b };
  yield { do: 'elect', target: b };
  yield* director.hold('requestVote', b, c, 1_000);
  yield* director.elect(a);
  yield { forMs: 1_000 };
  yield* director.reconnect();
  yield* director.elect(c);
};

/** All servers time out together. */
export const tie: Scene = function* (director) {
  for (const target of director.servers) yield { do: 'elect', target };
};

/** A tie in which the winner needs every running server's vote. */
export const tieWithoutOne: Scene = function* (director, a) {
  yield* director.crash(a);
  for (const target of director.others(a)) yield { do: 'elect', target };
  yield* director.agree();
};

/** A vote arrives once its candidate is in the next term. */
export const lateVote: Scene = function* (director, a, b, c) {
  yield { do: 'cut', from: a, to: b };
  yield { do: 'elect', target: a };
  yield* director.hold('requestVoteReply', c, a, 1_200);
  yield { do: 'cut', from: a, to: c, bothWays: false };
  yield* director.elect(b);
  yield { do: 'elect', target: a };
  yield { forMs: 1_000 };
};

/** A candidate gets one vote in each of two terms, which together would be a majority of five. */
export const votesInTwoTerms: Scene = function* (director, a, b, c) {
  for (const voter of [b, c]) {
    yield* director.isolate(a, voter);
    yield { do: 'elect', target: a };
    yield { forMs: 2 * ROUND_TRIP_MS };
  }
};

/** A voter restarts between two requests of the same term. */
export const voterRestarts: Scene = function* (director, a, b, c) {
  yield { do: 'cut', from: a, to: b };
  yield { do: 'elect', target: a };
  yield { forMs: 1_000, until: () => director.findMessage('requestVoteReply', c, a) !== undefined };
  yield* director.crash(c);
  yield { forMs: 500 };
  yield { do: 'cut', from: a, to: c };
  yield* director.restart(c);
  yield* director.elect(b);
};

/** The winner restarts, and is then asked for its vote in the term that it won. */
export const winnerRestarts: Scene = function* (director, a, b) {
  yield* director.isolate(b);
  yield* director.elect(a);
  yield* director.crash(a);
  yield { forMs: 500 };
  yield* director.reconnect();
  yield* director.restart(a);
  yield* director.elect(b);
};

/** The second job arrives while the first is in flight, so a leader may send the first twice. */
export const twoJobs: Scene = function* (director, a) {
  yield* director.elect(a);
  yield* director.submit(a);
  yield* director.submit(a);
};

/** A follower misses some jobs, and comes back to the same leader. */
export const followerRestarts: Scene = function* (director, a, b) {
  yield* director.elect(a);
  yield* director.agree();
  yield* director.crash(b);
  yield* director.submit(a, 3);
  yield { forMs: 700 };
};

/** The leader gets two jobs in a row. Then it keeps the smallest quorum, and then loses it. */
export const noQuorum: Scene = function* (director, a, b) {
  yield* director.elect(a);
  yield* director.submit(a);
  yield* director.commit(a);
  yield* director.crash(...director.servers.slice(director.majority));
  yield* director.agree();
  yield* director.crash(b);
  yield* director.submit(a);
  yield { forMs: 1_200 };
};

/** The old leader has jobs that nobody else has. It gets to speak first. */
const diverge = (electsAgain: boolean): Scene =>
  function* (director, a, b, c) {
    yield* begin(director, a);
    yield* director.isolate(a);
    yield* director.submit(a, 3);
    yield* director.elect(b);
    yield* director.submit(b);
    yield* director.commit(b, c);
    if (electsAgain) yield* director.elect(c);
    yield { do: 'cut', from: electsAgain ? c : b, to: a, bothWays: false };
    yield { do: 'heal', id: 'split' };
    yield { forMs: 700, until: () => !director.leads(a) };
    // A restart gives it a whole timeout to hear the new leader. It would win an election until "Old log".
    yield* director.crash(a);
    yield* director.reconnect();
    yield* director.restart(a);
    yield { forMs: 700 };
  };

export const divergedLongAgo = diverge(true);
export const diverged = diverge(false);

/** The leader's only follower replaces its stale entries with a single one, and crashes before it can save again. */
const replaceTail = (staleCount: number): Scene =>
  function* (director, a, b, c) {
    yield* begin(director, a);
    yield* director.isolate(a);
    yield* director.submit(a, staleCount);
    yield* director.crash(a);
    yield* director.elect(b);
    yield* director.crash(c);
    // The new leader may have added a no-op.
    if (director.saved(b).log.length < director.saved(a).log.length) yield* director.submit(b);
    yield { forMs: ROUND_TRIP_MS };
    yield* director.reconnect();
    yield* director.restart(a);
    yield* director.catchUp(b);
    yield* director.crash(a);
    yield { forMs: ROUND_TRIP_MS };
  };

export const logKeepsLength = replaceTail(1);
export const logShrinks = replaceTail(4);

/** A follower misses some jobs, and comes back to another leader. */
export const missedJobs: Scene = function* (director, a, b, c) {
  yield* director.crash(c);
  yield* director.elect(a);
  yield* director.submit(a, 3);
  yield* director.commit(a, b);
  yield* director.elect(b);
};

/** The server that has missed a job times out first, and its clock is fast, so it does so again and again. */
export const shortLog: Scene = function* (director, a, b, c) {
  yield* begin(director, a);
  yield* director.isolate(c);
  yield* director.commit(a);
  yield* disturb(director, c, a, b);
};

/** The server with the longest log has the oldest last entry. */
export const longOldLog: Scene = function* (director, a, b, c) {
  yield* begin(director, a);
  yield* director.isolate(a);
  yield* director.submit(a, 12);
  yield* director.elect(b);
  yield* director.commit(b);
  yield* director.crash(a);
  yield* disturb(director, a, b, c);
};

/** Only the deposed leader can win, and only if its timer runs again. */
export const deposedByOldLog: Scene = function* (director, a, b, c) {
  yield* begin(director, a);
  yield* director.isolate(c);
  yield* director.commit(a);
  yield { forMs: 3_000 };
  yield* director.crash(b);
  yield* director.reconnect();
  yield { do: 'elect', target: c };
  yield { forMs: 500 };
  yield { forMs: PATIENCE_MS, until: () => director.leads(a) || director.leads(c) };
};

/** Two voters learn a term from a candidate that they refuse. They vote in that term, restart, and are asked again. */
export const voteAfterRefusal: Scene = function* (director, a, b, behind, ...voters) {
  yield* begin(director, voters[0]!);
  yield* director.crash(behind);
  yield* director.commit(voters[0]!, a, b, ...voters);
  yield* director.isolate(b);
  yield { do: 'cut', from: behind, to: a };
  yield { do: 'cut', from: behind, to: b };
  yield* director.restart(behind);
  yield { do: 'elect', target: behind };
  yield* director.elect(a);
  yield* director.crash(a, ...voters);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.isolate(behind);
  yield* director.restart(...voters);
  yield* director.elect(b);
};

/** Leaves two servers running, of which the one that is behind times out three times as fast. */
function* disturb(director: Director, behind: Address, victim: Address, upToDate: Address): Directions {
  yield* director.crash(victim);
  yield* director.reconnect();
  yield* director.restart(behind);
  yield { do: 'skew', target: behind, ratePpm: 3_000_000 };
  yield { do: 'elect', target: behind };
  yield { forMs: PATIENCE_MS + 500, until: () => director.leads(behind) || director.leads(upToDate) };
  yield { do: 'skew', target: behind, ratePpm: 1_000_000 };
}

/** Figure 8 of the Raft paper: `a` leads again with old jobs, while `b` is cut off with a newer last entry. */
export function* reelectWithOldJobs(director: Director, a: Address, b: Address, jobCount: number): Directions {
  yield* begin(director, a);
  yield* director.isolate(a);
  yield* director.submit(a, jobCount);
  yield* director.elect(b);
  yield* director.isolate(b);
  yield* director.submit(b);
  yield { forMs: 1_500, until: () => !director.leads(a) };
  yield* director.elect(a);
}

export const figure8: Scene = function* (director, a, b) {
  yield* reelectWithOldJobs(director, a, b, 1);
  yield { forMs: 1_500 };
};

/** The leader has a job of its own term by the time that it hears about the old job's copy. */
export const figure8WithNewJob: Scene = function* (director, a, b, c) {
  yield* reelectWithOldJobs(director, a, b, 1);
  yield* director.crash(b);
  yield* director.catchUp(a);
  yield* director.hold('appendEntriesReply', c, a, 500);
  yield* director.crash(c);
  yield* director.submit(a);
  yield { forMs: 700 };
};

/** The second job overtakes a heartbeat and the first job. */
export const overtaken: Scene = function* (director, a, b, c) {
  yield* begin(director, a);
  yield* director.crash(c);
  yield* director.hold('appendEntries', a, b, 1_200);
  yield* director.submit(a);
  yield* director.hold('appendEntries', a, b, 1_200);
  yield* director.commit(a);
  // This keeps the leader from repairing the damage, and the follower from learning what's committed.
  yield* director.crash(a);
  yield { forMs: 1_200 };
};

/** A delayed job arrives after the next one was refused, so the leader's retry overlaps the follower's log. */
export const overlappingRetry: Scene = function* (director, a, b) {
  yield* begin(director, a);
  yield* director.submit(a);
  yield* director.hold('appendEntries', a, b, 2 * director.view.parameters.linkMs);
  yield* director.commit(a, b);
};

/** Replies about one job arrive once the leader has the next. */
export const slowReplies: Scene = function* (director, a, b, c) {
  yield* begin(director, a);
  yield* director.crash(c);
  yield { do: 'slowLink', from: b, to: a, byMs: 1_200, bothWays: false };
  yield* director.submit(a);
  yield { forMs: 1_100 };
  yield { do: 'cut', from: a, to: b, bothWays: false };
  yield* director.submit(a);
  yield { forMs: 1_500 };
};

/** A follower with a stale tail accepts a heartbeat, and its reply arrives once the leader has a job at that index. */
export const heartbeatBeforeTail: Scene = function* (director, a, b, c) {
  yield* begin(director, a);
  yield* director.isolate(a);
  yield* director.submit(a);
  yield* director.crash(a);
  yield { forMs: ROUND_TRIP_MS };
  yield* director.reconnect();
  yield* director.restart(a);
  yield* director.elect(b);
  yield* director.hold('appendEntriesReply', a, b, 500);
  yield* director.crash(a, c);
  yield* director.submit(b);
  yield { forMs: 700 };
};

/** A leader is elected again, after its entries were overwritten. It may remember, or only now hear, that one server had them. */
const comeback = (delayMs: number): Scene =>
  function* (director, a, b, c, d) {
    yield* director.elect(a);
    yield* director.isolate(a, b);
    yield* director.submit(a, 2);
    yield { forMs: 1_700, until: () => director.hasLastJob(b) };
    yield { do: 'slowLink', from: b, to: a, byMs: delayMs, bothWays: false };
    yield* director.submit(a);
    yield { forMs: 600, until: () => director.hasLastJob(b) };
    yield { forMs: ROUND_TRIP_MS };
    yield* director.elect(c);
    // Leave the new log one entry shorter than the old one, so that the next term begins at the stale index.
    const jobCount = director.saved(a).log.length - director.saved(c).log.length - 1;
    yield* director.reconnect();
    if (jobCount > 1) yield* director.submit(c, jobCount - 1);
    yield* director.commit(c);
    yield { forMs: 1_500, until: () => director.hasLastJob(a) };
    yield* director.elect(a);
    yield* director.crash(...director.others(a, d!));
    yield* director.submit(a);
    yield { forMs: delayMs + 600 };
  };

export const staleProgress = comeback(1);
export const staleReplies = comeback(3_500);

const CHAOS_ROUNDS = 8;

/** Random faults. A new leader gets jobs, and often a fault while it replicates them. */
export const chaos: Scene = function* (director) {
  const { servers, pick, leads } = director;
  yield { do: 'set', parameter: 'messageLossProbability', value: 0.1 };
  for (let round = 0; round < CHAOS_ROUNDS; round++) {
    const target = pick(servers);
    yield* director.restart(target);
    if (!leads(target)) yield { do: 'elect', target };
    yield { forMs: 700, until: () => leads(target) };
    for (const leader of servers.filter(leads)) yield* director.submit(leader, pick([1, 1, 2, 5]));
    yield { forMs: pick([50, 200, 500]) };
    const victim = pick([target, target, pick(servers)]);
    yield* pick([director.crash(victim), director.isolate(victim), director.reconnect()]);
    yield* director.restart(...director.others(victim));
  }
  yield { do: 'set', parameter: 'messageLossProbability', value: 0 };
};
