import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { Harm, Level, Program } from '#worlds/common/programs/program.ts';
import type { CodeError } from '../ruleCodeError.ts';
import type { PlanOutcome } from '../search/tryPlan.ts';
import type { ProgramRun } from './levels.ts';
import type { LevelWarnings } from './ruleWarnings.ts';

/*
 * The protocol between `lockstep build --watch` and the page that it serves, whose `data-live` is `build-<program id>`.
 * Requests need the header `X-Lockstep`, as for `lockstep watch`.
 */

/** A long poll with `?had=<revision>`: 200 with a `ServedFile` as soon as there is another revision, or else 204. */
export const FILE_PATH = '/build/file';
/** Takes a `RunRequest`: 200 with a `RunResponse`, 409 if its version is outdated, or 400 with a sentence. */
export const RUN_PATH = '/build/run';
/** Takes a `PlanRequest`: 200 with a `PlanResponse`, 409 if its version is outdated, or 400 with a sentence. */
export const PLAN_PATH = '/build/plan';
/** A POST with `?connected=true` or `false` tells the command whether the workshop's tab is listening: 204. */
export const WORKSHOP_PATH = '/build/workshop';

export const DEFAULT_PORT = 4323;

export type LanguageId = 'typescript' | 'csharp';

export type LevelGuide = Pick<Level, 'brief' | 'idea' | 'rules' | 'hint' | 'solution' | 'early' | 'introduces'>;

/** A program's texts in another language. `introduces` names entries of this `api`, which includes timers and logging. */
export type ProgramGuide = Pick<Program, 'starter' | 'api' | 'limitations'> & {
  readonly levels: { readonly [level: string]: LevelGuide };
};

/** The program's `api` stays, because it defines the calls that a tape may have. */
export function withGuide(program: Program, { starter, limitations, levels }: ProgramGuide): Program {
  return {
    ...program,
    starter,
    limitations,
    levels: program.levels.map((level) => ({ ...level, ...levels[level.id] })),
  };
}

/** By level, its first failing seed. A level without an entry is not graded yet. */
export type LevelResults = { readonly [level: string]: number | 'passed' };

export type LevelTexts = { readonly [level: string]: string };

export type ServedFile = {
  /** Changes with any other field. */
  readonly revision: number;
  /** Changes with each save. Neither number repeats after the command restarts. */
  readonly version: number;
  readonly program: string;
  /** Without its folder. */
  readonly name: string;
  readonly language: LanguageId;
  /** From `--workshop`: the only origin to which the page may post the code and its results. */
  readonly workshopOrigin?: string | undefined;
  readonly guide?: ProgramGuide | undefined;
  readonly code: string;
  readonly status: 'compiling' | 'grading' | 'done';
  /** The program can't be read, compiled or run. Its status is then `done`, and it has no results. */
  readonly mistake?: CodeError | undefined;
  readonly results: LevelResults;
  /** With `--workshop`: what goes wrong in each level that fails. */
  readonly failures?: LevelTexts | undefined;
  /** With `--workshop`, once C# is graded: links with recordings, because the projector can't run that code. */
  readonly links?: LevelTexts | undefined;
  readonly warnings?: LevelWarnings;
  /** Out of each level's `seedCount`. The runs after a level's failure count as graded. */
  readonly gradedRuns: number;
};

/** `actions` replaces the level's script. A request during the compilation waits for it. */
export type RunRequest = {
  readonly version: number;
  readonly level: string;
  readonly seed: number;
  readonly actions?: Scenario['script'];
  /** Only for the level `PLAN_LEVEL_ID`, whose `seed` is the plan's. */
  readonly plan?: FaultPlan | undefined;
};

/** One run of the search for bugs. A request during the compilation waits for it. */
export type PlanRequest = { readonly version: number; readonly plan: FaultPlan };

/** `mistake` is the file's, so no other plan can be tried either. */
export type PlanResponse = { readonly outcome: PlanOutcome } | { readonly mistake: CodeError };

/** JSON has `null` for a check without harm. */
export type RunResponse =
  | { readonly run: Omit<ProgramRun, 'harms'> & { readonly harms: readonly (Harm | null)[] } }
  | { readonly mistake: CodeError };
