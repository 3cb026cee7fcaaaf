import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { RESTART_MICROS } from '#engine/simulation/programs/protocol.ts';
import { getDisplayName } from '../../../common/picture/sceneHelpers.ts';
import { describeFailedShare } from '../../../common/programs/extent.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Check, CountTable } from '../../../common/programs/program.ts';
import type { Distribution } from '../../model/types.ts';
import {
  countCalls,
  countMisses,
  countRepeated,
  getFailureMicros,
  type JobTimes,
  LATE_MS,
  listJobs,
  type Run,
  sumCalls,
  truncateRun,
} from './measurements.ts';

/* The checks read what happened to the jobs. A table's counts are those of the harm's moment, at which the picture stops. */

function createTable(run: Run, atMicros: Micros): CountTable {
  const past = truncateRun(run, atMicros);
  const counts = countCalls(past);
  const { rejected } = countMisses(listJobs(run), atMicros);
  return {
    title: 'Calls to',
    columns: ['sent', 'succeeded', 'failed', 'timed out', 'max in flight'],
    rows: [...counts.byWorker].map(([address, calls]) => ({
      name: getDisplayName(address),
      counts: [calls.sent, calls.succeeded, calls.failed, calls.timedOut, calls.maxOpen],
    })),
    totals: [`at most ${counts.maxOpen} in flight`, `${rejected} rejected`, `${countRepeated(past)} repeated`],
  };
}

/** The load balancer is one link behind its clients. Only after that delay do its calls agree with their timeouts. */
const addLinkDelay = ({ end }: Run, atMicros: Micros): Micros =>
  Math.min(end.nowMicros, atMicros + msToMicros(end.parameters.submitLinkMs));

/** Little's law: the calls in flight, times the job time, exceed the timeout. A faulty worker's calls pile up for another reason. */
function describeBacklog(run: Run, workers?: readonly Address[]): string | undefined {
  const { processingMs, clientTimeoutMs } = run.end.parameters;
  const faults = run.entries.filter(({ kind }) => ['crashed', 'paused', 'slowed'].includes(kind));
  const busiestFirst = [...countCalls(run).byWorker]
    .filter(([worker]) => workers?.includes(worker) ?? true)
    .filter(([worker]) => !faults.some(({ address }) => address === worker))
    .sort(([, a], [, b]) => b.maxOpen - a.maxOpen);
  for (const [worker, { maxOpen, maxTimeoutMs, timedOut }] of busiestFirst) {
    const timeoutMs = timedOut > 0 ? Math.min(maxTimeoutMs, clientTimeoutMs) : clientTimeoutMs;
    // The network takes time too, so an equal timeout is already too short.
    if (maxOpen * processingMs >= timeoutMs)
      return `${getDisplayName(worker)} had up to ${formatCounted(maxOpen, 'call')} in flight, and ${maxOpen} × ${formatMs(processingMs)} of work doesn’t fit in the ${formatMs(timeoutMs)} timeout.`;
  }
  return undefined;
}

export const noClientTimesOut: Check<Distribution> = {
  title: 'No client times out',
  findHarm(run) {
    const jobs = listJobs(run);
    const timedOut = jobs.filter(({ timedOutMicros }) => timedOutMicros < Infinity);
    const [job] = timedOut;
    if (job === undefined) return undefined;
    const atMicros = addLinkDelay(run, job.timedOutMicros);
    const timeout = formatMs(run.end.parameters.clientTimeoutMs);
    const past = truncateRun(run, atMicros);
    const workers = listEntries(past, 'jobDispatched').flatMap(({ data }) => (data.itemId === job.id ? data.to : []));
    const sentences = [
      `Job ${job.id} has timed out: its client waited ${timeout} without getting a result or a rejection.`,
      describeBacklog(past, workers),
    ];
    return {
      atMicros,
      sentence: sentences.filter(Boolean).join(' '),
      extent: describeFailedShare(timedOut.length, jobs.length, 'jobs'),
      subject: `job ${job.id}`,
      // A crash loses the jobs that the program holds, and those that arrive until its restart.
      related: { names: [], fromMicros: job.createdMicros - RESTART_MICROS },
      table: createTable(run, atMicros),
    };
  },
};

/** Explains an album that seems to meet the goal. */
function describeStoredMisses(run: Run, missed: readonly JobTimes[], neededCount: number): string | undefined {
  const stored = new Set(listEntries(run, 'effectApplied').map(({ data }) => data.itemId));
  const count = missed.filter(({ id }) => stored.has(id)).length;
  return count > 0 && stored.size >= neededCount
    ? `The album has enough results, but ${count} of them came too late.`
    : undefined;
}

/** In a retry storm, the rejections alone would read as too much load shedding. */
function describeTimeouts(run: Run): string | undefined {
  const calls = countCalls(run);
  return sumCalls(calls, 'timedOut') > sumCalls(calls, 'sent') / 2 ? 'Most calls have timed out.' : undefined;
}

type SuccessOptions = {
  /** A late job is a miss too. */
  readonly isTimed?: true;
  /** Only this many jobs count, from the run's start. */
  readonly firstJobs?: number;
};

/** The harm is the moment from which the share is out of reach. No single job is to blame for it. */
export function succeedAtLeast(percent: number, { isTimed, firstJobs }: SuccessOptions = {}): Check<Distribution> {
  const succeed = isTimed ? `succeed within ${formatMs(LATE_MS)}` : 'succeed';
  const scope = firstJobs === undefined ? undefined : `first ${firstJobs} jobs`;
  return {
    title: `${percent}% of the ${scope ?? 'jobs'} ${succeed}`,
    findHarm(run) {
      const jobs = listJobs(run).slice(0, firstJobs);
      const allowedMisses = Math.floor((jobs.length * (100 - percent)) / 100);
      const missTimes = jobs.map((job) => Math.min(getFailureMicros(job), isTimed ? job.lateMicros : Infinity));
      const excessMicros = missTimes.filter(Number.isFinite).sort((a, b) => a - b)[allowedMisses];
      if (excessMicros === undefined) return undefined;
      const atMicros = addLinkDelay(run, excessMicros);
      const past = truncateRun(run, atMicros);
      const { late, rejected, timedOut } = countMisses(jobs, run.end.nowMicros);
      const misses = Object.entries({ late: isTimed ? late : 0, rejected, 'timed out': timedOut })
        .filter(([, count]) => count > 0)
        .map(([name, count]) => `${count} ${name}`);
      const missed = jobs.filter((_, index) => missTimes[index]! <= atMicros);
      const total = missTimes.filter(Number.isFinite).length;
      const progress = missed.length < total ? `, and the count has just reached ${missed.length}` : '';
      const outcome = isTimed ? `missed the ${formatMs(LATE_MS)} target` : 'ended without a result';
      const reasons = rejected + timedOut > 0 ? ` (${formatList(misses)})` : '';
      const sentences = [
        `In the whole run, ${total} of the ${scope ?? formatCounted(jobs.length, 'job')} ${outcome}${reasons}.`,
        `This level allows ${allowedMisses === 0 ? 'none' : `only ${allowedMisses}`}${progress}.`,
        describeStoredMisses(past, missed, jobs.length - allowedMisses),
        describeBacklog(past) ?? describeTimeouts(past),
      ];
      return { atMicros, sentence: sentences.filter(Boolean).join(' '), table: createTable(run, atMicros) };
    },
  };
}

/** Under a light load, the other workers would hide one that the program has stopped using. */
export const allWorkersShareRush = (minJobs: number, fromMs: number, toMs: number): Check<Distribution> => ({
  title: `Each worker gets at least ${minJobs} jobs in the last traffic spike`,
  findHarm(run) {
    const atMicros = msToMicros(toMs);
    const sends = listEntries(truncateRun(run, atMicros), 'jobDispatched').filter(
      (send) => send.atMicros >= msToMicros(fromMs),
    );
    const [least] = getProcesses(run.end, 'worker')
      .map(({ address }) => ({ address, count: sends.filter(({ data }) => data.to === address).length }))
      .sort((a, b) => a.count - b.count);
    if (least === undefined || least.count >= minJobs) return undefined;
    const share = least.count === 0 ? 'no jobs' : `only ${formatCounted(least.count, 'job')}`;
    const { open } = countCalls(truncateRun(run, atMicros)).byWorker.get(least.address)!;
    const sentence = `${getDisplayName(least.address)} got ${share} during the last traffic spike, which lasted ${formatMs(toMs - fromMs)}. It has ${formatCounted(open, 'call')} in flight.`;
    return { atMicros, sentence, table: createTable(run, atMicros) };
  },
});
