import { formatCounted } from '../words/format.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { type FoundJob, jobsOf } from './jobs.ts';
import type { End, Log } from './log.ts';
import { lostIn } from './lostWorkers.ts';
import { type Outage, outagesIn } from './outages.ts';
import { follow, type Started } from './started.ts';
import { Unreadable } from './unreadable.ts';
import { Workers } from './workers.ts';

/** Whole minutes, whole seconds, or finer: Excel leaves out what its format doesn't show. */
function precisionOf(jobs: readonly FoundJob[]): number {
  const attempts = jobs.flatMap((job) => job.attempts);
  const isWhole = (unitMs: number) =>
    attempts.length > 5 &&
    attempts.every(({ startedMs, endedMs = 1 }) => startedMs! % unitMs === 0 || endedMs % unitMs === 0);
  return [60_000, 1_000].find(isWhole) ?? 1;
}

/** Gives each attempt its worker, and its place after the ones before it. */
function placed(inOrder: readonly Started[], precisionMs: number, odd: string[]): Workers {
  const workers = new Workers(precisionMs);
  const lastOf = new Map<number, Started>();
  let twice = 0;
  for (const one of inOrder) {
    const before = lastOf.get(one.job);
    if (before !== undefined && follow(one, before, precisionMs)) twice++;
    lastOf.set(one.job, one);
    workers.place(one);
  }
  if (twice > 0)
    odd.push(
      `A second worker got ${formatCounted(twice, 'job')} while the first was still at work. We end the first attempt there.`,
    );
  if (inOrder.length > 0 && inOrder.every(({ worker }) => worker === undefined))
    odd.push(`The file names no workers. We take as many as the jobs need: ${workers.names.length}.`);
  return workers;
}

const endOrLater = ({ endMs = Number.POSITIVE_INFINITY }: Started): number => endMs;

function endOf({ startMs, endMs, end }: Started, outages: readonly Outage[]): End {
  if (endMs === undefined || end === undefined) return 'unknown';
  const isInOutage = outages.some(({ fromMs, toMs }) => startMs >= fromMs && startMs < toMs);
  return end === 'failed' && isInOutage ? 'failedInOutage' : end;
}

/** What happened in the queue. What a person should know of it is added to `odd`. */
export function logOf(found: readonly FoundAttempt[], odd: string[]): Log {
  const jobs = jobsOf(found, odd);
  if (jobs.length === 0)
    throw new Unreadable('file', 'No job in this file has a time: expected when jobs arrive, start and end.');
  const precisionMs = precisionOf(jobs);
  if (precisionMs > 1)
    odd.push(`The times are whole ${precisionMs === 1_000 ? 'seconds' : 'minutes'}, so shorter waits can’t be seen.`);

  const zeroMs = jobs[0]!.arrivedMs;
  const since = (ms: number) => Math.round(ms - zeroMs);
  const started = jobs.map(({ attempts }, job) =>
    attempts.map(({ startedMs, endedMs, worker, end }): Started => {
      return { job, startMs: since(startedMs!), endMs: endedMs && since(endedMs), worker, end };
    }),
  );
  // Of those that began in the same second, a worker did the shortest first.
  const inOrder = started.flat().sort((a, b) => a.startMs - b.startMs || endOrLater(a) - endOrLater(b) || 0);
  const workers = placed(inOrder, precisionMs, odd);
  const lostWorkers = lostIn(started, workers, odd);
  const outages = outagesIn(
    inOrder.flatMap(({ job, startMs, endMs, end }) =>
      endMs === undefined ? [] : [{ job, startMs, workMs: endMs - startMs, isFailed: end === 'failed' }],
    ),
  );
  const recorded = jobs.map(({ name, arrivedMs, unseen }, place) => ({
    name,
    arrivedMs: since(arrivedMs),
    attempts: started[place]!.map((one) => ({
      worker: workers.numberOf(one),
      startMs: one.startMs,
      workMs: (one.endMs ?? one.startMs) - one.startMs,
      end: endOf(one, outages),
    })),
    ...(unseen > 0 && { unseen }),
  }));
  return {
    jobs: recorded,
    workers: workers.names,
    outages,
    lostWorkers,
    lengthMs: inOrder.reduce((a, { startMs, endMs = startMs }) => Math.max(a, endMs), recorded.at(-1)!.arrivedMs),
    precisionMs,
  };
}
