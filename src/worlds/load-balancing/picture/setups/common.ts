import { type PlaygroundSlider, parameterSlider } from '#engine/simulation/scenarios/sliders.ts';
import { CREATED_JOBS, jobsOf, leftoversOf, lostJobsOf } from '../../../common/picture/leftovers.ts';
import { formatSeconds, type SetupOutcome, total } from '../../../common/picture/outcome.ts';
import { WORDS } from '../../../common/picture/outcomeWords.ts';
import type { PlaygroundMoment } from '../../../common/picture/playground.ts';
import { aboutLatest } from '../../../common/picture/playgroundAlarms.ts';
import type { DistributionMetricId } from '../../model/metrics/index.ts';
import { type DistributionTotals, distributionTotals } from '../../model/metrics/totals.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import type { Distribution } from '../../model/types.ts';

/** One job in work and one waiting, for each of four workers. */
export const CONCURRENCY_LIMIT = 8;

/** The autoscaler sets the same parameter, so it moves the slider and can overrule the user. */
export const workersSlider = (min: number): PlaygroundSlider<Distribution> =>
  parameterSlider<Distribution>(
    {
      id: 'workers',
      label: 'Workers',
      parameter: 'workers',
      format: (count, { parameters }) => (usesAutoscaler(parameters) ? `${count} (auto)` : String(count)),
      isCapacity: true,
      purpose: 'More workers help when jobs wait for a free worker. They can’t repair a faulty one.',
    },
    { min, max: 8, step: 1 },
  );

type Column = SetupOutcome<Distribution, DistributionMetricId>;

export const clientOutcomes: readonly Column[] = [
  {
    ...total('done', 'inTime', 'Done in time', 'job', 'done in time', 'on-time job'),
    words: { event: '{} {were} done in time' },
    adapt: ({ clientTimeoutMs }) =>
      clientTimeoutMs > 0 ? undefined : total('done', 'inTime', 'Served', 'job', 'served'),
  },
  {
    id: 'oldestWaitMs',
    // A job stays queued after its client has given up, so this is no client's wait.
    label: 'Oldest in queue',
    kind: 'waiting',
    unit: 'ms',
    limit: 2_000,
    isBacklog: true,
    getLimit: ({ processingMs, linkMs, submitLinkMs }) => processingMs + linkMs + submitLinkMs,
    step: 500,
    describe: (ms) => `A job has been waiting for ${formatSeconds(ms)}`,
    noun: 'wait',
    words: { ...WORDS.wait, harmIds: ['waitingTimeP95Ms', 'longestWaitMs', 'openJobs'] },
  },
  {
    ...total('failed', 'gaveUp', 'Timed out', 'client', 'timed out', 'timeout'),
    words: { event: 'clients gave up waiting for {}', none: 'no client gave up waiting', follows: 'lost' },
    leftovers: leftoversOf(jobsOf('clientGaveUp'), CREATED_JOBS),
    isOverload: true,
    adapt: ({ clientTimeoutMs }) => (clientTimeoutMs > 0 ? undefined : { isRare: true }),
  },
];

/** It counts jobs, as the other outcomes do, however often each was retried. */
export const rejected: Column = {
  ...total('refused', 'turnedAway', 'Rejected', 'job', 'rejected'),
  words: { event: '{} {were} rejected', harmIds: ['refused'] },
  leftovers: leftoversOf(jobsOf('clientRefused'), CREATED_JOBS),
  isOverload: true,
  findSubject: (recent) => aboutLatest(recent, ['clientRefused']),
};

export const failed: Column = {
  ...total('failed', 'failures', 'Failed attempts', 'attempt', 'failed', 'failed attempt'),
  words: { event: '{} failed', noun: 'attempt' },
  leftovers: leftoversOf(jobsOf('workFailed', 'connectionFailed'), CREATED_JOBS),
};

export const lost: Column = {
  ...total('failed', 'lost', 'Lost', 'job', 'lost', 'lost job'),
  words: WORDS.lost,
  leftovers: leftoversOf(
    lostJobsOf((moment) => moment.fold<DistributionTotals>(distributionTotals.id).tracker.losses),
    CREATED_JOBS,
  ),
};

const getDuplicates = (moment: PlaygroundMoment<Distribution>) =>
  moment.fold<DistributionTotals>(distributionTotals.id).album.duplicates;

/** A retry whose first attempt also finishes. Its client has one answer, and can't tell. */
const duplicates: Column = {
  ...total('internal', 'duplicates', 'Duplicates', 'duplicate', 'stored', 'duplicate'),
  words: WORDS.doneTwice,
  leftovers: leftoversOf<Distribution>(
    {
      entryKinds: [],
      list: (run) =>
        getDuplicates(run)
          .toArray()
          .map(({ itemId }) => itemId),
    },
    CREATED_JOBS,
  ),
  findSubject(_, moment) {
    const latest = getDuplicates(moment).last;
    return latest && { kind: 'entry', id: latest.entryId };
  },
};

export const HARMS = [rejected, failed, lost, duplicates];
