import type { CheckFailure } from '#engine/narration/entries.ts';
import type { RecordedRule, Scenario } from '#engine/simulation/scenarios/types.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { Harm, RuleWarning } from '#worlds/common/programs/program.ts';
import type { GradedTestCase } from './gradeVersion.ts';
import type { ProgramRun } from './programs/levels.ts';
import type { CodeError } from './ruleCodeError.ts';
import type { PlanOutcome } from './search/tryPlan.ts';

/** A range of a level's seeds, including both ends. */
export type SeedBatch = { readonly level: string; readonly firstSeed: number; readonly lastSeed: number };

/** A request about a build, whose id is `exercise`. `grade` runs a batch up to its first failing seed. */
export type ProgramRequest = { readonly exercise: string } & (
  | ({ readonly do: 'grade'; readonly code: string } & SeedBatch)
  /** Record a scenario, or the level's run with this seed. Without code, the scenario's own tape is judged. */
  | {
      readonly do: 'tape';
      readonly level: string;
      /** The level's own, if it has one. */
      readonly plan?: FaultPlan | undefined;
      readonly code: string | undefined;
      readonly of: Scenario | number;
    }
  | { readonly do: 'tryPlan'; readonly code: string; readonly plan: FaultPlan }
);

/** A request from the page to the worker that runs a learner's code. */
export type CodeRequest =
  | ProgramRequest
  /** Only load the worker and its engine. */
  | { readonly do: 'load'; readonly exercise: string }
  /** Run the code once in every test case. */
  | { readonly do: 'try'; readonly exercise: string; readonly code: string }
  /** Run it `runs` times in each test case, with other seeds, rough conditions and faults. */
  | { readonly do: 'attack'; readonly exercise: string; readonly code: string; readonly runs: number }
  /** Run an edited scenario and record the code's decisions. */
  | { readonly do: 'record'; readonly exercise: string; readonly code: string; readonly scenario: Scenario };

/** Stress test progress after `runs` rounds. `held` counts the rounds in which every check passed. */
export type StressTestProgress = {
  readonly runs: number;
  readonly held: number;
  readonly checks: readonly StressTestCheck[];
  /** Runs that failed since the last progress event, with their zero-based index. */
  readonly broken: readonly (readonly [run: number, BrokenRun])[];
};

/** `first` is the first run that failed this check, for replay. */
export type StressTestCheck = {
  readonly id: string;
  readonly title: string;
  /** The number of rounds in which this check passed. */
  readonly held: number;
  readonly first?: BrokenRun;
};

/** A run that failed a check. `mistake` is set if the rule threw. */
export type BrokenRun = { readonly scenario: Scenario; readonly fault: CheckFailure; readonly mistake?: CodeError };

/** Events that the worker emits while it handles a request. */
export type CodeEvent =
  /** The code is rejected: it can't run, or it turned out to keep state between calls. */
  | { readonly kind: 'mistake'; readonly mistake: CodeError }
  /** One test case was graded. `mistake` is set if the rule threw, which ends the run. */
  | { readonly kind: 'tried'; readonly tried: GradedTestCase; readonly mistake?: CodeError }
  | { readonly kind: 'attacked'; readonly attacked: StressTestProgress }
  | { readonly kind: 'recorded'; readonly rule: RecordedRule }
  | {
      readonly kind: 'graded';
      readonly level: string;
      readonly failedSeed: number | undefined;
      readonly harm?: Harm;
      readonly warnings?: readonly RuleWarning[];
    }
  | { readonly kind: 'taped'; readonly run: ProgramRun }
  | { readonly kind: 'planTried'; readonly outcome: PlanOutcome }
  /** `console.log` output from grading all test cases: the first lines, and the total count. */
  | { readonly kind: 'printed'; readonly lines: readonly string[]; readonly count: number }
  /** Always the last event. */
  | { readonly kind: 'over' };
