import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Background } from '#engine/narration/why.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import type { PolicyId } from '../../model/protocol/index.ts';
import { CHOOSE_WORKER } from '../../model/protocol/rules.ts';
import type { AnyEntry } from '../../model/types.ts';
import { describeCapacity } from './load.ts';
import { findQueuedUpload } from './outcomes.ts';
import { type DistributionHistory, getLoadsBefore, hasRule, isAboutJob } from './queries.ts';

/* What a playground adds to the steps about a meter: the capacity or the policy behind a harm, and the work that it wastes. */

/** Each follows "The policy was". */
const POLICY_CLAUSES: { readonly [id in PolicyId]?: string } = {
  roundRobin: 'round robin, which gives each worker its turn however it’s doing',
  random: 'to pick a worker at random, however it’s doing',
  leastBusy: 'least outstanding requests, which only counts each worker’s unfinished jobs',
  twoChoices: 'to compare the unfinished jobs of two random workers',
  sharedQueue: 'a shared queue, which gives the next job to any free worker',
  workStealing: 'work stealing, which gives each worker its turn and only moves waiting jobs',
};

export function getBackground(run: DistributionHistory, entry: AnyEntry | undefined): Background {
  if (entry === undefined) return { cause: describeCapacity(run, NOW), effect: describeWastedWork(run) };
  const arrival = findCrowdedArrival(entry, run);
  // In an overload, no choice of worker would have saved the job.
  const cause = (arrival && describeCapacity(run, arrival.id)) ?? describePolicy(entry, run);
  return { cause, effect: arrival && describeWastedWork(run) };
}

/** When the job met too much other work. Undefined if its end had another cause, such as a crash. */
function findCrowdedArrival(entry: AnyEntry, run: DistributionHistory): AnyEntry | undefined {
  if (entry.kind === 'clientGaveUp') return findQueuedUpload(entry, run);
  return entry.kind === 'jobRefused' || entry.kind === 'jobHeldBack' ? entry : undefined;
}

/** Undefined unless the entry is the bad end of a job for which the policy chose a worker. */
function describePolicy(entry: AnyEntry, run: DistributionHistory): ExplanationSentence | undefined {
  const isBadEnd =
    entry.kind === 'clientGaveUp' ||
    entry.kind === 'jobLost' ||
    entry.kind === 'workFailed' ||
    entry.kind === 'connectionFailed';
  if (!isBadEnd || hasRule(run, CHOOSE_WORKER)) return undefined;
  const dispatched = run.last('jobDispatched', ({ id, data }) => id < entry.id && data.itemId === entry.data.itemId);
  if (dispatched === undefined) return undefined;
  const { itemId, to, policy } = dispatched.data;
  const clause = POLICY_CLAUSES[policy as PolicyId];
  if (clause === undefined) return undefined;
  return cite(`Job ${itemId} went to ${run.name(to)} because the policy was ${clause}.`, dispatched);
}

/** Undefined unless several running workers hold jobs whose clients have given up. */
function describeWastedWork(run: DistributionHistory): ExplanationSentence | undefined {
  const workers = getLoadsBefore(NOW, run).filter(({ worker }) => run.recorded.end.process(worker)?.status === 'up');
  const wasted = workers.flatMap(({ working }) =>
    working && run.last('clientGaveUp', isAboutJob(working.data.itemId)) ? [working] : [],
  );
  if (wasted.length < 2) return undefined;
  if (wasted.length === workers.length)
    return cite('Every worker is now working for a client that has left.', ...wasted);
  return cite(
    `Now ${wasted.length} of the ${workers.length} workers are working for clients that have left.`,
    ...wasted,
  );
}
