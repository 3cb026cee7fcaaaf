import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { hasLockService, STORAGE } from '../../model/protocol/addresses.ts';
import { isLate } from '../../model/protocol/fence.ts';
import { at, findLockServiceFault, findSlowLink, findStop, pickIncident } from './conditions.ts';
import { explainOutcome } from './explain.ts';
import { describeWait, FIND_PAUSES } from './failover.ts';
import { FENCING, FENCING_TOKEN, IDEMPOTENT } from './standardFixes.ts';
import {
  BAD_WRITE_HARMS,
  getDuplicatedJobs,
  getStaleWrites,
  getTakeovers,
  getWritesOfDuplicates,
  OVERLAP_INVARIANTS,
  type Write,
} from './takeovers.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionFailure } from './types.ts';

/* Failures that reach the data: stale writes, duplicates and lost jobs. */

const NUMBERS = 'Storage tells an old leader from a new one by a number on each write.';

export const brokenFencing: LeaderElectionFailure = {
  id: 'broken-fencing',
  harms: BAD_WRITE_HARMS,
  detect(run, harmId) {
    const fixes = [{ id: 'durable-rising-token', changes: FENCING }] as const;
    for (const write of getStaleWrites(run)) {
      const { storageChecksTokens, storageRemembersToken, tokenRisesAtGrant } = run.getParametersAt(getEntryMs(write));
      if (!storageChecksTokens) continue;
      const accepted = `accepted token ${write.data.token} from ${run.name(write.data.from)} ${timeLink(write)}, after a later leader had written.`;
      if (!tokenRisesAtGrant)
        return {
          cause: `A new leader gets no new fencing token, so storage can’t tell leaders apart. It ${accepted}`,
          explanation: `${NUMBERS} But every leader gets the same number, so an old one wasn’t stopped. ${explainOutcome(harmId)}`,
          fixes,
        };
      const restart = run.last('restarted', ({ id, address }) => id < write.id && address === STORAGE);
      if (!storageRemembersToken && restart !== undefined)
        return {
          cause: `Storage doesn’t keep the highest fencing token on disk, and forgot it when it restarted ${timeLink(restart)}. It ${accepted}`,
          explanation: `${NUMBERS} It forgot the latest number when it restarted, so an old leader wasn’t stopped. ${explainOutcome(harmId)}`,
          fixes,
        };
    }
    return undefined;
  },
};

/** The writes of duplicated jobs that storage accepted after the grant to a later leader. */
function getLateWrites(run: Evidence): readonly Write[] {
  const isLateWrite = ({ id, data }: Write) =>
    isLate(run.last('leaseGranted', (grant) => grant.id < id)?.data, data.token, data.from);
  return getWritesOfDuplicates(run, (writes) => writes.length > 1 && writes.some(isLateWrite)).filter(isLateWrite);
}

/** The fault that held up a write or its writer, since the writer last began to lead. */
function findDelay(run: Evidence, write: Write) {
  const writer = write.data.from;
  const began = run.last(
    'leadershipBegan',
    ({ id, address, data }) => id < write.id && address === writer && data.token <= write.data.token,
  );
  const successor = run.first('leadershipBegan', ({ id, address }) => id > (began?.id ?? 0) && address !== writer);
  const replaced = at(Math.min(getEntryMs(successor ?? write), getEntryMs(write)));
  return (
    run.findFault('pause', { target: writer, ...replaced }) ??
    findSlowLink(run, writer, STORAGE, replaced).fault ??
    findStop(run, writer, replaced) ??
    findLockServiceFault(run, writer, replaced)
  );
}

export const zombieLeader: LeaderElectionFailure = {
  id: 'zombie-leader',
  harms: BAD_WRITE_HARMS,
  detect(run, harmId) {
    const isChecked = (write: Write) => run.getParametersAt(getEntryMs(write)).storageChecksTokens;
    const isAboutDuplicates = harmId === 'jobsDoneTwice';
    const writes = isAboutDuplicates ? getLateWrites(run) : getStaleWrites(run).filter((write) => !isChecked(write));
    const incident = pickIncident(
      run,
      writes.map((write) => ({ write, fault: findDelay(run, write) })),
    );
    if (incident === undefined) return undefined;
    const { write, fault } = incident;
    const { strategy, leaderChecksBeforeWrite } = run.getParametersAt(getEntryMs(write));
    const delay = fault ? `after ${fault.text}, ` : '';
    const check = isChecked(write)
      ? 'Storage checks fencing tokens, but that protects it only from the new leader’s first write onward.'
      : 'Storage doesn’t check fencing tokens.';
    const mechanism =
      fault?.command.do === 'pause' && fault.addresses.includes(write.data.from)
        ? 'While the leader was frozen, another took over. The old one woke up, still believed that it led, and finished a write.'
        : 'A leader was replaced, but one of its writes reached storage only after that.';
    const outcome = isAboutDuplicates
      ? 'Storage accepted it, so a job was assigned and done twice.'
      : 'Storage doesn’t check who leads, so it accepted that write after the new leader’s.';
    const isAskedFirst = leaderChecksBeforeWrite && hasLockService(strategy);
    return {
      cause:
        `${run.capitalisedName(write.data.from)} had been replaced, but ${delay}storage still accepted its write ${timeLink(write)}. ${check}` +
        (isAskedFirst
          ? ' The leader checks its lease before each write, but can lose it between the check and the write.'
          : ''),
      explanation: `${mechanism} ${outcome}`,
      fault,
      fixes: [
        FENCING_TOKEN,
        isChecked(write) && { id: 'compare-revision', changes: { storageComparesRevision: true } },
        isAboutDuplicates && IDEMPOTENT,
      ],
      adviceWithFixes: fault?.command.do === 'pause' ? FIND_PAUSES : undefined,
    };
  },
};

/** What storage's checks did, in a run where no write was accepted after a newer leader's. */
function describeFencing(parameters: Params, lateWrites: number): string {
  const { storageComparesRevision, storageChecksTokens, tokenRisesAtGrant } = parameters;
  const outcome =
    lateWrites === 0
      ? 'Storage accepted no write from a replaced leader this time.'
      : `Storage accepted ${formatCounted(lateWrites, 'write')} after a newer lease was granted.`;
  if (storageComparesRevision) return `${outcome} Checking revisions protects it as soon as it hears of a new lease.`;
  if (storageChecksTokens && tokenRisesAtGrant)
    return `${outcome} Fencing protects it from the new leader’s first write onward. To cover the time before that, check revisions.`;
  return `${outcome} Turn on fencing, which protects it from the new leader’s first write onward.`;
}

export const fencedZombie: LeaderElectionFailure = {
  id: 'fenced-zombie',
  harms: OVERLAP_INVARIANTS,
  isGeneral: true,
  detect(run, harmId) {
    const pauses = getTakeovers(run, harmId)
      .filter(({ isPaused }) => isPaused)
      .map((takeover) => ({ ...takeover, fault: findStop(run, takeover.deposed, at(takeover.atMs)) }))
      .filter(({ fault }) => fault?.hasEnded);
    const pause = pickIncident(run, pauses);
    if (pause?.fault === undefined || run.metric('staleWritesAccepted') > 0) return undefined;
    // A late write that duplicated a job has done damage.
    if (getLateWrites(run).length > 0) return undefined;
    const { fault, successor, deposed, entry, parameters } = pause;
    return {
      cause:
        `After ${fault.text}, ${run.name(successor)} was put in charge ${timeLink(entry)}. ` +
        `The freeze lasted ${formatMs(fault.durationMs)}, and ${run.name(deposed)} woke up believing that it still led. ${describeWait(parameters)}`,
      explanation:
        'A frozen leader doesn’t notice time passing. Another coordinator took over meanwhile, so when the old one woke up, both believed that they led.',
      fault,
      advice: `No lease can prevent that, because a freeze can outlast any lease. ${describeFencing(parameters, run.metric('lateWritesAccepted'))} ${FIND_PAUSES}`,
    };
  },
};

/** Which step was repeated: the assignment, the work, or only the saving of its result. */
function describeRepeat(run: Evidence, jobId: number, [first, second]: readonly Write[]): string {
  if (first !== undefined && second !== undefined) {
    return `Storage accepted an assignment of job ${jobId} from ${run.name(first.data.from)} ${timeLink(first)}. ${run.capitalisedName(second.data.from)} didn’t hear of that in time and sent another, which storage accepted ${timeLink(second)}.`;
  }
  const [, rerun] = run.all('workStarted', ({ data }) => data.jobId === jobId);
  if (rerun !== undefined)
    return `Storage sends a job again until a worker reports it as done, so job ${jobId} was started again ${timeLink(rerun)}.`;
  const duplicate = run.first('effectApplied', ({ data }) => data.itemId === jobId && data.times > 1)!;
  return `A worker got no answer in time when it saved the result of job ${jobId}, and saved it again ${timeLink(duplicate)}.`;
}

function explainRepeat(run: Evidence, jobId: number, writes: readonly Write[]): string {
  if (writes.length > 1)
    return 'A leader assigns a job unless it has heard that this already happened. That news didn’t come in time, so the job was assigned and done twice.';
  return run.all('workStarted', ({ data }) => data.jobId === jobId).length > 1
    ? 'Storage sends a job again until a worker reports it as done. That report didn’t come in time, so the job was done twice.'
    : 'A worker saved a job’s result, but heard nothing back in time. It couldn’t know that this had worked, so it saved the result twice.';
}

export const reassignedJob: LeaderElectionFailure = {
  id: 'reassigned-job',
  harms: ['jobsDoneTwice'],
  isGeneral: true,
  detect(run) {
    const [job] = getDuplicatedJobs(run);
    return (
      job && {
        cause: `${describeRepeat(run, job.jobId, job.writes)} Results are not idempotent, so the job took effect twice.`,
        explanation: explainRepeat(run, job.jobId, job.writes),
        fixes: [IDEMPOTENT],
      }
    );
  },
};

export const wipedDisk: LeaderElectionFailure = {
  id: 'wiped-disk',
  harms: ['jobsLost'],
  detect(run) {
    const fault = run
      .findFaults('wipeDisk')
      .find(({ addresses }) => addresses.includes(BROKER) || addresses.includes(STORAGE));
    return (
      fault && {
        cause: `The only durable copy of a job is on one disk. After ${fault.text}, nobody knew of the jobs that were there.`,
        explanation:
          'Each unfinished job is stored on a single disk, with no copy anywhere else. When that disk was wiped, its jobs were gone for good.',
        fault,
        advice:
          'An election replaces a coordinator, not data. Replicate the job list and the assignments, and confirm a job only once it is on several disks.',
      }
    );
  },
};
