import { expect, it } from 'vitest';
import type { Decider } from '#engine/simulation/kernel/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { decideWith } from '#runs/grader/grade.ts';
import { grantVote } from '#worlds/raft/teaching/exercises/grantVote/index.ts';
import { isCommitted } from '#worlds/raft/teaching/exercises/isCommitted/index.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { catalogue } from '#worlds/registry/library.ts';

const preset = catalogue.presets.find((one) => one.preset === 'chaos-raft')!;

/**
 * Includes membership changes. When one of four servers leaves, a majority of the other three is not yet a majority of
 * the four.
 */
const chaos = { ...preset, untilMs: 5_000, parameters: { ...preset.parameters, servers: 4 } };

it('the solutions behave like the built-in rules under any faults', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const hashWith = (decider?: Decider) =>
      runScenario({ ...chaos, seed }, replicatedQueue, { hash: true, decider }).hash;
    const hash = hashWith();
    for (const { id, rule, solution } of [grantVote, isCommitted])
      expect(hashWith({ rule, decide: decideWith(solution) }), `${id}, seed ${seed}`).toBe(hash);
  }
});
