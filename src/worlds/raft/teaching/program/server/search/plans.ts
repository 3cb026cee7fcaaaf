import { draw } from '#engine/simulation/kernel/random.ts';
import { MAX_SEED } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { FaultPlan } from '../../../../../common/programs/faultPlan.ts';
import { getMajoritySize } from '../../../../model/protocol/index.ts';
import { countJobs, sumWaitsMs } from './checkPlan.ts';
import { AIMED_FAULTS, type Move, type Target } from './moves.ts';

/*
 * Creates random plans from rounds of a few moves. Nothing here is aimed at a particular bug.
 *
 * Each plan leaves out about half of the options of every choice, so that its faults don't undo each other, and a rare
 * combination can come up several times in a row. This is swarm testing (Groce et al., ISSTA 2012).
 */

const FAULTS = ['crash', 'reboot', 'outage', 'timeOut', 'isolate', 'split', 'cut', 'slow', 'hold'] as const;
const DELAYS_MS = [500, 1_200, 3_000, 6_000];
/** From faults in quick succession to a few long ones, after which a program may give up on a peer or a job. */
const PACES_MS = [
  [0, 100, 300],
  [0, 200, 600],
  [0, 200, 600, 1_500],
  [200, 600, 1_500],
  [200, 600, 2_000, 6_000],
  [200, 2_000, 12_000, 60_000],
];
/** From elections alone to a backlog that needs several batches. */
const LOADS = [[0], [0, 0, 1], [0, 0, 1], [0, 1, 2], [0, 1, 3], [1, 2, 4], [0, 1, 2, 7], [0, 0, 1, 18]];
const ROUND_COUNTS = [4, 8, 12, 20];
const MAX_WAIT_MS = 30_000;
/** A plain Raft that backs up one entry at a time resends its log's whole tail each time, so long logs are slow to run. */
const MAX_JOBS = 25;

const NETWORKS = [
  { linkJitterMs: 0, messageDuplicationProbability: 0 },
  { linkJitterMs: 0, messageDuplicationProbability: 0 },
  { linkJitterMs: 60, messageDuplicationProbability: 0 },
  { linkJitterMs: 150, messageDuplicationProbability: 0.1 },
];

type Pick = <const T>(items: readonly T[]) => T;

type Swarm = {
  readonly pick: Pick;
  /** Picks one of the options that this plan has kept for the named choice. */
  readonly vary: <const T>(choice: string, options: readonly T[]) => T;
  readonly servers: readonly number[];
  readonly jobCounts: readonly number[];
  readonly waitsMs: readonly number[];
};

type Round = (swarm: Swarm) => Move[];

/** `count` servers, of which `first` is one. */
function pickGroup({ pick, servers }: Swarm, first: number, count: number): number[] {
  const group = [first];
  while (group.length < count) group.push(pick(servers.filter((server) => !group.includes(server))));
  return group;
}

function createFault({ pick, vary, servers }: Swarm, target: Target): Move[] {
  const other = pick(servers.filter((server) => server !== target));
  const link = pick<[Target, Target]>([
    [target, other],
    [other, target],
  ]);
  const fault = vary('fault', FAULTS);
  switch (fault) {
    case 'crash':
      return [...pick<Move[]>([[], [{ do: 'restartAll' }]]), { do: 'crash', servers: [target] }];
    case 'reboot':
    case 'timeOut':
      return [{ do: fault, servers: [target] }];
    case 'outage':
      return [{ do: 'reboot', servers }];
    case 'isolate':
    case 'split':
      return [{ do: 'isolate', servers: fault === 'split' ? link : [target] }];
    case 'cut':
      return [{ do: 'cut', servers: link }];
    case 'slow':
      return [{ do: 'slow', servers: link, ms: vary('delay', DELAYS_MS) }];
    case 'hold': {
      const kind = vary('held entries', ['appendEntries', 'appendEntriesReply']);
      return [{ do: 'hold', servers: [target], kind, ms: vary('delay', DELAYS_MS) }];
    }
  }
}

function createJobs({ pick, jobCounts }: Swarm, atLeast = 0): Move[] {
  const count = Math.max(atLeast, pick(jobCounts));
  return count === 0 ? [] : [{ do: 'submit', count }];
}

function createWait({ pick, waitsMs }: Swarm): Move[] {
  const ms = pick(waitsMs);
  return ms === 0 ? [] : [{ do: 'wait', ms }];
}

const elect: Round = ({ pick, servers }) => [{ do: 'elect', servers: [pick(servers)] }];

const timeOutAnyone: Round = ({ pick, servers }) => [{ do: 'timeOut', servers: [pick(servers)] }];

const repair: Round = ({ pick }) => pick<Move[]>([[{ do: 'heal' }], [{ do: 'restartAll' }, { do: 'heal' }]]);

const fault: Round = (swarm) => createFault(swarm, swarm.pick(swarm.servers));

/** The leader may have jobs that nobody else has yet, and another server stands. */
const failover: Round = (swarm) => [...createFault(swarm, 'leader'), ...createJobs(swarm), ...elect(swarm)];

const faultDuringElection: Round = (swarm) => [
  { do: 'timeOut', servers: [swarm.pick(swarm.servers)] },
  { do: 'await', event: swarm.vary('election event', ['votes', 'votes', 'wins', 'stepsDown']) },
  ...createFault(swarm, swarm.pick(['awaited', 'awaited', swarm.pick(swarm.servers)])),
];

const splitVote: Round = (swarm) =>
  pickGroup(swarm, swarm.pick(swarm.servers), 2).map((server) => ({ do: 'timeOut', servers: [server] }));

const faultDuringReplication: Round = (swarm) => [
  ...createJobs(swarm, 1),
  { do: 'await', event: swarm.vary('replication event', ['stores', 'commits']) },
  ...createFault(swarm, swarm.pick(['awaited', 'awaited', 'leader'])),
];

/** An election starts while another's messages are still on their way. */
const rivals: Round = (swarm) => {
  const { pick, vary, servers } = swarm;
  const first = pick(servers);
  const kind = vary('held votes', ['requestVote', 'requestVoteReply']);
  return [
    { do: 'timeOut', servers: [first] },
    { do: 'hold', servers: [first], kind, ms: vary('delay', DELAYS_MS) },
    ...vary('rival', [elect, faultDuringElection])(swarm),
  ];
};

/** Each leader gets its own partitions: one in which it stands, and one in which it takes jobs. */
function createTerm(swarm: Swarm, leader: number): Move[] {
  const { vary, servers } = swarm;
  const majority = getMajoritySize(servers.length);
  const voters = pickGroup(swarm, leader, vary('voters', [majority, servers.length]));
  const reached = pickGroup(swarm, leader, vary('reached', [1, majority - 1, majority - 1, majority]));
  const settle: Round = () => [...createJobs(swarm), { do: 'wait', ms: 600 }];
  const disturb: Round = () => createFault(swarm, swarm.pick(voters));
  return [
    { do: 'restartAll' },
    { do: 'isolate', servers: voters },
    ...vary<Round>('before an election', [() => [], () => [], () => [], timeOutAnyone])(swarm),
    { do: 'elect', servers: [leader] },
    ...vary('after a win', [() => [], settle, settle, disturb])(swarm),
    { do: 'isolate', servers: reached },
  ];
}

const partitionedTerm: Round = (swarm) => createTerm(swarm, swarm.pick(swarm.servers));

/** Any faults, with repairs in between. */
function createMixedRound(swarm: Swarm): Move[] {
  const { pick, vary } = swarm;
  const faults = [
    rivals,
    rivals,
    splitVote,
    fault,
    failover,
    faultDuringElection,
    faultDuringReplication,
    partitionedTerm,
  ];
  return pick([elect, repair, repair, ...Array.from({ length: 5 }, () => vary('round', faults))])(swarm);
}

/** Random timing rarely hits the few milliseconds in which a breach of a rule can do harm. */
function aimAtWarnings({ pick }: Swarm, moves: readonly Move[]): Move[] {
  const start = pick([0, pick([...moves.keys()])]);
  return moves.toSpliced(start, 0, { do: 'onWarning', fault: pick(AIMED_FAULTS), count: pick([1, 2, 5]) });
}

function createSwarm(seed: number, run: number): Swarm & { readonly runSeed: number } {
  let drawCount = 0;
  const pick: Pick = (items) => items[Math.floor(draw(seed, `plan:${run}`, drawCount++) * items.length)]!;
  const vary: Swarm['vary'] = (choice, options) => {
    const kept = options.filter((_, index) => draw(seed, `plan:${run}:${choice}`, index) < 0.5);
    return pick(kept.length > 0 ? kept : options);
  };
  const servers = [1, 2, 3, 4, 5].slice(0, pick([3, 3, 3, 4, 5, 5, 5]));
  const runSeed = Math.floor(draw(seed, 'run', run) * MAX_SEED);
  return { pick, vary, servers, jobCounts: pick(LOADS), waitsMs: pick(PACES_MS), runSeed };
}

export function createPlan(seed: number, run: number): FaultPlan<Move> {
  const swarm = createSwarm(seed, run);
  const { pick, servers } = swarm;
  const leaderCount = pick([2, 2, 3]);
  // Old leaders come back, and may remember their earlier terms.
  const takeTurns = (_: Swarm, round: number) => createTerm(swarm, 1 + (round % leaderCount));
  const createRound = pick([createMixedRound, createMixedRound, takeTurns]);
  const moves = pick<Move[]>([elect(swarm), [...fault(swarm), ...elect(swarm)], fault(swarm)]);
  const percent = pick([0, 0, 0, 0, 0, 0, 10, 30]);
  if (percent > 0) moves.push({ do: 'lose', percent });
  const roundCount = pick(ROUND_COUNTS);
  for (let round = 0; round < roundCount && sumWaitsMs(moves) < MAX_WAIT_MS && countJobs(moves) < MAX_JOBS; round++)
    moves.push(...createRound(swarm, round), ...createJobs(swarm), ...createWait(swarm));
  // A last job shows what a long wait has done to the leader.
  moves.push({ do: 'submit', count: 1 }, ...pick<Move[]>([[], [{ do: 'bareMajority' }]]));
  const settings = { servers: servers.length, linkMs: 80, ...pick(NETWORKS) };
  return { seed: swarm.runSeed, settings, moves: pick([true, false]) ? aimAtWarnings(swarm, moves) : moves };
}
