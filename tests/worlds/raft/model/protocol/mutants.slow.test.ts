import { describe, expect, it } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { staleReadLease, staleReadLeaseDrift } from '#worlds/raft/library/staleRead.ts';
import { CheckedRun } from '../../../../support/checkedRun.ts';
import { findChaosViolations } from '../../../../support/raftChaos.ts';

/*
 * Mutation tests: a checker that passes with its rule switched off checks nothing. Each row has a rule, the invariant
 * that it protects, the fault mix, and the first seed that violates the invariant without the rule. With the rule, the
 * same seed violates nothing. `src/worlds/raft/README.md` has the same table.
 */

type Mutant = {
  readonly rule: string;
  readonly without: Readonly<Record<string, unknown>>;
  readonly with: Readonly<Record<string, unknown>>;
  readonly promise: string;
  /** Overrides of the `chaos-raft` preset, for both runs. */
  readonly mix?: Readonly<Record<string, unknown>>;
  readonly seed: number;
  readonly untilMs?: number;
};

const off = (rule: string) => ({ rule, without: { [rule]: false }, with: { [rule]: true } });

const MUTANTS: readonly Mutant[] = [
  { ...off('commitsOwnTermOnly'), promise: 'leaderCommitsOwnTermOnly', seed: 6 },
  {
    ...off('voteSurvivesRestart'),
    promise: 'oneVotePerTerm',
    mix: { preVote: false, leaderStickiness: false, faultIntervalMs: 60 },
    seed: 1,
  },
  { ...off('answersAfterSync'), promise: 'diskReturnsWhatWasAcknowledged', seed: 1 },
  { ...off('checksLogUpToDate'), promise: 'leaderCompleteness', seed: 7 },
  { ...off('refusesStaleTerm'), promise: 'committedNeverRewritten', seed: 11 },
  {
    ...off('changesAfterOwnCommit'),
    promise: 'oneChangeAtATime',
    mix: { membershipMode: 'single', learnersFirst: false },
    seed: 42,
  },
  {
    rule: 'readMode leaderLocal',
    without: { readMode: 'leaderLocal' },
    with: { readMode: 'readIndex' },
    promise: 'linearizable',
    seed: 9,
  },
  { ...off('replicatesSessions'), promise: 'exactlyOnceInSession', seed: 1 },
  { ...off('preVote'), promise: 'leaderUndisturbed', mix: { messageLossProbability: 0 }, seed: 22 },
  {
    ...off('randomisesTimeout'),
    promise: 'leaderWithin',
    mix: { messageLossProbability: 0, linkJitterMs: 0, faultsUntilMs: 500 },
    seed: 1,
    untilMs: 4_500,
  },
];

/** Long enough for each of these seeds. */
const UNTIL_MS = 3_500;

describe.each(MUTANTS)('$rule', ({ without, with: kept, promise, mix, seed, untilMs = UNTIL_MS }) => {
  it(`switched off, breaks ${promise} on seed ${seed}`, () => {
    expect([...findChaosViolations(seed, { parameters: { ...mix, ...without }, untilMs }).keys()]).toContain(promise);
  });

  it(`switched on, keeps every promise on seed ${seed}`, () => {
    expect([...findChaosViolations(seed, { parameters: { ...mix, ...kept }, untilMs })]).toEqual([]);
  });
});

describe('a lease with more clock drift than assumed', () => {
  // Random faults hit this too rarely: a leader with a slow clock must be cut off together with a client, which must
  // read in the few milliseconds after others have written.
  it('violates linearizability in a scripted schedule, but not with accurate clocks', () => {
    const linearizable = (scenario: Scenario) =>
      new CheckedRun(scenario).runUntil(scenario.untilMs).verdict('linearizable').kind;
    expect(linearizable(staleReadLeaseDrift)).toBe('broken');
    expect(linearizable(staleReadLease)).toBe('kept');
  });
});
