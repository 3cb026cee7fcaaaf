import { transformWithOxc } from 'vite';
import { beforeAll, describe, expect, it } from 'vitest';
import { runScenario, startRun } from '../../src/analysis/run.ts';
import { decideWith, gradeSituation, type SituationResult } from '../../src/grader/grade.ts';
import { History } from '../../src/playback/history.ts';
import { msToMicros } from '../../src/simulation/kernel/time.ts';
import type { Decider, Json } from '../../src/simulation/kernel/types.ts';
import { getRecordedDecider } from '../../src/simulation/scenarios/recordedRule.ts';
import { toKernelScript } from '../../src/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '../../src/simulation/scenarios/types.ts';
import { type Exercise, type Version, versionsOf } from '../../src/worlds/exercise.ts';

const SEEDS = Array.from({ length: 10 }, (_, k) => k + 1);

/** What a learner's code may call: `giveUp`. */
type Words = { readonly [name: string]: (...args: never[]) => Json };

/** A learner's code as a function of the question, whose fields are the arguments in order. */
export async function functionOf(code: string, words: Words = {}): Promise<(question: Json) => Json> {
  const { code: plain } = await transformWithOxc(code, 'rule.ts');
  const rule = new Function(...Object.keys(words), plain.replace(/^export /m, 'return '))(...Object.values(words));
  return (question) => rule(...Object.values(question as object));
}

/**
 * What an exercise must do. `fails` says of each version which checks it fails; the solution fails none. Versions that
 * `looksRight` names hold in the run that everybody sees, and break on some seeds.
 */
export function testExercise(
  exercise: Exercise,
  world: World,
  library: readonly Scenario[],
  fails: { readonly [version: string]: readonly string[] },
  { words, looksRight = [] }: { readonly words?: Words; readonly looksRight?: readonly string[] } = {},
): void {
  const { situations, checks, randomFaults, solution, four } = exercise;
  const versions = versionsOf(exercise);
  const attempt = (decide: (question: Json) => Json, seed?: number): readonly SituationResult[] =>
    situations.map((situation) => gradeSituation(exercise, situation, decide, { world, library, seed }));
  const failed = (tried: readonly SituationResult[]): readonly string[] => {
    const faults = tried.flatMap((one) => one.checks.flatMap(({ check, fault }) => (fault ? [check.id] : [])));
    return checks.map(({ id }) => id).filter((id) => faults.includes(id));
  };

  it('knows of every version what it fails', () => {
    expect(Object.keys(fails).sort()).toEqual(versions.map(({ id }) => id).sort());
    expect(fails[solution.id]).toEqual([]);
  });

  it('offers four versions, of which only one is right', () => {
    expect(new Set(four).size).toBe(4);
    expect(four.filter((id) => fails[id]!.length === 0)).toEqual([solution.id]);
  });

  it('has random faults that only a good rule survives', () => {
    const isBroken = (version: Version): boolean =>
      SEEDS.some((seed) =>
        gradeSituation(exercise, randomFaults.situation, decideWith(version), { world, library, seed }).checks.some(
          ({ fault }) => fault !== undefined,
        ),
      );
    expect(isBroken(solution)).toBe(false);
    expect(versions.some(isBroken)).toBe(true);
  });

  describe.each(versions.map((version) => [version.id, version] as const))('%s', (id, version) => {
    const asked = new Map<string, Json>();
    const decide = (question: Json): Json => {
      asked.set(JSON.stringify(question), question);
      return decideWith(version)(question);
    };
    let shown: readonly SituationResult[];
    beforeAll(() => {
      shown = attempt(decide);
    });

    it('fails the checks that it should in the run that everybody sees', () => {
      expect(failed(shown)).toEqual(fails[id]);
    });

    it('does so on many seeds in rough weather, and the solution fails none', () => {
      const runs = SEEDS.map((seed) => failed(attempt(decide, seed)));
      if (version === solution) expect(runs.flat()).toEqual([]);
      if (looksRight.includes(id)) return expect(runs.flat()).not.toEqual([]);
      for (const check of checks) {
        const held = runs.filter((faults) => !faults.includes(check.id)).length;
        if (fails[id]!.includes(check.id)) expect(held, check.id).toBeLessThan(SEEDS.length * 0.8);
        else expect(held, check.id).toBeGreaterThan(SEEDS.length * 0.8);
      }
    });

    it('decides what its code decides', async () => {
      const rule = await functionOf(version.code, words);
      expect(asked.size).toBeGreaterThan(0);
      for (const question of asked.values()) expect(rule(question)).toEqual(decideWith(version)(question));
    });

    it('has the same run without its code, also where one jumps about in it', () => {
      const decider: Decider = { rule: exercise.rule, decide };
      for (const { scenario } of shown) {
        const { rule: _, ...plain } = scenario;
        const { untilMs } = scenario;
        const run = startRun(plain, world, { hash: true, decider });
        const hashes = new Map<number, string>();
        for (const part of [0.2, 0.5, 0.7, 0.9, 1]) {
          run.runUntil(msToMicros(untilMs * part));
          hashes.set(part, run.hash());
        }
        expect(runScenario(scenario, world, { hash: true }).hash).toBe(hashes.get(1));
        const history = new History({
          world: world.kernel,
          parameters: scenario.parameters,
          seed: scenario.seed,
          script: toKernelScript(scenario, world),
          start: scenario.start,
          decider: getRecordedDecider(scenario),
          folds: [],
          now: () => 0,
          hash: true,
          keyframeEvents: 50,
        });
        expect(history.advanceTo(msToMicros(untilMs))).toBe(true);
        for (const part of [0.7, 0.2, 0.9, 0.5, 1])
          expect(history.at(msToMicros(untilMs * part)).hash()).toBe(hashes.get(part));
      }
    });
  });
}
