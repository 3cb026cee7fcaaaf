import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';

/** A valid plan for Raft. Another `waitMs` makes it another test. */
export const createPlan = (waitMs = 500): FaultPlan => ({
  seed: 77,
  settings: { servers: 3, linkMs: 20, linkJitterMs: 0, messageDuplicationProbability: 0 },
  moves: [
    { do: 'elect', servers: [1] },
    { do: 'wait', ms: waitMs },
  ],
});
