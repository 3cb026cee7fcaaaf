import { capitalize } from '#common/utils/text.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import type { PolicyId } from '../../model/protocol/index.ts';
import { CHOOSE_WORKER } from '../../model/protocol/rules.ts';
import type { Entry } from '../../model/types.ts';
import { isAvailable } from './availability.ts';
import { type DistributionHistory, formatUnfinished, getLoadsBefore, hasRule, isVideo } from './queries.ts';

const POLICY_DESCRIPTIONS: Readonly<Record<PolicyId, string>> = {
  roundRobin: 'The workers take turns, busy or not.',
  random: 'The load balancer picks workers at random, busy or not.',
  leastBusy: 'The worker with the fewest unfinished jobs gets the next one.',
  twoChoices: 'The load balancer compares only two random workers.',
  sharedQueue: 'Jobs wait in one queue until a worker is free.',
  workStealing: 'The workers take turns, and an idle one steals jobs.',
  byHand: 'You pick the worker for each job.',
};

const SCORING_DESCRIPTIONS = {
  leastAllocated: 'Of the nodes with room for a pod, the scheduler picks the one with the most free CPUs.',
  mostAllocated: 'Of the nodes with room for a pod, the scheduler picks the one with the fewest free CPUs.',
};

/** Describes the policy in force at an entry. */
export function explainPolicy(run: DistributionHistory, atId: number): ExplanationSentence {
  if (run.setting('nodeCpus') > 0) return cite(SCORING_DESCRIPTIONS[run.setting('nodeScoring', atId)]);
  const policy = run.setting('dispatchPolicy', atId);
  if (run.setting('connections', atId) > 0 && policy !== 'byHand')
    return cite('The load balancer picks a worker per connection, not per job.');
  return cite(
    hasRule(run, CHOOSE_WORKER) ? 'The rule of this run picks the worker for each job.' : POLICY_DESCRIPTIONS[policy],
  );
}

/** Undefined unless the worker has had no connection since it started, and no new one has been opened since. */
export function explainNoConnection(
  worker: Address,
  run: DistributionHistory,
  atId: number,
): ExplanationSentence | undefined {
  const start = run.last(['started', 'restarted'], ({ address, id }) => address === worker && id <= atId);
  const dispatched = run.last('jobDispatched', ({ id }) => id <= atId);
  const opened = run.last('connectionOpened', ({ id }) => id <= atId);
  if (dispatched?.data.connection === undefined || start === undefined || opened === undefined || opened.id > start.id)
    return undefined;
  return cite(`All connections were opened before ${run.name(worker)} started ${timeLink(start)}.`, opened, start);
}

/** Explains why the dispatcher chose this worker, from what its policy saw. */
export function explainChoice(entry: Entry<'jobDispatched'>, run: DistributionHistory): ExplanationSentence {
  const { itemId, to, policy, had, looked, connection } = entry.data;
  const [worker, Worker] = [run.name(to), run.capitalisedName(to)];
  const loads = getLoadsBefore(entry.id, run);
  const others = loads.filter((load) => load.worker !== to);
  const unfinished = formatUnfinished(had);
  if (policy === 'byHand') {
    const choice = run.isCausedByUser(entry)
      ? `You gave job ${itemId} to ${worker}`
      : `Job ${itemId} was given to ${worker} by hand`;
    return cite(`${choice} ${timeLink(entry)}.`, entry);
  }
  if (policy === 'leastAllocated' || policy === 'mostAllocated') return cite(SCORING_DESCRIPTIONS[policy], entry);
  if (policy === 'connection') {
    const opened = run.last('connectionOpened', ({ id, data }) => id < entry.id && data.connection === connection)!;
    return cite(
      `Job ${itemId} used connection ${connection}, which was opened to ${worker} ${timeLink(opened)}.`,
      opened,
      entry,
    );
  }
  if (others.length === 0) return cite(`${Worker} was the only worker that could get jobs.`, entry);
  switch (policy) {
    case 'leastBusy': {
      if (had === 0)
        return others.every(({ counted }) => counted > 0)
          ? cite(`Only ${worker} had no unfinished job.`, entry)
          : cite(
              `${Worker} had no unfinished job, and ${run.setting('tieBreak', entry.id) === 'nextInTurn' ? 'was next in turn' : 'had been idle for longest'}.`,
              entry,
            );
      if (others.some(({ counted }) => counted < had))
        return cite(`${Worker} had ${unfinished}, and no other worker that could get jobs had fewer.`, entry);
      const working = loads.find((load) => load.worker === to)?.working;
      return working !== undefined && isVideo(working, run)
        ? cite(`The load balancer counts jobs, not their sizes, so it picked ${worker}.`, entry, working)
        : cite(`${Worker} had ${unfinished}, and no other worker had fewer.`, entry);
    }
    case 'twoChoices': {
      const rival = looked?.find((candidate) => candidate.worker !== getWorkerNumber(to));
      if (rival === undefined) return cite(`${Worker} was the only worker that could get jobs.`, entry);
      const rivalName = run.name(`worker-${rival.worker}`);
      const comparison = rival.unfinished === had ? `and so had ${rivalName}` : `${rivalName} had ${rival.unfinished}`;
      return cite(`The load balancer compared only two: ${worker} had ${unfinished}, ${comparison}.`, entry);
    }
    case 'sharedQueue':
      return cite(`${Worker} was free ${timeLink(entry)}, and got the job that had waited longest.`, entry);
    case CHOOSE_WORKER.name:
      return cite(`The rule of this run picked ${worker}, which had ${unfinished}.`, entry);
    case 'random':
    case 'roundRobin':
    case 'workStealing': {
      const choice = policy === 'random' ? `the load balancer picked ${worker} at random` : `it was ${worker}’s turn`;
      const idle = others.find(
        (load) =>
          had > 0 && load.counted === 0 && load.working === undefined && isAvailable(load.worker, run, entry.id),
      );
      return cite(
        idle ? `${run.capitalisedName(idle.worker)} had nothing to do, but ${choice}.` : `${capitalize(choice)}.`,
        entry,
      );
    }
  }
}
