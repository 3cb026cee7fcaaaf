import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import type { FixCode } from '#engine/recipes/fixCode.ts';
import type { Evidence } from '#engine/scene/result/evidence.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { FAILURES } from './failures.ts';
import { FIX_CODES } from './fixCodes.ts';
import type { ReplayKind } from './replayTexts.ts';
import type { FailureRef } from './types.ts';

/** What a finished replay has shown. It comes from the run's metrics, and not from the inequality. */
type ReplayVerdict = {
  readonly hasFailed: boolean;
  readonly title: string;
  readonly text: string;
  readonly evidence: Evidence;
  readonly failure: FailureRef;
  /** Only if the finding's fixes share their code, because a replay doesn't know which of them it shows. */
  readonly code?: FixCode;
};

type Judge = (get: (metric: MetricId) => number) => ReplayVerdict;

const lanes = (rows: 'process' | 'job', title: string, kinds: readonly string[], point?: string): Evidence => ({
  form: 'lanes',
  rows,
  kinds,
  title,
  ...(point !== undefined && { point }),
});

const BATCHES = ['work', 'pollLimit', 'commit', 'refusedCommit'];
const ATTEMPTS = ['attempt', 'backoff', 'repeat', 'deadLetter', 'outcome', 'savedJob', 'deadJob'];

const describeRepeats = (count: number): string =>
  count === 0 ? 'No record was processed twice.' : `Records were processed again ${formatCounted(count, 'time')}.`;

const judgeBatches: Judge = (get) => {
  const missed = get('missedPolls');
  const hasFailed = missed > 0;
  const summary = hasFailed
    ? `The max poll interval ran out ${formatCounted(missed, 'time')}.`
    : 'Each batch ended within the max poll interval.';
  return {
    hasFailed,
    title: hasFailed ? 'The consumer drops out of its group' : 'The consumers stay in their group',
    text: `${summary} ${describeRepeats(get('duplicates'))}`,
    evidence: lanes('process', summary, BATCHES),
    failure: FAILURES.maxPollExceeded,
  };
};

const judgeJoin: Judge = (get) => {
  const hasFailed = get('duplicates') + get('refusedCommits') > 0;
  const summary = hasFailed
    ? 'A consumer was removed from the group in the middle of a batch.'
    : 'The consumer kept its session through the rebalance.';
  return {
    hasFailed,
    title: hasFailed ? 'The session expires during a batch' : 'The rebalance repeats nothing',
    text: `${summary} ${describeRepeats(get('duplicates'))}`,
    evidence: lanes('process', summary, [...BATCHES, 'rebalance']),
    failure: FAILURES.batchOutlastsSession,
  };
};

const judgeCrash: Judge = (get) => {
  const hasFailed = get('lost') > 0;
  return {
    hasFailed,
    title: hasFailed ? 'The record is lost' : 'The record survives the crash',
    text: hasFailed
      ? 'Its offset was committed before the work was done, so the next owner started behind it.'
      : 'No offset was committed before its record was done, so no record was lost.',
    evidence: hasFailed
      ? {
          form: 'ledger',
          oneJob: true,
          kinds: ['fetch', 'earlyCommit', 'crash'],
          point: 'skip',
          title: 'The record is lost.',
        }
      : lanes('process', 'No record was lost.', ['crash', 'down', 'rebalance', 'work', 'commit']),
    failure: FAILURES.commitBeforeProcessing,
    code: FIX_CODES.commitAfter,
  };
};

const judgeInvocation: Judge = (get) => {
  const hasFailed = get('completions') === 0;
  const summary = hasFailed
    ? `The timeout stops each invocation. After ${formatCounted(get('deliveries'), 'delivery', 'deliveries')}, the batch is not done.`
    : `The batch was finished after ${formatCounted(get('deliveries'), 'delivery', 'deliveries')}.`;
  return {
    hasFailed,
    title: hasFailed ? 'The invocation times out' : 'The invocation ends in time',
    text: `${summary} Job 1 stands for the whole batch.`,
    evidence: lanes('job', summary, ATTEMPTS),
    failure: FAILURES.jobTimeoutTooShort,
  };
};

const judgePoison: Judge = (get) => {
  const hasFailed = get('deadLetters') === 0;
  const deliveries = formatCounted(get('deliveries'), 'delivery', 'deliveries');
  const summary = `After ${deliveries}, job 1 is ${hasFailed ? 'not set aside' : 'in the dead-letter queue'}.`;
  return {
    hasFailed,
    title: hasFailed ? 'The poison message keeps coming back' : 'The poison message is set aside',
    text: summary,
    evidence: lanes('job', summary, ATTEMPTS),
    failure: FAILURES.poisonMessage,
    code: FIX_CODES.deadLetterQueue,
  };
};

const judgePoisonInBatch: Judge = (get) => {
  const [duplicates, deadLetters] = [get('duplicates'), get('deadLetters')];
  const hasFailed = duplicates > 0 || deadLetters > 1;
  const harm =
    duplicates > 0
      ? `Valid jobs were done again ${formatCounted(duplicates, 'time')}.`
      : `One poison message made ${deadLetters} dead letters.`;
  const summary = hasFailed ? harm : 'No valid job was done twice.';
  return {
    hasFailed,
    title: hasFailed ? 'The valid jobs fail with the bad one' : 'Only the poison message returns',
    text: summary,
    evidence: lanes('job', summary, ATTEMPTS),
    failure: FAILURES.wholeBatchRetry,
    code: FIX_CODES.partialBatchResponse,
  };
};

const judgeDeploy: Judge = (get) => {
  const hasFailed = get('interrupted') > 0;
  const fate =
    get('lost') > 0
      ? 'It is lost, unless you use a reliable fetch, which keeps a job until it is done.'
      : 'It starts again if its queue still has it.';
  const summary = hasFailed ? 'The job was cut off.' : 'The job ended within the grace period.';
  return {
    hasFailed,
    title: hasFailed ? 'The deploy kills the job' : 'The deploy waits for the job',
    text: hasFailed ? `${summary} ${fate}` : summary,
    evidence: lanes('process', summary, ['crash', 'down', 'work', 'failedWork']),
    failure: FAILURES.killedMidJob,
    code: FIX_CODES.longerGracePeriod,
  };
};

const judgeLeaders: Judge = (get) => {
  const overlapMs = get('splitBrainMs');
  const hasFailed = overlapMs > 0;
  const summary = hasFailed
    ? `Two coordinators led at the same time for ${formatMs(overlapMs)}.`
    : 'There were never two leaders.';
  return {
    hasFailed,
    title: hasFailed ? 'The standby takes over too early' : 'The leader steps down in time',
    text: summary,
    evidence: lanes('process', summary, ['linkFault', 'leader', 'stepDown'], hasFailed ? 'twoLeaders' : undefined),
    failure: FAILURES.timersOutOfOrder,
  };
};

export const REPLAY_VERDICTS: Readonly<Record<ReplayKind, Judge>> = {
  backlog: judgeBatches,
  slowRecord: judgeBatches,
  slowRecordInBatch: judgeBatches,
  joinDuringBacklog: judgeJoin,
  crashAfterCommit: judgeCrash,
  longInvocation: judgeInvocation,
  poison: judgePoison,
  poisonInBatch: judgePoisonInBatch,
  deploy: judgeDeploy,
  cutOffLeader: judgeLeaders,
};
