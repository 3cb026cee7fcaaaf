import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { ImageWorker } from '#worlds/work-queue/model/protocol/index.ts';
import { hadSetting } from './whyFaults.ts';
import {
  type AnswerContext,
  findMatchingEntries,
  getProcessState,
  matchesDuration,
  matchesJobs,
  type PatternGroups,
  parseAddresses,
  templateVerifier,
  type Vocabulary,
} from './whyParsing.ts';

/* Verifiers for the work queue's sentences about planned stops and batches. */

const getIds = ({ data }: TraceEntry, field: string) => data[field] as readonly number[];
const getWorker = (who: string | undefined, context: AnswerContext) =>
  context.view.process(parseAddresses(who!, context)[0]!)!;

/** Whether a matching attempt began, and the same worker has an entry of one of these kinds, for which `holds` is true. */
const hasStartWith = (
  kinds: readonly string[],
  { who, job }: PatternGroups,
  context: AnswerContext,
  holds: (start: TraceEntry, other: TraceEntry) => boolean,
): boolean =>
  findMatchingEntries('workStarted', context, { who, job }).some((start) =>
    context.entries.some(
      (other) => kinds.includes(other.kind) && other.address === start.address && holds(start, other),
    ),
  );

export const stopAndBatchVerifiers: Vocabulary['readings'] = [
  templateVerifier(
    '{who} was told to stop {at}, and (?<rest>first finishes what it has|waits for the last answer from the queue)',
    (context, { who, at, rest }) =>
      findMatchingEntries('leaveRequested', context, { who, at }).length > 0 &&
      getWorker(who, context).state.startsWith('working') === rest!.startsWith('first'),
  ),
  templateVerifier('Its grace period ends in {span}', ({ view, asked }, { span }) =>
    matchesDuration(span, view.process(asked[0]!)!.termination!.deadlineMicros! - view.nowMicros),
  ),
  templateVerifier('SIGTERM never reached {who}', 'signalIgnored'),
  templateVerifier('The signal never reached its process', 'signalIgnored'),
  templateVerifier('{who} was removed from the pool {at}, and sent SIGTERM', 'leaveRequested'),
  templateVerifier(
    'Such a worker keeps fetching jobs (?<until>forever|until it is killed)',
    ({ view, asked }, { until }) =>
      (view.process(asked[0]!)!.termination?.deadlineMicros === undefined) === (until === 'forever'),
  ),
  templateVerifier('SIGTERM never reached {who}, so it kept fetching jobs', (context, groups) =>
    hasStartWith(['signalIgnored'], groups, { ...context, jobs: [] }, (start, { id }) => start.id > id),
  ),
  templateVerifier('{who} was still waiting for the queue', 'terminated'),
  templateVerifier('{who} still had jobs to do, and began {job} only {span} after SIGTERM', (context, groups) =>
    hasStartWith(['terminated'], groups, context, (start, signal) =>
      matchesDuration(groups.span, start.atMicros - signal.atMicros),
    ),
  ),
  templateVerifier('{who} had spent {span} on {job}, and had not finished', (context, groups) =>
    hasStartWith(['crashed', 'workInterrupted'], groups, context, (start, end) =>
      matchesDuration(groups.span, end.atMicros - start.atMicros),
    ),
  ),
  templateVerifier('At SIGTERM, {job} still needed {span}', (context, { job, span }) => {
    const size = Number(findMatchingEntries('itemCreated', context, { job })[0]!.data.size);
    const isRest = (workMicros: number) =>
      hasStartWith(['terminated'], { job }, context, (start, { atMicros }) =>
        matchesDuration(span, start.atMicros + workMicros - atMicros),
      );
    return hadSetting('processingMs', (ms) => isRest(Number(ms) * size * 1_000), context);
  }),
  templateVerifier('{who} released {jobs} {at}, because', (context, { who, jobs, at }) =>
    findMatchingEntries('jobsReleased', context, { who, at }).some(
      (entry) =>
        matchesJobs(jobs, getIds(entry, 'itemIds')) || getIds(entry, 'itemIds').some((id) => matchesJobs(jobs, [id])),
    ),
  ),
  templateVerifier('{who} had released {job}, but the queue did not hear of it in time', 'visibilityExpired'),
  templateVerifier('The queue has not heard so yet', ['jobsReleased', 'batchFailed']),
  templateVerifier(
    '{job} (?<progress>was done|had not begun), but went back to the queue because job {n} of its batch failed',
    (context, { job, progress, n }) =>
      findMatchingEntries('batchFailed', context, { job: n }).some((entry) =>
        getIds(entry, progress === 'was done' ? 'doneIds' : 'unstartedIds').includes(Number(job)),
      ),
  ),
  templateVerifier('{job} failed {at}: {words}[.]', 'workFailed'),
  templateVerifier('{who} had done {job}, but could not delete it before the rest of its batch', (context, groups) =>
    findMatchingEntries('workFinished', context, groups).some(({ data }) => data.awaitsBatch === true),
  ),
  templateVerifier('The visibility timeout of {job} ran out {at}[.]', 'visibilityExpired'),
  templateVerifier('{who} deletes it from the queue only when its whole batch has succeeded', (context, { who }) =>
    getProcessState<ImageWorker>(getWorker(who, context).address, context).unacked.some(({ item }) =>
      context.jobs.includes(item.id),
    ),
  ),
];
