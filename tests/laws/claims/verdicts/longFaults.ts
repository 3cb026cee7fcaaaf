import * as fc from 'fast-check';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { chaosRaft } from '#worlds/raft/library/chaosRaft.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

const server = fc.integer({ min: 1, max: 3 }).map((n) => `server-${n}`);
const forMs = fc.integer({ min: 4_000, max: 6_000 });

const fault: fc.Arbitrary<{ readonly do: string }> = fc.oneof(
  fc.record({ do: fc.constantFrom('crash', 'restart'), target: server }),
  { arbitrary: fc.record({ do: fc.constant('pause'), target: server, forMs }), weight: 8 },
  fc.record({ do: fc.constant('slow'), target: server, factor: fc.constantFrom(1, 5), forMs }),
  fc.record({ do: fc.constant('skew'), target: server, ratePpm: fc.constantFrom(900_000, 1_000_000) }),
  fc.record({ do: fc.constant('cut'), from: server, to: server, bothWays: fc.boolean() }),
  fc.record({
    do: fc.constant('partition'),
    sides: fc.constantFrom([['server-1'], ['rest']], [['server-1'], ['server-2'], ['server-3']]),
  }),
  fc.record({ do: fc.constant('heal') }),
);

/** Idle clusters with a few faults that outlast any election. Only such faults can make a new leader late. */
export const raftWithLongFaults: fc.Arbitrary<Scenario> = fc
  .record({
    seed: fc.integer({ min: 1, max: 100_000 }),
    script: fc.array(fc.tuple(fc.integer({ min: 0, max: 2_000 }), fault), { minLength: 2, maxLength: 5, size: 'max' }),
    parameters: fc.record({ preVote: fc.boolean(), checkQuorum: fc.boolean(), leaderStickiness: fc.boolean() }),
  })
  .map(({ seed, script, parameters }) => ({
    ...chaosRaft,
    seed,
    untilMs: 8_000,
    script: script
      .toSorted(([one], [other]) => one - other)
      .map(([atMs, command]): ScenarioEntry => ({ atMs, ...command })),
    parameters: { ...getDefaultParameters(replicatedQueue), servers: 3, workload: 'nothing', ...parameters },
  }));
