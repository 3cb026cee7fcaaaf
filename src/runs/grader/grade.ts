import { type CheckFailure, formatEntryTime } from '#engine/narration/entries.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Decider, Json, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { MAX_ANALYSED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { recordRule } from '#engine/simulation/scenarios/recordedRule.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import {
  createTestCaseScenario,
  type Exercise,
  type ExerciseCheck,
  type ExerciseTestCase,
  getAllChecks,
  type RuleVersion,
} from '#worlds/common/exercises/exercise.ts';
import type { RuleCall } from '#worlds/common/exercises/ruleCall.ts';
import { addRandomFaults } from '../analysis/randomFaults.ts';
import { toRecordedRun } from '../analysis/record.ts';
import { startRun } from '../analysis/run.ts';
import { inlineRandomFaults } from '../analysis/shrink.ts';
import type { CodeError } from './ruleCodeError.ts';
import { RuleCodeError } from './ruleCodeError.ts';

/**
 * The result of one test case: a scenario that replays the run without the rule's code, and the outcome of each check.
 */
export type TestCaseResult = {
  readonly testCase: ExerciseTestCase;
  readonly scenario: Scenario;
  /** `fault` says when and why a check failed; undefined if it passed. */
  readonly checks: readonly { readonly check: ExerciseCheck; readonly fault: CheckFailure | undefined }[];
  /** Set if the rule threw. The run then ends just before the error, and every check fails. */
  readonly mistake?: CodeError;
};

/** A rule as a function, whether built in or sandboxed. */
export type Decide = (question: Json) => Json;

/** Calls `use` with a fresh instance of the rule, which has no state from earlier calls. */
export type WithRule = <Result>(use: (decide: Decide) => Result) => Promise<Result>;

/** The world and presets (`library`) for a test case. A `seed` selects rough conditions instead of the default run. */
export type GradingContext = { readonly world: World; readonly library: readonly Scenario[]; readonly seed?: number };

/** Runs one test case with a rule. */
export function gradeTestCase(
  exercise: Exercise,
  testCase: ExerciseTestCase,
  decide: Decide,
  context: GradingContext,
): TestCaseResult {
  const { world, library, seed } = context;
  const base = createTestCaseScenario(testCase, library, seed);
  const scenario = testCase.faults ? addRandomFaults(base, world, testCase.faults) : base;
  return gradeScenario(exercise, testCase, inlineRandomFaults(scenario, world), decide, world);
}

/** Grades the given variant of a test case, which may have another seed or script. */
export function gradeScenario(
  exercise: Exercise,
  testCase: ExerciseTestCase,
  variant: Scenario,
  decide: Decide,
  world: World,
): TestCaseResult {
  const recording = createDecisionRecorder(exercise, decide);
  const checks = getAllChecks(exercise).filter(({ testCases }) => testCases.includes(testCase.id));
  try {
    const { run, calls } = recordRunWithCalls(variant, world, recording.decider);
    const scenario = { ...variant, rule: recording.recorded() };
    return { testCase, scenario, checks: checks.map((check) => ({ check, fault: check.findFailure(run, calls) })) };
  } catch (error) {
    if (!(error instanceof RuleCodeError)) throw error;
    const { scenario, fault } = truncateAtRuleError({ ...variant, rule: recording.recorded() }, world);
    // A typo stops the first test case already. A later error probably depends on the situation.
    const situation = testCase.id === exercise.testCases[0]!.id ? '' : ` The situation was “${testCase.label}”.`;
    const mistake = { ...error.mistake, sentence: `${error.mistake.sentence}${situation}` };
    return { testCase, scenario, checks: checks.map((check) => ({ check, fault })), mistake };
  }
}

/** Runs a scenario to its end, and records each call of its rule beside the trace. */
function recordRunWithCalls(scenario: Scenario, world: World, decider: Decider) {
  const trace: TraceEntry[] = [];
  const answers: { question: Json; answer: Json; entryIndex: number }[] = [];
  const decide: Decide = (question) => {
    const answer = decider.decide(question);
    // The kernel traces an event after its handler has run, so the next entry names the caller.
    answers.push({ question, answer, entryIndex: trace.length });
    return answer;
  };
  const simulation = startRun(scenario, world, {
    decider: { ...decider, decide },
    maxEvents: MAX_ANALYSED_EVENTS,
    onEntry: (entry) => trace.push(entry),
  });
  simulation.runUntil(msToMicros(scenario.untilMs));
  const calls = answers.map(({ question, answer, entryIndex }): RuleCall => {
    const { atMicros, address } = trace[entryIndex]!;
    return { atMicros, address, question, answer };
  });
  return { run: toRecordedRun(simulation, scenario, world, trace), calls };
}

/** Wraps a rule so that its decisions are recorded in the form that a scenario stores. */
export function createDecisionRecorder(
  { rule, serializeAnswer = (answer) => answer }: Exercise,
  decide: Decide,
): ReturnType<typeof recordRule> {
  return recordRule({ rule, decide: (question) => serializeAnswer(decide(question)) });
}

/** Truncates the scenario to the part that has recorded decisions. */
function truncateAtRuleError(
  scenario: Scenario,
  world: World,
): { readonly scenario: Scenario; readonly fault: CheckFailure } {
  const simulation = startRun(scenario, world);
  try {
    simulation.runUntil(msToMicros(scenario.untilMs));
  } catch {
    // Expected: the recorded decisions have run out.
  }
  const atMicros = simulation.nowMicros;
  const untilMs = Math.max(1, Math.ceil(atMicros / 1_000) - 1);
  return {
    scenario: { ...scenario, untilMs, script: scenario.script.filter(({ atMs }) => atMs <= untilMs) },
    fault: { atMicros: msToMicros(untilMs), because: `Your rule stopped ${formatEntryTime({ atMicros })}.` },
  };
}

/** Adapts a built-in version of a rule to `Decide`. */
export const decideWith =
  (version: RuleVersion) =>
  (question: Json): Json =>
    version.decide(question as never);
