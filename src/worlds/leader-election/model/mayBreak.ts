import type { MayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { LeaderElection } from './types.ts';

/**
 * Storage resends an assignment until the worker reports back, and reassigns it if the worker has left. So late or lost
 * replies can make a job run twice, unless the result store deduplicates it.
 */
const DUPLICATE_EFFECTS = ['eachJobTakesEffectOnce'];
/** Split brain: stale writes reach storage, and both leaders assign the same jobs. */
const SPLIT_BRAIN = [
  'atMostOneLeader',
  'leaderKnowsItLeads',
  'noStaleWriteAccepted',
  ...DUPLICATE_EFFECTS,
  'noJobLost',
];

/** The invariants that each parameter may violate. All other invariants hold for every value. */
export const MAY_BREAK: MayBreak<LeaderElection> = {
  strategy: [...SPLIT_BRAIN, 'someoneLeadsEventually'],
  leaderStopsAtDeadline: SPLIT_BRAIN,
  storageChecksTokens: ['noStaleWriteAccepted', ...DUPLICATE_EFFECTS],
  storageRemembersToken: ['noStaleWriteAccepted', ...DUPLICATE_EFFECTS],
  tokenRisesAtGrant: ['noStaleWriteAccepted', ...DUPLICATE_EFFECTS],
  someoneLeadsWithinMs: ['someoneLeadsEventually'],
  workers: DUPLICATE_EFFECTS,
  processingMs: DUPLICATE_EFFECTS,
  storageDiskSyncMs: DUPLICATE_EFFECTS,
  linkMs: DUPLICATE_EFFECTS,
  linkJitterMs: DUPLICATE_EFFECTS,
  messageLossProbability: DUPLICATE_EFFECTS,
  faultIntervalMs: DUPLICATE_EFFECTS,
};
