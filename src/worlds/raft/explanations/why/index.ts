import { explainEntry, type Reasons } from '#engine/narration/why.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { isServer, isVote } from './clusterHistory.ts';
import { explainElection, explainLeaderElected, explainStepDown } from './elections.ts';
import { explainFailedWork, explainFinishedWork, explainStartedWork, findLastJobEntry } from './jobs.ts';
import { explainCommit, explainDiscardedEntries, explainDroppedMessage } from './logs.ts';
import { explainNoDuplicates } from './noDuplicates.ts';
import { explainNoLeader } from './noLeader.ts';
import { explainReply, explainRequester, explainRetry, explainUnknownOutcome } from './requests.ts';
import { explainServer } from './servers.ts';
import { explainViolation } from './violations.ts';
import { explainRefusedVote, explainVote } from './votes.ts';
import { getBacklog } from './waitGroups.ts';

/** The answers to "Why?" in the replicated queue world. */
export const reasons: Reasons<ReplicatedQueue> = {
  entry: {
    electionStarted: explainElection,
    voteGranted: explainVote,
    leaderElected: explainLeaderElected,
    steppedDown: explainStepDown,
    committed: explainCommit,
    entriesDiscarded: explainDiscardedEntries,
    messageSent: explainRefusedVote,
    messageDropped: explainDroppedMessage,
    operationRetried: explainRetry,
    operationReturned: explainReply,
    operationUnknown: explainUnknownOutcome,
    workStarted: explainStartedWork,
    workSucceeded: explainFinishedWork,
    workFailed: explainFailedWork,
  },
  job(jobId, run) {
    const entry = findLastJobEntry(jobId, run);
    return entry && explainEntry(entry, run, reasons);
  },
  address: (address, run, atMicros) => (isServer(address) ? explainServer : explainRequester)(address, run, atMicros),
  noLeader: explainNoLeader,
  promise: explainViolation,
  backlog: getBacklog,
  meters: { jobsDoneTwice: explainNoDuplicates },
  latestCase(metricId, run) {
    if (metricId === 'highestTerm') return run.last('electionStarted', isVote);
    return metricId === 'leadersNow' ? run.last('leaderElected') : undefined;
  },
};
