import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getDisplayName } from '../../../common/picture/sceneHelpers.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Pattern } from '../../../common/programs/program.ts';
import { readField } from '../../../common/programs/programCalls.ts';
import type { RaftRun } from '../../model/types.ts';
import {
  type Call,
  findResponse,
  findServerFault,
  getTarget,
  hasRestartedBetween,
  listCommits,
  listQuorumLosses,
  listSends,
} from './history.ts';

/* What a passing run was measured to do. A fault can miss, and the learner can add others, so no entry is taken for granted. */

const toLink = (page: string): string => getPageAddress(`replicated-queue/${page}`);

const findSuccess = (run: RaftRun, fromMicros: Micros): Call | undefined =>
  listSends(run).find((send) => send.atMicros >= fromMicros && findResponse(send)?.ok);

export function describeDiscovery(run: RaftRun): Pattern {
  const refusals = listSends(run).filter((send) => findResponse(send)?.ok === false);
  const jobs = listEntries(run, 'appAnswered');
  const sentence = `Your clients got ${formatCounted(jobs.length, 'job')} to the leader and handled ${formatCounted(refusals.length, 'refusal')} along the way.`;
  return { name: refusals.length > 0 ? 'Leader discovery' : undefined, sentence, link: toLink('election-gap') };
}

export function describeFailover(run: RaftRun): Pattern {
  const crash = listEntries(run, 'crashed').find(({ address }) => address.startsWith('server'));
  const success = crash && findSuccess(run, crash.atMicros);
  const sentence = success
    ? `${getDisplayName(getTarget(success))} answered ${formatDuration(success.endMicros! - crash.atMicros)} after ${formatAddress(crash.address)} crashed.`
    : 'No server took over in this run.';
  return { name: success && 'Client failover', sentence, link: toLink('no-retry') };
}

export function describeKeys(run: RaftRun): Pattern {
  const link = toLink('retry-duplicates');
  const retries = listCommits(run).filter(({ original }) => original !== undefined);
  const afterRestart = retries.find(({ original, send }) => hasRestartedBetween(run, original!.send, send));
  const retry = afterRestart ?? retries[0];
  if (retry === undefined) return { sentence: 'No job was committed twice in this run.', link };
  const sentence = `${getDisplayName(retry.send.client)} sent job ${retry.requestId} again${afterRestart ? ' after its restart' : ''}, with the same key. So only entry ${retry.original!.index} took effect, and the cluster ignored entry ${retry.index} as a retry.`;
  return { name: 'Idempotency key', sentence, link };
}

export function describeReads(run: RaftRun): Pattern {
  const link = toLink('stale-read');
  const reader = listEntries(run, 'appAsked').find(({ data }) => data.op === 'read')?.address;
  const reads = listSends(run).filter((send) => send.client === reader && readField(send, 2, 'consistent'));
  if (reads.length === 0) return { sentence: 'None of the reads in this run were checked with a quorum.', link };
  const unanswered = reads.find((send) => !findResponse(send) && findServerFault(run, send) === 'no quorum');
  const sentence = unanswered
    ? `${getDisplayName(getTarget(unanswered))} couldn’t reach a quorum, so it left your consistent read unanswered. That wait is the cost of never reading an outdated value.`
    : 'The leader checked with a quorum before answering a consistent read. Without a quorum, it wouldn’t have answered.';
  return { name: 'Linearizable read', sentence, link };
}

export function describeRecovery(run: RaftRun): Pattern {
  const loss = listQuorumLosses(run).at(-1);
  const success = loss && findSuccess(run, loss.toMicros);
  const sentence = success
    ? `Your clients waited through ${formatDuration(loss.toMicros - loss.fromMicros)} without a quorum and got an answer ${formatDuration(success.endMicros! - loss.toMicros)} after the quorum came back.`
    : 'Your clients didn’t give any wrong answers in this run.';
  return { name: success && 'Consistency over availability', sentence, link: toLink('no-quorum') };
}
