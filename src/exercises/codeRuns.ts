import { microsOfMs } from '../kernel/time.ts';
import type { Json } from '../kernel/types.ts';
import { startRun } from '../lab/run.ts';
import { sortedJson } from '../scenarios/json.ts';
import type { Scenario } from '../scenarios/types.ts';
import type { Exercise } from '../worlds/exercise.ts';
import { exercises } from '../worlds/exercises.ts';
import { worldOf } from '../worlds/index.ts';
import { attack, throwWhereStopped } from './attack.ts';
import { tryRule, type WithRule, writeDown } from './grade.ts';
import type { Attacked, BrokenRun, CodeNews, CodeWish } from './news.ts';
import { RuleMistake } from './ruleMistake.ts';
import { type Engine, readRule } from './sandbox/sandbox.ts';
import { placeOf, plainTried } from './tries.ts';

const PROGRESS_INTERVAL_MS = 300;
const MAX_REPLAYED_CALLS = 5_000;
const MAX_PRINTED_LINES = 50;

/** Runs a learner's code as requested and yields the results. `onQuestion` is called before each call of the rule. */
export async function* runWish(
  request: CodeWish,
  engine: Engine,
  onQuestion = () => {},
): AsyncGenerator<CodeNews, void> {
  const exercise = exercises.find(({ id }) => id === request.exercise);
  if (exercise === undefined) throw new Error(`there is no exercise ${request.exercise}`);
  const lines: string[] = [];
  let count = 0;
  const collectLine = (line: string) => {
    if (++count <= MAX_PRINTED_LINES) lines.push(line);
  };
  let onPrint = request.do === 'try' ? collectLine : undefined;
  try {
    const open = readRule(engine, exercise, request.code);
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
      const { noted, remembers } = createStateDetector(withRule);
      yield* request.do === 'try'
        ? gradeAllSituations(exercise, request.code, noted)
        : runStressTest(exercise, request, noted);
      onPrint = undefined;
      if (await remembers()) throw new RuleMistake(STATEFUL_RULE_MESSAGE);
    }
  } catch (error) {
    if (!(error instanceof RuleMistake)) throw error;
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
): AsyncGenerator<CodeNews, void> {
  const { recorded, mistake } = await withRule((decide) => {
    const { decider, recorded } = writeDown(exercise, decide);
    const run = startRun(scenario, worldOf(scenario.world)!, { decider });
    try {
      run.runUntil(microsOfMs(scenario.untilMs));
    } catch (error) {
      if (!(error instanceof RuleMistake)) throw error;
      return { recorded, mistake: error.mistake };
    }
    return { recorded };
  });
  if (mistake) yield { kind: 'mistake', mistake };
  yield { kind: 'recorded', rule: recorded() };
}

async function* gradeAllSituations(
  exercise: Exercise,
  code: string,
  withRule: WithRule,
): AsyncGenerator<CodeNews, void> {
  for (const situation of exercise.situations) {
    const tried = await withRule((decide) => tryRule(exercise, situation, decide, placeOf(situation)));
    yield { kind: 'tried', tried: plainTried(tried, code), ...(tried.mistake && { mistake: tried.mistake }) };
  }
}

async function* runStressTest(
  exercise: Exercise,
  { code, runs }: Extract<CodeWish, { readonly do: 'attack' }>,
  withRule: WithRule,
): AsyncGenerator<CodeNews, void> {
  const withCode = (one: BrokenRun): BrokenRun => ({ ...one, scenario: { ...one.scenario, code } });
  let lastProgressMs = Number.NEGATIVE_INFINITY;
  let last: Attacked | undefined;
  let broken: Attacked['broken'] = [];
  const progressEvent = (): CodeNews => {
    const checks = last!.checks.map(({ first, ...check }) => (first ? { ...check, first: withCode(first) } : check));
    return {
      kind: 'attacked',
      attacked: { ...last!, checks, broken: broken.map(([run, one]) => [run, withCode(one)]) },
    };
  };
  for await (const attacked of attack(exercise, withRule, runs)) {
    last = attacked;
    broken = [...broken, ...attacked.broken];
    if (performance.now() - lastProgressMs < PROGRESS_INTERVAL_MS) continue;
    yield progressEvent();
    broken = [];
    lastProgressMs = performance.now();
  }
  yield progressEvent();
  throwWhereStopped(last!);
}

const STATEFUL_RULE_MESSAGE =
  'Your rule keeps something in a variable. After a restart that is gone. Use what the question tells you.';

/**
 * Detects a stateful rule: records its calls, replays them in reverse in a fresh sandbox, and compares the decisions.
 */
function createStateDetector(withRule: WithRule): {
  readonly noted: WithRule;
  readonly remembers: () => Promise<boolean>;
} {
  const calls: (readonly [question: Json, decision: Json])[] = [];
  return {
    noted: (use) =>
      withRule((decide) =>
        use((question) => {
          const decision = decide(question);
          if (calls.length < MAX_REPLAYED_CALLS) calls.push([question, decision]);
          return decision;
        }),
      ),
    remembers: () =>
      withRule((decide) =>
        calls.reverse().some(([question, decision]) => sortedJson(decide(question)) !== sortedJson(decision)),
      ),
  };
}
