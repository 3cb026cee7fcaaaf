import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { explainSkew, findRoundTripImpediments, findSlowDisk } from '#engine/narration/impediments.ts';
import {
  describeImpediments,
  explainLostMessages,
  explainTotalLoss,
  joinSentences,
} from '#engine/narration/lostContact.ts';
import { findObstacle, findProcessObstacle, type Obstacle } from '#engine/narration/obstacles.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import { explainSlowdown, NOW } from '../../../common/explanations/faultExplanations.ts';
import {
  describeFaults,
  findProcessImpediments,
  findRaisedDelay,
  findRaisedLoss,
} from '../../../common/explanations/jobImpediments.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { getCoordinators, STORAGE } from '../../model/protocol/addresses.ts';
import type { ElectionHistory, Entry, LeaderElection } from '../../model/types.ts';
import { getJobId, isAboutJob, type JobEntry } from '../entries.ts';
import { findActingLeader, getLeaderlessGaps, type LeaderlessGap } from './leadershipHistory.ts';
import { explainGap } from './noLeader.ts';
import { explainLeadershipEnd } from './stepDown.ts';

export function explainLostJob(entry: Entry<'jobLost'>, run: ElectionHistory): Reason<LeaderElection> {
  return {
    kind: 'trouble',
    question: `Why is job ${getJobId(entry)} lost?`,
    sentences: [cite(`${capitalize(run.name(entry.data.because))}.`, run.get(entry.causeId))],
  };
}

/** What has happened to a job so far, and what it waits for. */
export function explainJobProgress(entry: JobEntry, run: ElectionHistory): Reason<LeaderElection> {
  const jobId = getJobId(entry);
  const added = run.first('jobAdded', isAboutJob(jobId));
  const write = run.first('writeAccepted', isAboutJob(jobId));
  const assignment = write ? { ...write.data, atMicros: write.atMicros } : findEarlyAssignment(jobId, run);
  if (assignment === undefined) return explainUnassignedJob(jobId, added, run);
  const effect = run.first('effectApplied', isAboutJob(jobId));
  const progress = explainAssignedJob(assignment, run);
  return {
    kind: effect === undefined ? 'wait' : 'neutral',
    question: effect === undefined ? `Where is job ${jobId}?` : `What became of job ${jobId}?`,
    sentences: [
      added && write && explainLeaderlessWait(added, write, run),
      write &&
        cite(
          `${run.capitalisedName(write.data.from)} assigned it to ${run.name(assignment.worker)} ${timeLink(write)}.`,
          write,
        ),
      effect === undefined
        ? joinSentences(progress, write && explainWorkerBacklog(write, progress, run))
        : cite(
            `${run.capitalisedName(effect.data.by)} finished it, and its result was stored ${timeLink(effect)}.`,
            effect,
          ),
    ],
  };
}

type Assignment = { readonly jobId: number; readonly worker: Address; readonly atMicros: Micros };

/** Storage's resend timer can send an assignment while a slow disk still holds up its write. */
function findEarlyAssignment(jobId: number, run: ElectionHistory): Assignment | undefined {
  const sent = run.first(
    'messageSent',
    ({ data: { message } }) => message.kind === 'assignment' && message.jobId === jobId,
  );
  return sent && { jobId, worker: sent.data.to, atMicros: sent.atMicros };
}

function explainUnassignedJob(jobId: number, added: Entry | undefined, run: ElectionHistory): Reason<LeaderElection> {
  const question = `Why does job ${jobId} wait?`;
  const board = findProcessObstacle(BROKER, run);
  if (board !== undefined) {
    const text = 'Only the job board has it, so nobody can assign it.';
    return { kind: 'wait', question, sentences: [board, cite(text, added)] };
  }
  const gap = getLeaderlessGaps(run).find(({ ended }) => ended === undefined);
  if (gap !== undefined) return { ...explainGap(gap, run), kind: 'wait', question };
  const leader = findActingLeader(run)?.address;
  const obstacle = leader === undefined ? undefined : findAssignmentObstacle(leader, run);
  const cause = obstacle ?? explainStalledAssignment(run);
  if (cause !== undefined && leader !== undefined)
    return {
      kind: 'wait',
      question,
      sentences: [
        cause,
        cite(`So ${run.name(leader)}, which leads, can’t assign job ${jobId}.`, added),
        obstacle && explainNoSuccessor(run),
      ],
    };
  const refusal = run.last('writeRefused', isAboutJob(jobId));
  return {
    kind: 'wait',
    question: `Where is job ${jobId}?`,
    sentences: [
      cite(`Job ${jobId} is on the job board, and waits for the leader to assign it.`, added),
      refusal
        ? cite(`Storage refused it from ${run.name(refusal.data.from)} ${timeLink(refusal)}.`, refusal)
        : added && explainRecentGap(added, run),
      added && leader !== undefined ? explainSlowAssignment(leader, added, run) : undefined,
    ],
  };
}

/** The fault that cost the last leader its leadership, if the job has waited through a part of the gap after it. */
function explainRecentGap(added: Entry, run: ElectionHistory): ExplanationSentence | undefined {
  const { began, ended } = getLeaderlessGaps(run).at(-1) ?? {};
  return began && ended && ended.id > added.id ? joinSentences(...explainLeadershipEnd(began, run)) : undefined;
}

/** Undefined unless every coordinator that the network would let assign jobs is down. */
function explainNoSuccessor(run: ElectionHistory): ExplanationSentence | undefined {
  const outages = getCoordinators(run.events.parameters)
    .filter((address) => findAssignmentObstacle(address, run) === undefined)
    .map((address) => findProcessObstacle(address, run));
  if (outages.length === 0 || outages.includes(undefined)) return undefined;
  return joinSentences(cite('No other coordinator can do that either.'), describeImpediments(outages, run));
}

export const findAssignmentObstacle = (leader: Address, run: ElectionHistory): Obstacle | undefined =>
  findObstacle(leader, BROKER, run) ?? findObstacle(leader, STORAGE, run);

/** What has held up a leader's reads of the job board and its writes to storage since a job was added. */
export function explainSlowAssignment(
  leader: Address,
  added: Entry,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const period = { sinceMicros: added.atMicros, untilMicros: run.recorded.end.nowMicros };
  return describeImpediments(
    [
      ...[BROKER, STORAGE].flatMap((service) => findRoundTripImpediments(leader, service, period, run)),
      ...findRaisedDelay(run),
      explainSlowdown(leader, run, added.id, NOW),
      ...findSlowDisk(STORAGE, run.setting('storageDiskSyncMs'), period, run),
      explainSkew(leader, 'slow', 'it assigned jobs less often', period, run),
    ],
    run,
  );
}

/** A setting with which no leader can assign jobs. */
export const explainStalledAssignment = (run: ElectionHistory): ExplanationSentence | undefined =>
  run.events.parameters.workers === 0 ? cite('There are no workers.') : explainTotalLoss(run);

/** The longest gap while the job was on the job board. */
function explainLeaderlessWait(
  added: Entry<'jobAdded'>,
  write: Entry,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const getOverlapMicros = ({ began, ended }: LeaderlessGap) =>
    Math.min(ended?.atMicros ?? write.atMicros, write.atMicros) - Math.max(began?.atMicros ?? 0, added.atMicros);
  const [longest] = getLeaderlessGaps(run).toSorted((a, b) => getOverlapMicros(b) - getOverlapMicros(a));
  if (longest === undefined || getOverlapMicros(longest) <= 0) return undefined;
  const text = `Nobody led for ${formatMs(getOverlapMicros(longest) / 1_000)} while job ${added.data.jobId} waited on the job board.`;
  return cite(text, added, longest.began, longest.ended);
}

/** What holds up a running worker: what slows it now, or else what has since it last had no job waiting. */
function explainWorkerBacklog(
  write: Entry<'writeAccepted'>,
  said: ExplanationSentence,
  run: ElectionHistory,
): ExplanationSentence | undefined {
  const { worker } = write.data;
  if (findProcessFault(worker, run) !== undefined) return undefined;
  const { arrivalRatePerSecond, workers, processingMs, linkMs } = run.events.parameters;
  // A worker waits for each result to be stored, so the delay counts twice.
  const isDelayTooLong = arrivalRatePerSecond * (processingMs + 2 * linkMs) >= 1_000 * workers;
  const hasSaidLoss = said.evidence.some(({ kind }) => kind === 'messageDropped');
  const delay = findRaisedDelay(run);
  const current = [
    explainSlowdown(worker, run, NOW),
    ...(isDelayTooLong ? delay : []),
    ...(hasSaidLoss ? [] : findRaisedLoss(run)),
  ];
  const past = () => findProcessImpediments(worker, run, findBacklogStartId(write, run), NOW);
  return describeFaults(current, run, [said]) ?? describeFaults([...past(), ...delay], run, [said]);
}

/** The last assignment to the same worker, up to this one, before which the worker had begun all its jobs. */
function findBacklogStartId({ id, data: { worker } }: Entry<'writeAccepted'>, run: ElectionHistory): number {
  const starts = run.all('workStarted', ({ address }) => address === worker);
  const startIds = new Map(starts.map((start) => [start.data.jobId, start.id]));
  const writes = run.all('writeAccepted', (write) => write.id <= id && write.data.worker === worker);
  let [backlogId, lastStartId] = [0, 0];
  for (const write of writes) {
    if (lastStartId < write.id) backlogId = write.id;
    lastStartId = Math.max(lastStartId, startIds.get(write.data.jobId) ?? 0);
  }
  return backlogId;
}

function explainAssignedJob({ jobId, worker, atMicros }: Assignment, run: ElectionHistory): ExplanationSentence {
  const fault = findProcessFault(worker, run);
  if (fault !== undefined) return run.explainFault(fault);
  const name = run.capitalisedName(worker);
  const crash = run.last('crashed', ({ address }) => address === worker);
  const isSinceRestart = ({ id, address }: Entry) => address === worker && id > (crash?.id ?? 0);
  const work = run.last(
    ['workStarted', 'workSucceeded'],
    (entry) => isSinceRestart(entry) && entry.data.jobId === jobId,
  );
  if (work !== undefined) {
    const progress = work.kind === 'workStarted' ? 'began to work on it' : 'was done with it';
    return cite(`${name} ${progress} ${timeLink(work)}.`, work);
  }
  const delivery = run.last('messageDelivered', (entry) => {
    const { message } = entry.data;
    return isSinceRestart(entry) && message.kind === 'assignment' && message.jobId === jobId;
  });
  if (delivery === undefined) {
    const period = { sinceMicros: atMicros, untilMicros: run.untilMicros };
    return explainLostMessages(STORAGE, worker, period, run) ?? cite(`${name} doesn’t have it yet.`);
  }
  const last = run.last(['workStarted', 'workSucceeded'], isSinceRestart);
  return last?.kind === 'workStarted'
    ? cite(`${name} is still busy with job ${last.data.jobId}.`, last)
    : cite(`${name} has it, but has not begun yet.`, delivery);
}
