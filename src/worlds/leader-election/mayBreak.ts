import type { MayBreak } from '../../scenarios/mayBreak.ts';
import type { LeaderElection } from './types.ts';

/**
 * Storage sends an assignment again until the worker has reported it, and to another worker if the first one has left. So a job
 * may be done twice if answers are late or lost, unless the result store recognises it.
 */
const TWICE = ['eachJobTakesEffectOnce'];
/** Two coordinators act at once: their late writes reach storage, and both assign the same jobs. */
const TWO_LEADERS = ['atMostOneLeader', 'leaderKnowsItLeads', 'noStaleWriteAccepted', ...TWICE, 'noJobLost'];

/** Which promises a parameter of this world may break. All others hold at every value. */
export const MAY_BREAK: MayBreak<LeaderElection> = {
  strategy: [...TWO_LEADERS, 'someoneLeadsEventually'],
  leaderStopsAtDeadline: TWO_LEADERS,
  storageChecksTokens: ['noStaleWriteAccepted', ...TWICE],
  storageRemembersToken: ['noStaleWriteAccepted', ...TWICE],
  tokenRisesAtGrant: ['noStaleWriteAccepted', ...TWICE],
  someoneLeadsWithinMs: ['someoneLeadsEventually'],
  workers: TWICE,
  processingMs: TWICE,
  storageDiskSyncMs: TWICE,
  linkMs: TWICE,
  linkJitterMs: TWICE,
  messageLossProbability: TWICE,
  faultIntervalMs: TWICE,
};
