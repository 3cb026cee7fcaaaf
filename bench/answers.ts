import { createHash } from 'node:crypto';
import process from 'node:process';
import { runScenario } from '../src/analysis/run.ts';
import { catalogue } from '../src/worlds/released.ts';

/*
 * One side of `against.mjs`: runs a scenario on request, and replies with a digest of the result and the CPU time. Each commit runs its
 * own copy of this file, so keep its path, its messages and the digest's input stable.
 */

export type Question = { readonly preset: string; readonly seed: number };
/** `missing` where this side has no such scenario. */
export type Answer = { readonly digest: string; readonly seconds: number } | { readonly missing: true };

/** What is timed runs longer than the scenario: most are so short that their start is half of the work. */
const LONGER = 5;

const worldOf = new Map(catalogue.worlds.map((world) => [world.id, world]));
const presetOf = new Map(catalogue.presets.map((preset) => [preset.preset!, preset]));

function answer({ preset, seed }: Question): Answer {
  const scenario = presetOf.get(preset);
  if (scenario === undefined) return { missing: true };
  const world = worldOf.get(scenario.world)!;
  // Texts are no result, so the scenario itself is left out of the digest.
  const { scenario: _, ...result } = runScenario({ ...scenario, seed }, world, { hash: true });
  const digest = createHash('sha256').update(JSON.stringify(result)).digest('hex').slice(0, 16);
  const long = { ...scenario, seed, untilMs: Math.min(scenario.untilMs * LONGER, 3_600_000) };
  const start = process.cpuUsage();
  runScenario(long, world);
  return { digest, seconds: process.cpuUsage(start).user / 1e6 };
}

const listed = catalogue.presets.map(({ preset, world, seed }) => ({ preset, world, seed }));

process.on('message', (question: Question | 'which') =>
  process.send!(question === 'which' ? listed : answer(question)),
);
