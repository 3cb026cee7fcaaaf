import { formatExactMs } from '#common/format/duration.ts';
import { explainTotalLoss, explainUnreachable, joinSentences } from '#engine/narration/lostContact.ts';
import { findObstacle, findProcessObstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import { ACCEPT } from '../../model/protocol/rules.ts';
import type { ElectionHistory, LeaderElection } from '../../model/types.ts';
import { explainSlowAssignment, explainStalledAssignment, findAssignmentObstacle } from './jobs.ts';
import { findActingLeader, findGapAt, type LeaderlessGap } from './leadershipHistory.ts';
import { findGrant, findLastLockEntry, findLockDelay } from './lockState.ts';
import { explainBlockedElection, explainGap } from './noLeader.ts';
import { formatInterval, formatOwnClock, getLockNoun } from './strategy.ts';

export function explainLockService(run: ElectionHistory): Reason<LeaderElection> {
  const question = 'What does the lock service do?';
  const lockDelay = findLockDelay(run);
  if (lockDelay !== undefined)
    return {
      kind: 'neutral',
      question,
      sentences: [
        cite(`The last leader’s session expired ${timeLink(lockDelay)}.`, lockDelay),
        cite(
          `The lock stays closed for ${formatExactMs(lockDelay.data.forMs)}, so that writes in flight can finish.`,
          lockDelay,
        ),
      ],
    };
  const grant = findGrant(run);
  const lock = getLockNoun(run);
  if (grant === undefined) {
    const isFree = cite(
      `Nobody holds the ${lock} now. The first coordinator that asks gets it.`,
      findLastLockEntry(run),
    );
    return { kind: 'neutral', question, ...(explainBlockedElection(run) ?? { sentences: [isFree] }) };
  }
  const { holder } = grant.data;
  const { strategy } = run.events.parameters;
  const holds = strategy === 'session' ? 'has the lowest sequence number' : `holds the ${lock}`;
  const renewed = `last renewed ${strategy === 'lease' ? 'it' : 'its session'} ${timeLink(grant)}`;
  return {
    kind: 'neutral',
    question,
    sentences: [
      cite(`${run.capitalisedName(holder)} ${holds}, and ${renewed}.`, grant),
      explainUnreachable(LOCK_SERVICE, holder, run),
    ],
  };
}

export function explainStorage(run: ElectionHistory): Reason<LeaderElection> {
  const wipe = run.last('diskWiped', ({ address }) => address === STORAGE);
  const write = run.last(['writeAccepted', 'writeRefused']);
  const verb = write?.kind === 'writeAccepted' ? 'accepted' : 'refused';
  return {
    kind: 'neutral',
    question: 'What does storage do?',
    sentences: [
      write === undefined
        ? cite('It waits for the first write of a leader.')
        : cite(`It ${verb} job ${write.data.jobId} from ${run.name(write.data.from)} ${timeLink(write)}.`, write),
      wipe && wipe.id > (write?.id ?? 0) ? run.explainFault(wipe) : undefined,
      describeStorageCheck(run),
    ],
  };
}

function describeStorageCheck(run: ElectionHistory): ExplanationSentence | undefined {
  if (run.events.scenario.rule?.name === ACCEPT.name) return cite('The rule decides which writes it accepts.');
  const { storageChecksTokens, storageComparesRevision } = run.events.parameters;
  if (!storageChecksTokens)
    return cite(
      storageComparesRevision ? 'It accepts only writes under the latest grant.' : 'It doesn’t check fencing tokens.',
    );
  const process = run.recorded.end.process(STORAGE);
  const highestToken = (process?.kind === 'storage' ? process.data?.highestToken : undefined) ?? 0;
  return highestToken > 0 ? cite(`It refuses fencing tokens below ${highestToken}.`) : undefined;
}

function explainUnledJobs(gap: LeaderlessGap, run: ElectionHistory): Reason['sentences'] {
  const [cause, ...consequences] = explainGap(gap, run).sentences;
  return [cite('Nobody leads, so nobody assigns jobs.'), cause, joinSentences(...consequences)];
}

export function explainJobBoard(run: ElectionHistory, atMicros: Micros): Reason<LeaderElection> {
  const assigned = new Set([...run.all('writeAccepted'), ...run.all('jobAssigned')].map(({ data }) => data.jobId));
  const wipe = run.last('diskWiped', ({ address }) => address === BROKER);
  const waiting = run
    .all('jobAdded', ({ id, data }) => id > (wipe?.id ?? 0) && !assigned.has(data.jobId))
    .map(({ data }) => data.jobId);
  if (waiting.length === 0)
    return {
      kind: 'neutral',
      question: 'What does the job board do?',
      sentences: [cite('It keeps jobs until they are assigned. Now there are none.')],
    };
  const question = `Why ${new Set(waiting).size === 1 ? 'does' : 'do'} ${formatJobs(waiting)} wait?`;
  const gap = findGapAt(run, atMicros);
  if (gap !== undefined) return { kind: 'wait', question, sentences: explainUnledJobs(gap, run) };
  const start = findActingLeader(run);
  if (start === undefined)
    return { kind: 'wait', question, sentences: [cite('Nobody leads, so nobody assigns jobs.')] };
  const leader = start.address;
  const cause = findAssignmentObstacle(leader, run) ?? explainStalledAssignment(run);
  if (cause !== undefined)
    return {
      kind: 'wait',
      question,
      sentences: [cause, cite(`So ${run.name(leader)}, which leads, can’t assign jobs.`, start)],
    };
  const interval = `${formatInterval(run.events.parameters.assignIntervalMs)}${formatOwnClock(leader, run)}`;
  const text = `${run.capitalisedName(leader)} leads, and assigns jobs ${interval}.`;
  const oldest = run.first('jobAdded', ({ data }) => data.jobId === waiting[0]);
  return {
    kind: 'wait',
    question,
    sentences: [cite(text, start), oldest && explainSlowAssignment(leader, oldest, run)],
  };
}

export function explainWorker(address: Address, run: ElectionHistory, atMicros: Micros): Reason<LeaderElection> {
  const last = run.last(['workStarted', 'workSucceeded', 'crashed'], (entry) => entry.address === address);
  if (last?.kind === 'workStarted') {
    const { jobId } = last.data;
    const write = run.last(
      'writeAccepted',
      ({ id, data }) => data.jobId === jobId && data.worker === address && id < last.id,
    );
    return {
      kind: 'neutral',
      question: `Why is ${run.name(address)} busy?`,
      sentences: [
        write && cite(`${run.capitalisedName(write.data.from)} assigned job ${jobId} to it.`, write),
        cite(`It has worked on it since {${last.atMicros}}.`, last),
      ],
    };
  }
  const question = `What does ${run.name(address)} wait for?`;
  const cause = findProcessObstacle(BROKER, run) ?? findObstacle(address, STORAGE, run) ?? explainTotalLoss(run);
  if (cause !== undefined)
    return { kind: 'neutral', question, sentences: [cause, cite(`So ${run.name(address)} gets no jobs.`)] };
  const gap = findGapAt(run, atMicros);
  if (gap !== undefined) return { kind: 'neutral', question, sentences: explainUnledJobs(gap, run) };
  const text = `${run.capitalisedName(address)} waits until the leader assigns it a job.`;
  return { kind: 'neutral', question, sentences: [cite(text, last?.kind === 'workSucceeded' ? last : undefined)] };
}
