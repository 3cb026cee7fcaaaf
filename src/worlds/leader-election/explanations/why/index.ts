import { explainEntry, type Reasons } from '#engine/narration/why.ts';
import { explainNotQueued, explainProducer, explainResultStore } from '../../../common/explanations/jobExplanations.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import { SUBMIT_ATTEMPTS } from '../../model/protocol/jobProducer.ts';
import type { LeaderElection } from '../../model/types.ts';
import { isAboutJob } from '../entries.ts';
import { explainCoordinator } from './coordinators.ts';
import { explainDuplicate } from './duplicates.ts';
import { explainJobProgress, explainLostJob } from './jobs.ts';
import { meters } from './meters.ts';
import { explainGapAfter, explainLockServiceOutage, explainNoLeader } from './noLeader.ts';
import { explainJobBoard, explainLockService, explainStorage, explainWorker } from './services.ts';
import { explainStepDown } from './stepDown.ts';
import { explainOverlap } from './twoLeaders.ts';
import { getBacklog } from './waitGroups.ts';
import { explainRefusedWrite, explainStaleWrite } from './writes.ts';

/** The answers to "Why?" in the leader election world. */
export const reasons: Reasons<LeaderElection> = {
  entry: {
    writeRefused: explainRefusedWrite,
    writeAccepted: (write, run) => explainStaleWrite(write, run) ?? explainJobProgress(write, run),
    effectApplied: (effect, run) =>
      effect.data.times > 1 ? explainDuplicate(effect, run) : explainJobProgress(effect, run),
    jobLost: explainLostJob,
    jobAdded: explainJobProgress,
    jobAssigned: explainJobProgress,
    workStarted: explainJobProgress,
    workSucceeded: explainJobProgress,
    leadershipBegan: explainOverlap,
    resumed: explainOverlap,
    leaseGranted: (grant, run) => explainOverlap({ ...grant, address: grant.data.holder }, run),
    leadershipEnded: (end, run) => explainGapAfter(end, run) ?? explainStepDown(end, run),
    crashed: explainGapAfter,
  },
  job(jobId, run) {
    const isJob = isAboutJob(jobId);
    const entry =
      run.last('jobLost', isJob) ??
      run.last('effectApplied', isJob) ??
      run.last(['workStarted', 'writeAccepted', 'jobAdded'], isJob);
    return entry === undefined ? explainNotQueued(jobId, run) : explainEntry(entry, run, reasons);
  },
  address(address, run, atMicros) {
    if (address === LOCK_SERVICE) return explainLockService(run);
    if (address === STORAGE) return explainStorage(run);
    if (address === BROKER) return explainJobBoard(run, atMicros);
    if (address.startsWith('worker-')) return explainWorker(address, run, atMicros);
    if (address.startsWith('coordinator-')) return explainCoordinator(address, run, atMicros);
    const process = run.recorded.end.process(address);
    if (process?.kind === 'producer') return explainProducer(process, run, SUBMIT_ATTEMPTS);
    return process?.kind === 'result-store' ? explainResultStore(process, run) : undefined;
  },
  inactive: explainLockServiceOutage,
  noLeader: explainNoLeader,
  // The violation's entry is only the latest disturbance, which need not have caused the gap.
  promise: ({ id, atMicros }, run) => (id === 'someoneLeadsEventually' ? explainNoLeader(run, atMicros) : undefined),
  backlog: getBacklog,
  meters,
};
