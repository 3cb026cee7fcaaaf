import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { listEntries } from '../../../../../common/programs/levelHelpers.ts';
import type { RaftRun } from '../../../../model/types.ts';
import {
  type Call,
  findNumber,
  getClusterAt,
  getClusterAtTime,
  getStateAfter,
  isAppend,
  listCallsBetween,
} from '../history.ts';
import { countSharedEntries, findJobId, type RaftState, type Saved } from '../state.ts';
import { type FalseAcknowledgement, listAcceptances, listFalseAcknowledgements } from './acknowledgements.ts';
import { listApplied } from './logs.ts';
import { hasForcedElection, hasTimingFault, LEVEL_PATIENCE, type Period, RECOVERY_MICROS } from './stablePeriods.ts';
import { listWithdrawals, type Withdrawal } from './withdrawals.ts';

/* Whether a job that a leader takes reaches every server of a stable majority. */

/** A change of leader may drop a job, but in a stable cluster that doesn't happen three times in a row. */
const MAX_LOST_TERMS = 2;

type Goal = 'saved' | 'applied';

type Job = { readonly jobId: number; readonly leader: Address; readonly term: number; readonly atMicros: Micros };

export type StuckJob = {
  readonly kind: 'notAppended' | 'notCopied' | 'notSaved' | 'notCommitted';
  readonly atMicros: Micros;
  readonly job: Job;
  readonly period: Period;
  /** Where the job is stuck. */
  readonly server: Address;
  readonly state: RaftState;
  /** The call that added the job to that server's log, or else to the leader's. */
  readonly added: Call | undefined;
  /** That server's replies to the leader's appendEntries since then. For the leader, those of all followers. */
  readonly replies: readonly Call[];
  /** Set if that server lacks the job because it has removed it. */
  readonly withdrawal?: Withdrawal | undefined;
  /** If that server lacks the job: its first reply in the job's term that acknowledged an entry which it lacks too. */
  readonly falseAcknowledgement?: FalseAcknowledgement | undefined;
  /** If that server lacks the job: its last acceptance that reached the leader in the job's term. */
  readonly lastAcceptance?: Call | undefined;
};

const listJobs = cacheByRun((run: RaftRun): readonly Job[] =>
  listEntries(run, 'messageDelivered').flatMap(({ id, address, atMicros, data: { message } }) => {
    if (message.kind !== 'request' || message.operation.op !== 'submit') return [];
    const state = getClusterAt(run, id)[address]?.state;
    if (state?.role !== 'leader') return [];
    return [{ jobId: message.operation.jobId, leader: address, term: state.currentTerm, atMicros }];
  }),
);

export const getJobIndex = ({ log }: Saved, { jobId }: Job): number =>
  log.findIndex((entry) => findJobId(entry) === jobId);

const indexAppliedJobs = cacheByRun(
  (run: RaftRun): ReadonlySet<string> =>
    new Set(listApplied(run).map(({ server, entry }) => `${server} ${findJobId(entry)}`)),
);

function isDone(run: RaftRun, goal: Goal, server: Address, job: Job, savedByMicros: Micros): boolean {
  if (goal === 'applied') return indexAppliedJobs(run).has(`${server} ${job.jobId}`);
  return getJobIndex(getClusterAtTime(run, savedByMicros)[server]!.saved, job) > 0;
}

function explainStuckJob(run: RaftRun, goal: Goal, job: Job, period: Period, late: readonly Address[]): StuckJob {
  const cluster = getClusterAtTime(run, period.toMicros);
  const lacking = [job.leader, ...late].find((server) => getJobIndex(cluster[server]!.state, job) < 0);
  const server = lacking ?? (late.includes(job.leader) ? job.leader : late[0]!);
  const calls = listCallsBetween(run, job.atMicros, period.toMicros);
  const findAdd = (at: Address) =>
    calls.find((call) => call.server === at && getJobIndex(getStateAfter(call), job) > 0);
  const replies = calls
    .filter(({ request }) => isAppend(request) && request!.server === job.leader && request!.atMicros >= job.atMicros)
    .filter((reply) => server === job.leader || reply.server === server);
  const added = findAdd(server) ?? findAdd(job.leader);
  const facts = { atMicros: period.toMicros, job, period, server, state: cluster[server]!.state, added, replies };
  const withdrawal = listWithdrawals(run).find(
    ({ call, index }) => call.server === lacking && calls.includes(call) && getJobIndex(call.before, job) >= index,
  );
  if (lacking === undefined) return { kind: goal === 'saved' ? 'notSaved' : 'notCommitted', ...facts };
  if (lacking === job.leader) return { kind: 'notAppended', ...facts, withdrawal };
  const endId = calls.at(-1)?.entryId ?? 0;
  const acceptances = listAcceptances(run, job, endId).filter((reply) => reply.server === server);
  const [falseAcknowledgement] = listFalseAcknowledgements(run, acceptances, endId);
  return { kind: 'notCopied', ...facts, withdrawal, falseAcknowledgement, lastAcceptance: acceptances.at(-1) };
}

/** After a long outage, a leader that moves one entry at a time can need any amount of time. */
function isCatchingUp(run: RaftRun, { kind, atMicros, job, state, replies }: StuckJob): boolean {
  const earlier = replies.filter((reply) => reply.atMicros < atMicros - RECOVERY_MICROS);
  if (kind !== 'notCopied' || earlier.length === 0) return false;
  const { log } = getClusterAtTime(run, atMicros)[job.leader]!.state;
  const getLowestIndex = (some: readonly Call[]) =>
    Math.max(0, Math.min(...some.map(({ request }) => findNumber(request!, 'prevLogIndex') ?? 0)));
  const shared = countSharedEntries(state.log, log);
  const isBackingUp = getLowestIndex(replies) < getLowestIndex(earlier) && getLowestIndex(replies) >= shared - 1;
  return isBackingUp || earlier.every(({ before }) => countSharedEntries(before.log, log) < shared);
}

/** `jobs` are those of the period. Any of them counts, because a change of leader may drop the first. */
function findStuckIn(run: RaftRun, goal: Goal, period: Period, jobs: readonly Job[]): StuckJob | undefined {
  const cluster = getClusterAtTime(run, period.toMicros);
  const late = period.servers.filter((server) => !jobs.some((job) => isDone(run, goal, server, job, period.toMicros)));
  if (late.length === 0) return undefined;
  const undisturbed = jobs.find(
    ({ leader, term, atMicros }) =>
      cluster[leader]!.state.currentTerm === term && atMicros + RECOVERY_MICROS <= period.toMicros,
  );
  if (undisturbed === undefined) {
    const termCount = new Set(jobs.map(({ term }) => term)).size;
    if (termCount <= MAX_LOST_TERMS || hasForcedElection(run, period) || hasTimingFault(run, period)) return undefined;
  }
  const stuck = explainStuckJob(run, goal, undisturbed ?? jobs[0]!, period, late);
  return isCatchingUp(run, stuck) ? undefined : stuck;
}

export function findStuckJob(run: RaftRun, goal: Goal, patience = LEVEL_PATIENCE): StuckJob | undefined {
  for (const { servers, fromMicros, toMicros } of patience.listPeriods(run)) {
    const jobs = listJobs(run).filter(({ leader, atMicros }) => servers.includes(leader) && atMicros >= fromMicros);
    let end = 0;
    for (const [start, { atMicros }] of jobs.entries()) {
      const period = { servers, fromMicros: atMicros, toMicros: atMicros + patience.micros };
      if (period.toMicros > toMicros) break;
      while (end < jobs.length && jobs[end]!.atMicros <= period.toMicros) end++;
      const stuck = findStuckIn(run, goal, period, jobs.slice(start, end));
      if (stuck !== undefined) return stuck;
    }
  }
  return undefined;
}

/** Of the jobs that any leader took in the whole run, how many a server has saved or applied at the end. */
export function countDoneJobs(run: RaftRun, goal: Goal, server: Address) {
  const jobs = [...new Map(listJobs(run).map((job) => [job.jobId, job])).values()];
  return { done: jobs.filter((job) => isDone(run, goal, server, job, run.end.nowMicros)).length, total: jobs.length };
}
