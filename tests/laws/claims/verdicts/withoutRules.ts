import * as fc from 'fast-check';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { chaosRaft } from '#worlds/raft/library/chaosRaft.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

/** Raft's safety rules. Without them, heavy faults violate most of the invariants. */
const RULES = [
  'commitsOwnTermOnly',
  'voteSurvivesRestart',
  'answersAfterSync',
  'checksLogUpToDate',
  'refusesStaleTerm',
  'changesAfterOwnCommit',
  'replicatesSessions',
];

/** Clusters under heavy faults, with some of the safety rules turned off. */
export const raftWithoutRules: fc.Arbitrary<Scenario> = fc
  .record({
    seed: fc.integer({ min: 1, max: 100_000 }),
    rules: fc.subarray(RULES, { minLength: 1, maxLength: 3 }),
    parameters: fc.record({
      delivery: fc.constantFrom('atLeastOnce', 'exactlyOnce'),
      workload: fc.constantFrom('readsAndWrites', 'jobs'),
      membershipMode: fc.constantFrom('single', 'joint'),
      preVote: fc.boolean(),
      noOpAtTermStart: fc.boolean(),
      diskSyncMs: fc.constantFrom(2, 5, 20),
      snapshotEveryEntries: fc.constantFrom(0, 4, 25),
    }),
  })
  .map(({ seed, rules, parameters }) => ({
    ...chaosRaft,
    seed,
    untilMs: 3_000,
    parameters: {
      ...getDefaultParameters(replicatedQueue),
      ...chaosRaft.parameters,
      ...parameters,
      ...Object.fromEntries(rules.map((rule) => [rule, false])),
    },
  }));
