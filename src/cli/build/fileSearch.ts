import { setImmediate } from 'node:timers/promises';
import { getLevelScenario, type ProgramRun } from '#runs/grader/programs/levels.ts';
import { findBug, type SearchProgress } from '#runs/grader/search/findBug.ts';
import type { PlanFailure, PlanRunner } from '#runs/grader/search/tryPlan.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import type { FileGrader } from './fileGrader.ts';
import { type SearchThreads, startSearchThreads } from './searchThreads.ts';

export type SearchOptions = { readonly seed: number; readonly maxRuns: number };

/** `run` is missing if the failure couldn't be recorded, as when it's a mistake that ends the run. */
export type Bug = PlanFailure & { readonly run?: ProgramRun | undefined };

export type FileSearchResult = SearchOptions & SearchProgress & { readonly code: string; readonly bug?: Bug };

type Environment = {
  /** Without them, the main thread tries every plan. */
  readonly threads?: SearchThreads | undefined;
  readonly signal: AbortSignal;
  readonly onProgress?: (progress: SearchProgress) => void;
};

/** Searches a graded file for a bug, and records the bug's run. Undefined if `signal` has aborted the search. */
export async function searchFile(
  program: Program,
  grader: FileGrader,
  options: SearchOptions,
  { threads, signal, onProgress }: Environment,
): Promise<FileSearchResult | undefined> {
  const search = program.search!;
  const { version, code } = grader.getState();
  const runHere: PlanRunner = async (plan) => {
    // A run blocks the thread, so signals get their turn between two runs.
    await setImmediate();
    const response = await grader.tryPlan(version, plan);
    if (response !== undefined && 'outcome' in response) return response.outcome;
    return { kind: 'skipped', simulatedMs: 0, reason: response?.mistake ?? { sentence: 'The search was stopped.' } };
  };
  const pool = threads && startSearchThreads(threads, { exercise: program.id, code }, runHere);
  const { bug: failure, ...progress } = await findBug(search, pool?.runners ?? [runHere], {
    ...options,
    signal,
    onProgress,
  }).finally(pool?.stop);
  if (signal.aborted) return undefined;
  const result = { ...options, ...progress, code };
  if (failure === undefined) return result;
  const level = search.toLevel(failure.plan);
  const recording = await grader.record(version, level, getLevelScenario(program, level, failure.plan.seed));
  const run = recording && 'run' in recording && recording.run.harms.some(Boolean) ? recording.run : undefined;
  return { ...result, bug: { ...failure, run } };
}
