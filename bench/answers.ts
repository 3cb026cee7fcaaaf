import process from 'node:process';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { catalogue } from '#worlds/registry/library.ts';

/*
 * One side of `against.mjs`: runs a scenario on request, and replies with the result and the CPU time. Each commit runs its own copy of
 * this file, so keep its path and its messages stable.
 */

export type Question = { readonly preset: string; readonly seed: number };
/** `missing` if this commit has no such scenario. */
export type Answer =
  { readonly result: Omit<RunResult, 'scenario'>; readonly seconds: number } | { readonly missing: true };

/** The timed run is this many times longer than the scenario, so that startup cost doesn't dominate. */
const DURATION_FACTOR = 5;

const worldsById = new Map(catalogue.worlds.map((world) => [world.id, world]));
const presetsById = new Map(catalogue.presets.map((preset) => [preset.preset!, preset]));

function handleRequest({ preset, seed }: Question): Answer {
  const scenario = presetsById.get(preset);
  if (scenario === undefined) return { missing: true };
  const world = worldsById.get(scenario.world)!;
  // The scenario's text and settings are not results.
  const { scenario: _, ...result } = runScenario({ ...scenario, seed }, world, { hash: true });
  const long = { ...scenario, seed, untilMs: Math.min(scenario.untilMs * DURATION_FACTOR, 3_600_000) };
  const start = process.cpuUsage();
  runScenario(long, world);
  return { result, seconds: process.cpuUsage(start).user / 1e6 };
}

const listed = catalogue.presets.map(({ preset, world, seed }) => ({ preset, world, seed }));

process.on('message', (question: Question | 'which') =>
  process.send!(question === 'which' ? listed : handleRequest(question)),
);
