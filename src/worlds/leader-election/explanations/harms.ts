import { formatCounted } from '#common/format/format.ts';
import { SECOND_MS } from '#engine/failures/formulas.ts';
import type { HarmRules } from '#engine/failures/harmRules.ts';
import { countedHarm, durationHarm, SEVERITY } from '#engine/simulation/scenarios/harm.ts';
import { backlog, duplicates, leaderChanges, leaderlessTime, lostJobs } from '../../common/explanations/commonHarms.ts';
import type { LeaderElectionMetricId } from '../model/metrics/index.ts';
import type { Params } from '../model/parameters.ts';
import type { LeaderElection } from '../model/types.ts';

/** How many jobs are on their way in a healthy run (Little's law). A job takes five messages to reach its result. */
export function getJobsInProgress(parameters: Params): number {
  const { arrivalRatePerSecond, assignIntervalMs, prepareMs, linkMs, workers } = parameters;
  return (
    workers + (arrivalRatePerSecond * (Math.max(assignIntervalMs, prepareMs) + prepareMs + 5 * linkMs)) / SECOND_MS
  );
}

export const harmRules: HarmRules<LeaderElection, LeaderElectionMetricId> = {
  harms: [
    lostJobs('jobsLost'),
    countedHarm('staleWritesAccepted', SEVERITY.wrongData, 'out-of-order write', {
      invariantIds: ['noStaleWriteAccepted'],
      summarize: (count) =>
        `Storage accepted ${formatCounted(count, 'write')} from an old leader after a newer one had written`,
    }),
    duplicates('jobsDoneTwice'),
    durationHarm(
      'splitBrainMs',
      SEVERITY.delay,
      {
        describe: (time) => `${time} with two leaders`,
        summarize: (time) => `In total, there were two leaders for ${time}`,
      },
      { invariantIds: ['atMostOneLeader', 'leaderKnowsItLeads'] },
    ),
    leaderlessTime('someoneLeadsEventually', (parameters) => 2 * harmRules.waitMs(parameters as Params)),
    // Jobs pile up in every gap, so the gap comes first.
    {
      ...backlog('openJobs'),
      severity: SEVERITY.delay,
      getFloor: (parameters) => getJobsInProgress(parameters as Params),
    },
    leaderChanges('failovers'),
    countedHarm('watchesFired', SEVERITY.waste, ['fired watch', 'fired watches'], {
      // One watch for each coordinator that leaves is how the election works.
      getFloor: ({ watchesPredecessorOnly }) => (watchesPredecessorOnly ? Number.POSITIVE_INFINITY : 2),
    }),
  ],
  work: [{ id: 'completions', noun: 'finished job' }],
  loadMetricId: 'jobsSubmitted',
  replaceableKinds: ['coordinator', 'worker'],
  faultTargetKinds: ['broker', 'coordinator', 'lock-service', 'storage', 'worker'],
  waitMs({ strategy, leaseDurationMs, sessionTimeoutMs, lockDelayMs, failureTimeoutMs }) {
    if (strategy === 'lease') return leaseDurationMs;
    if (strategy === 'session') return sessionTimeoutMs;
    if (strategy === 'lockDelay') return sessionTimeoutMs + lockDelayMs;
    return failureTimeoutMs;
  },
  badEntries: {
    jobLost: { harmId: 'jobsLost' },
    effectApplied: { harmId: 'jobsDoneTwice', isBad: ({ data }) => data.times > 1 },
    writeRefused: { harmId: 'failovers' },
    leadershipEnded: { harmId: 'failovers' },
  },
  jobOutcomeKinds: ['jobLost', 'effectApplied'],
  jobDoneKind: 'effectApplied',
  waitHarmId: 'leaderlessMs',
  getJobId({ kind, data }) {
    // A refused write is about the leader, whichever job it carried.
    if (kind === 'writeRefused') return undefined;
    if ('jobId' in data) return data.jobId;
    return 'itemId' in data ? data.itemId : undefined;
  },
  leaderKind: 'coordinator',
  faultCommands: {
    stop: { describe: (target) => `the shutdown of ${target}` },
    elect: { describe: (target) => `the forced bid of ${target} to lead`, isInstant: true, isSetup: true },
  },
};
