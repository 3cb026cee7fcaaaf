import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Exercise } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { startRun } from '../analysis/run.ts';
import { createDecisionRecorder, gradeTestCase, type WithRule } from './grade.ts';
import { getGradingContext, toGradedTestCase } from './gradeVersion.ts';
import type { BrokenRun, CodeEvent, CodeRequest, StressTestProgress } from './messages.ts';
import { handleProgramRequest } from './programs/requests.ts';
import { RuleCodeError } from './ruleCodeError.ts';
import { compileRule, type Engine } from './sandbox/sandbox.ts';
import { stressTestRule, throwIfRuleFailed } from './stressTest.ts';

const PROGRESS_INTERVAL_MS = 300;
const MAX_REPLAYED_CALLS = 5_000;
const MAX_PRINTED_LINES = 50;

/** Runs a learner's code as requested and yields the results. `onQuestion` is called before each call of the rule. */
export async function* handleCodeRequest(
  request: CodeRequest,
  engine: Engine,
  onQuestion = () => {},
): AsyncGenerator<CodeEvent, void> {
  if (request.do === 'load') return yield { kind: 'over' };
  if (request.do === 'grade' || request.do === 'tape' || request.do === 'tryPlan')
    return yield* handleProgramRequest(request, engine, onQuestion);
  const exercise = exercises.find(({ id }) => id === request.exercise);
  if (exercise === undefined) throw new Error(`there is no exercise ${request.exercise}`);
  const lines: string[] = [];
  let count = 0;
  const collectLine = (line: string) => {
    if (++count <= MAX_PRINTED_LINES) lines.push(line);
  };
  let onPrint = request.do === 'try' ? collectLine : undefined;
  try {
    const open = compileRule(engine, exercise, request.code);
    const withRule: WithRule = async (use) => {
      const sandbox = await open(onPrint);
      const result = use((question) => {
        onQuestion();
        return sandbox.decide(question);
      });
      sandbox.close();
      return result;
    };
    if (request.do === 'record') yield* recordDecisions(exercise, request.scenario, withRule);
    else {
      const { withRecording, isStateful } = createStateDetector(withRule);
      yield* request.do === 'try'
        ? gradeAllTestCases(exercise, request.code, withRecording)
        : runStressTest(exercise, request, withRecording);
      onPrint = undefined;
      if (await isStateful()) throw new RuleCodeError(STATEFUL_RULE_MESSAGE);
    }
  } catch (error) {
    if (!(error instanceof RuleCodeError)) throw error;
    yield { kind: 'mistake', mistake: error.mistake };
  }
  if (count > 0) yield { kind: 'printed', lines, count };
  yield { kind: 'over' };
}

/** Records the rule's decisions in a scenario. If the rule throws, the decisions up to that point are returned. */
async function* recordDecisions(
  exercise: Exercise,
  scenario: Scenario,
  withRule: WithRule,
): AsyncGenerator<CodeEvent, void> {
  const { recorded, mistake } = await withRule((decide) => {
    const { decider, recorded } = createDecisionRecorder(exercise, decide);
    const run = startRun(scenario, getWorld(scenario.world)!, { decider });
    try {
      run.runUntil(msToMicros(scenario.untilMs));
    } catch (error) {
      if (!(error instanceof RuleCodeError)) throw error;
      return { recorded, mistake: error.mistake };
    }
    return { recorded };
  });
  if (mistake) yield { kind: 'mistake', mistake };
  yield { kind: 'recorded', rule: recorded() };
}

async function* gradeAllTestCases(
  exercise: Exercise,
  code: string,
  withRule: WithRule,
): AsyncGenerator<CodeEvent, void> {
  for (const testCase of exercise.testCases) {
    const graded = await withRule((decide) => gradeTestCase(exercise, testCase, decide, getGradingContext(testCase)));
    yield { kind: 'tried', tried: toGradedTestCase(graded, code), ...(graded.mistake && { mistake: graded.mistake }) };
  }
}

async function* runStressTest(
  exercise: Exercise,
  { code, runs }: Extract<CodeRequest, { readonly do: 'attack' }>,
  withRule: WithRule,
): AsyncGenerator<CodeEvent, void> {
  const withCode = (brokenRun: BrokenRun): BrokenRun => ({ ...brokenRun, scenario: { ...brokenRun.scenario, code } });
  let lastProgressMs = Number.NEGATIVE_INFINITY;
  let last: StressTestProgress | undefined;
  let broken: StressTestProgress['broken'] = [];
  const progressEvent = (): CodeEvent => {
    const checks = last!.checks.map(({ first, ...check }) => (first ? { ...check, first: withCode(first) } : check));
    return {
      kind: 'attacked',
      attacked: { ...last!, checks, broken: broken.map(([run, brokenRun]) => [run, withCode(brokenRun)]) },
    };
  };
  for await (const progress of stressTestRule(exercise, withRule, runs)) {
    last = progress;
    broken = [...broken, ...progress.broken];
    if (performance.now() - lastProgressMs < PROGRESS_INTERVAL_MS) continue;
    yield progressEvent();
    broken = [];
    lastProgressMs = performance.now();
  }
  yield progressEvent();
  throwIfRuleFailed(last!);
}

const STATEFUL_RULE_MESSAGE =
  'Your rule remembers something in a variable between calls, but a restart would erase that. Use only the rule’s arguments.';

/**
 * Detects a stateful rule: records its calls, replays them in reverse in a fresh sandbox, and compares the decisions.
 */
function createStateDetector(withRule: WithRule): {
  readonly withRecording: WithRule;
  readonly isStateful: () => Promise<boolean>;
} {
  const calls: (readonly [question: Json, decision: Json])[] = [];
  return {
    withRecording: (use) =>
      withRule((decide) =>
        use((question) => {
          const decision = decide(question);
          if (calls.length < MAX_REPLAYED_CALLS) calls.push([question, decision]);
          return decision;
        }),
      ),
    isStateful: () =>
      withRule((decide) =>
        calls.reverse().some(([question, decision]) => sortedJson(decide(question)) !== sortedJson(decision)),
      ),
  };
}
