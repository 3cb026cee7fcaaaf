import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { createFreePlay } from '../../../../common/programs/freePlay.ts';
import type { Level } from '../../../../common/programs/program.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { Director, type Goal, type Scene } from './director.ts';
import * as lessons from './lessons.ts';
import * as longLogs from './longLogScenes.ts';
import { appliesJobs, copiesJobs, electsLeader, keepsLeader } from './progress.ts';
import { repairBudget } from './repairBudget.ts';
import { ELECTION_RULES } from './rules/elections.ts';
import { LOG_RULES } from './rules/logs.ts';
import { listBreaches } from './rules/rule.ts';
import { logSafety, noCrash } from './safety.ts';
import * as scenes from './scenes.ts';
import * as timing from './timingScenes.ts';
import { electionSafety, needsMajority, winsWithMajority } from './votes.ts';

type RaftLevel = Level<ReplicatedQueue>;

/** Ten times slower than a real cluster, so that it can be watched in real time. Without jitter, no message overtakes another. */
const parameters = {
  clients: 0,
  workload: 'nothing',
  delivery: 'atMostOnce',
  clientTimeoutMs: 60_000,
  electionTimeoutMinMs: 1_500,
  electionTimeoutMaxMs: 3_000,
  linkJitterMs: 0,
  diskSyncMs: 0,
} as const satisfies ParamOverrides<ReplicatedQueue>;

const ELECTION_CHECKS = [noCrash, electionSafety, electsLeader, keepsLeader];
const LOG_CHECKS = [noCrash, electionSafety, logSafety, electsLeader, keepsLeader];
const COMMIT_CHECKS = [...LOG_CHECKS, appliesJobs];

export const RULES = [...ELECTION_RULES, ...LOG_RULES];

const UNRELIABLE = { linkJitterMs: 150, messageDuplicationProbability: 0.1 };

type Run = { readonly scene: Scene; readonly servers?: number; readonly network?: typeof UNRELIABLE };

type Staging = {
  readonly goal: Goal;
  readonly checks: RaftLevel['checks'];
  /** How many seeds take `runs` in turns. Released links depend on both, so neither may change. */
  readonly rotatingSeeds: number;
  /** The first is the one that learners watch, so it's short. */
  readonly runs: readonly Run[];
  /** One further seed each. Append new runs here. */
  readonly addedRuns?: readonly Run[];
};

/** Spreads the seeds over 61 to 100 ms, so that a round trip takes up to 0.2 s. */
const getLinkMs = (seed: number): number => 100 - ((seed * 7) % 40);

const getLevelIndex = (id: string): number => levels.findIndex((level) => level.id === id);

function stage(
  lesson: typeof lessons.MAJORITY,
  { goal, checks, rotatingSeeds, runs, addedRuns = [] }: Staging,
): RaftLevel {
  const hasReached = (id: string) => getLevelIndex(id) <= getLevelIndex(lesson.id);
  const exploitsVotes = (seed: number) => seed > rotatingSeeds && hasReached(lessons.RESTART.id);
  const getRun = (seed: number) => addedRuns[seed - rotatingSeeds - 1] ?? runs[(seed - 1) % runs.length]!;
  const hasJobs = goal === 'copies' || goal === 'commits';
  return {
    ...lesson,
    checks,
    listWarnings: (run) =>
      listBreaches(
        run,
        RULES.filter(({ level }) => hasReached(level)),
      ),
    seedCount: rotatingSeeds + addedRuns.length,
    untilMs: 60_000,
    parameters: { ...parameters, clients: hasJobs ? 1 : 0 },
    getParameters(seed) {
      const { servers = 3, network } = getRun(seed);
      return { servers, linkMs: getLinkMs(seed), ...network };
    },
    getScript: () => [],
    direct: (view, seed) => new Director(view, seed, goal, exploitsVotes(seed)).play(getRun(seed).scene),
  };
}

export const levels: readonly RaftLevel[] = [
  stage(lessons.MAJORITY, {
    goal: 'votes',
    checks: [noCrash, needsMajority, winsWithMajority],
    rotatingSeeds: 6,
    runs: [
      { scene: scenes.minority, servers: 5 },
      { scene: scenes.minority, servers: 4 },
      { scene: scenes.bareMajority },
      { scene: scenes.bareMajority, servers: 4 },
      { scene: scenes.bareMajority, servers: 5 },
      { scene: scenes.minority },
    ],
    addedRuns: [{ scene: timing.longMinority }, { scene: timing.longMinority, servers: 5 }],
  }),
  stage(lessons.ONE_VOTE, {
    goal: 'leader',
    checks: [noCrash, electionSafety, electsLeader],
    rotatingSeeds: 6,
    runs: [{ scene: scenes.rivals }, { scene: scenes.rivals, servers: 5 }, { scene: scenes.rivals, servers: 4 }],
    addedRuns: [{ scene: timing.missedTerms }],
  }),
  stage(lessons.HEARTBEATS, {
    goal: 'leader',
    checks: ELECTION_CHECKS,
    rotatingSeeds: 6,
    runs: [{ scene: scenes.deposed }, { scene: scenes.lateRequest }, { scene: scenes.firstIsDown }],
  }),
  stage(lessons.SPLIT_VOTE, {
    goal: 'leader',
    checks: ELECTION_CHECKS,
    rotatingSeeds: 11,
    runs: [
      { scene: scenes.tie },
      { scene: scenes.lateVote },
      { scene: scenes.tieWithoutOne, servers: 4 },
      { scene: scenes.votesInTwoTerms, servers: 5 },
    ],
    addedRuns: [
      { scene: timing.slowVoter, servers: 5 },
      { scene: timing.slowVoters, servers: 5 },
    ],
  }),
  stage(lessons.RESTART, {
    goal: 'leader',
    checks: ELECTION_CHECKS,
    rotatingSeeds: 6,
    runs: [{ scene: scenes.voterRestarts }, { scene: scenes.winnerRestarts }],
    addedRuns: [{ scene: timing.contestedTerm }, { scene: timing.contestedLeader }, { scene: timing.missedTerms }],
  }),
  stage(lessons.REPLICATE, {
    goal: 'copies',
    checks: [...LOG_CHECKS, copiesJobs],
    rotatingSeeds: 6,
    runs: [
      { scene: scenes.twoJobs },
      { scene: scenes.followerRestarts },
      { scene: scenes.followerRestarts, servers: 5 },
    ],
    addedRuns: [{ scene: timing.slowFollower }],
  }),
  stage(lessons.COMMIT, {
    goal: 'commits',
    checks: COMMIT_CHECKS,
    rotatingSeeds: 5,
    runs: [
      { scene: scenes.noQuorum },
      { scene: scenes.noQuorum, servers: 4 },
      { scene: longLogs.backlog },
      { scene: scenes.noQuorum, servers: 5 },
      { scene: longLogs.backlog, servers: 5 },
    ],
  }),
  stage(lessons.REPAIR, {
    goal: 'commits',
    checks: [...COMMIT_CHECKS, repairBudget],
    rotatingSeeds: 10,
    runs: [
      { scene: scenes.divergedLongAgo },
      { scene: scenes.diverged },
      { scene: scenes.missedJobs },
      { scene: scenes.logKeepsLength },
      { scene: scenes.logShrinks },
      { scene: longLogs.longSharedPrefix },
      { scene: longLogs.longStaleTail },
    ],
  }),
  stage(lessons.OLD_LOG, {
    goal: 'commits',
    checks: COMMIT_CHECKS,
    rotatingSeeds: 6,
    runs: [
      { scene: scenes.shortLog },
      { scene: scenes.longOldLog },
      { scene: scenes.deposedByOldLog },
      { scene: scenes.voteAfterRefusal, servers: 5 },
    ],
    addedRuns: [{ scene: timing.higherTermOlderLog }, { scene: timing.outdatedRequest }],
  }),
  stage(lessons.FIGURE_8, {
    goal: 'commits',
    checks: COMMIT_CHECKS,
    rotatingSeeds: 6,
    runs: [
      { scene: scenes.figure8 },
      { scene: scenes.figure8WithNewJob },
      { scene: longLogs.longFigure8 },
      { scene: scenes.figure8, servers: 5 },
    ],
  }),
  stage(lessons.BAD_DAY, {
    goal: 'commits',
    checks: COMMIT_CHECKS,
    rotatingSeeds: 26,
    runs: [
      { scene: scenes.overtaken },
      { scene: scenes.slowReplies },
      { scene: scenes.staleProgress, servers: 5 },
      { scene: scenes.staleReplies, servers: 5 },
      { scene: scenes.chaos, network: UNRELIABLE },
      { scene: scenes.chaos, servers: 5, network: UNRELIABLE },
      { scene: scenes.chaos, network: UNRELIABLE },
      { scene: scenes.chaos, network: UNRELIABLE },
      { scene: longLogs.repairWithoutSpare },
      { scene: longLogs.busyRepair },
      { scene: scenes.heartbeatBeforeTail },
      { scene: longLogs.staleTailAfterBatch },
      { scene: longLogs.staleTailFarBack },
      { scene: longLogs.pipelinedFigure8 },
      { scene: scenes.overlappingRetry },
      { scene: longLogs.repeatedBatch },
      { scene: longLogs.deposedDuringCatchUp },
      { scene: longLogs.lateBatch },
    ],
    addedRuns: [
      { scene: timing.thenBareMajority(timing.unrepairedFollower), servers: 5 },
      { scene: timing.thenBareMajority(timing.longOutage) },
      { scene: timing.thenBareMajority(scenes.chaos), network: UNRELIABLE },
      { scene: timing.longLostQuorum },
      { scene: timing.longLostQuorum, servers: 5 },
    ],
  }),
];

export const freePlay: RaftLevel = {
  ...createFreePlay<ReplicatedQueue>(levels, {
    // Timeouts of up to 3 s have normally elected a leader by then.
    opensAtMs: 4_000,
    untilMs: 120_000,
    parameters: {
      ...parameters,
      servers: 5,
      clients: 1,
      workload: 'jobs',
      operationIntervalMs: 2_000,
      clientTimeoutMs: 3_000,
      linkMs: 80,
    },
    checks: COMMIT_CHECKS,
  }),
  idea: 'Kill the leader while it takes jobs. Restart it later, and watch its log catch up.',
};
