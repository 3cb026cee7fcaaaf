import type { CheckFailure } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import type { Json, ParamOverrides, WorldTypes } from '#engine/simulation/kernel/types.ts';
import type { FaultMix } from '#engine/simulation/scenarios/faultMix.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { RuleCall } from './ruleCall.ts';

/** One implementation of a rule, both as source text and as a callable function. */
export type RuleVersion = {
  readonly id: string;
  /** The whole function, as a learner would write it. */
  readonly code: string;
  decide(question: never): Json;
};

/** A test scenario for the rule: a preset with overrides. */
export type ExerciseTestCase<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** "The photo store is down". */
  readonly label: string;
  readonly preset: string;
  readonly untilMs: number;
  readonly parameters?: ParamOverrides<W>;
  readonly script?: readonly ScenarioEntry<W>[];
  readonly start?: Json;
  /** Extra parameter overrides for stress tests, which make runs vary with the seed. */
  readonly stressParameters?: ParamOverrides<W>;
  /** Random faults, which differ for each seed. */
  readonly faults?: FaultMix;
};

/** A requirement that the rule must meet in one or more test cases. */
export type ExerciseCheck<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** "The jobs survive a short outage". */
  readonly title: string;
  readonly testCases: readonly string[];
  /** `calls` are the rule's decisions in this run. */
  findFailure(run: RecordedRun<W>, calls: readonly RuleCall[]): CheckFailure | undefined;
};

/** An identifier available to the learner's code, as listed in the editor's autocompletion. */
type RuleApiEntry = {
  /** `failed.attempt`, `retryAfter(ms)` */
  readonly signature: string;
  /** "1 after the first failed attempt" */
  readonly description: string;
  /** A field's type in TypeScript, unless it is a number. */
  readonly type?: string;
  /** JavaScript source of a helper function. The sandbox provides only these helpers. */
  readonly code?: string;
};

/** A rule generated from settings, in TypeScript and in C#. */
export type GeneratedRule = { readonly code: string; readonly csharp: readonly string[] };

/** An exercise: the learner writes one short function, which the simulated processes then use. */
export type Exercise<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** The number of its workshop, from 1. */
  readonly workshop: number;
  /** Name of the rule that the state machines call, such as `afterFailure`. */
  readonly rule: string;
  /** Validates a decision. Returns undefined if it is valid, otherwise a description of what was expected. */
  validateDecision(decision: Json): string | undefined;
  /** Set if a decision has optional fields, or keys that are data. No field of a program's answer is then ignored. */
  readonly keepsAllFields?: true;
  /** The identifiers that the learner's code can use. */
  readonly api: readonly RuleApiEntry[];
  /** Reduces an answer to what a recorded run needs to store, such as a worker's name. */
  serializeAnswer?(answer: Json): Json;
  /** "What happens after a failed attempt?" */
  readonly question: string;
  /** What is at stake, in two or three sentences. */
  readonly task: string;
  /** The one-sentence takeaway, shown once the rule passes every check. */
  readonly lesson?: string;
  /** What to take from the stress test, shown below its result. */
  readonly stressTestLesson?: string;
  readonly starter: RuleVersion;
  /** Generates the rule that behaves like these settings, as a bridge from sliders to code. */
  generateFromSettings?(settings: W['params']): GeneratedRule;
  readonly solution: RuleVersion;
  /** Plausible but incorrect versions. */
  readonly wrong: readonly RuleVersion[];
  /**
   * Ids of the four versions that participants choose from, in the order A to D. Only the solution passes every check,
   * and it is not the longest.
   */
  readonly multipleChoiceIds: readonly [string, string, string, string];
  readonly testCases: readonly ExerciseTestCase<W>[];
  readonly checks: readonly ExerciseCheck<W>[];
  /**
   * The extra test case and check of the stress test. Each exercise defines its own random faults, because a fault that
   * no rule survives would prove nothing.
   */
  readonly randomFaults: { readonly testCase: ExerciseTestCase<W>; readonly check: ExerciseCheck<W> };
  readonly hints: readonly Hint[];
};

/** A hint for passing one check. */
export type Hint = { readonly checkId: string; readonly text: string };

/** All checks, including the one that only the stress test runs. */
export const getAllChecks = ({ checks, randomFaults }: Exercise): readonly ExerciseCheck[] => [
  ...checks,
  randomFaults.check,
];

/**
 * Extracts a rule's versions from a module's exported functions and its source text: first the starter, then the
 * solution, then the wrong ones. `end` is appended to each text, which must stay byte-identical because code saved on
 * users' devices is compared with it.
 */
export function parseRuleVersions(
  functions: { readonly [name: string]: (...args: never[]) => Json },
  text: string,
  rule: string,
  end = '',
): Pick<Exercise, 'starter' | 'solution' | 'wrong'> {
  const [starter, solution, ...wrong] = [...text.matchAll(/^export function (\w+)(.*?\n})$/gms)].map(
    ([, name, code]): RuleVersion => ({
      id: name!.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
      // Strip the non-null assertions that our compiler settings require and learners don't need.
      code: `export function ${rule}${code!.replace(/!(?=[;.,)\]])/g, '')}${end}`,
      decide: (question) => functions[name!]!(...(Object.values(question) as never[])),
    }),
  );
  return { starter: starter!, solution: solution!, wrong };
}

export const getRuleVersions = ({ starter, solution, wrong }: Exercise): readonly RuleVersion[] => [
  starter,
  ...wrong,
  solution,
];

/** The function body, without comments, which would give the answer away. */
export const getFunctionBody = (code: string): string =>
  code
    .trim()
    .split('\n')
    .slice(1, -1)
    .map((line) => line.replace(/^ {2}/, '').replace(/\s*\/\/.*$/, ''))
    .filter((line) => line !== '')
    .join('\n');

/** Builds the scenario of a test case, without a rule. */
export function createTestCaseScenario(
  { label, preset, untilMs, parameters, script, start, stressParameters }: ExerciseTestCase,
  library: readonly Scenario[],
  seed?: number,
): Scenario {
  const base = library.find((scenario) => scenario.preset === preset)!;
  // Omit `preset`: its question and expectations don't apply to the modified run.
  const { format, world, speed, headline, actions } = base;
  return {
    format,
    world,
    speed,
    untilMs,
    ...(headline !== undefined && { headline }),
    ...(actions !== undefined && { actions }),
    title: label,
    seed: seed ?? base.seed,
    parameters: { ...base.parameters, ...parameters, ...(seed !== undefined && stressParameters) },
    script: script ?? base.script.filter(({ atMs }) => atMs <= untilMs),
    ...(start !== undefined && { start }),
  };
}

/** How long before a failure playback opens, in wall time. */
const FAILURE_LEAD_IN_MS = 4_000;

/** Makes a scenario open shortly before the failure, and stop there with the explanation. */
export function withStopAtFailure(scenario: Scenario, failure: CheckFailure | undefined): Scenario {
  if (failure === undefined) return scenario;
  const atMs = failure.atMicros / 1_000;
  const opensAtMs = Math.max(0, Math.floor(atMs - FAILURE_LEAD_IN_MS * scenario.speed));
  return { ...scenario, opensAtMs, stops: [{ when: { atMs }, why: failure.caption ?? failure.because }] };
}
