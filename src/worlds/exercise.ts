import type { CheckFailure } from '../narration/entries.ts';
import type { RecordedRun } from '../narration/runHistory.ts';
import type { Json, ParamOverrides, WorldTypes } from '../simulation/kernel/types.ts';
import type { FaultMix } from '../simulation/scenarios/faultMix.ts';
import type { Scenario, ScenarioEntry } from '../simulation/scenarios/types.ts';

/** A way to write the rule: as code to read, and as the same function, which runs here. */
export type Version = {
  readonly id: string;
  /** The whole function, as a learner would write it. */
  readonly code: string;
  decide(question: never): Json;
};

/** A run in which the rule has to prove itself: a library scenario with what it has otherwise. */
export type Situation<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** "The photo store is down". */
  readonly label: string;
  readonly preset: string;
  readonly untilMs: number;
  readonly parameters?: ParamOverrides<W>;
  readonly script?: readonly ScenarioEntry<W>[];
  readonly start?: Json;
  /** What varies with the seed when the rule is tried many times. */
  readonly rough?: ParamOverrides<W>;
  /** Random faults, other ones for each seed. */
  readonly faults?: FaultMix;
};

/** Something that the rule must achieve, in one or several situations. */
export type Check<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** "Every job survives the outage". */
  readonly title: string;
  readonly situations: readonly string[];
  judge(run: RecordedRun<W>): CheckFailure | undefined;
};

/** Something that a learner's code can use, as an editor completes it. */
export type Word = {
  /** `failed.attempt`, `retryAfter(ms)` */
  readonly word: string;
  /** "1 after the first failed attempt" */
  readonly means: string;
  /** What the code can call, as a function in JavaScript: the sandbox has no other. */
  readonly code?: string;
};

/** A rule that was made from settings: as a learner would write it, and its lines in C#. */
export type GeneratedRule = { readonly code: string; readonly csharp: readonly string[] };

/** One function of a few lines that a learner writes, and that everybody on the stage then uses. */
export type Exercise<W extends WorldTypes = WorldTypes> = {
  readonly id: string;
  /** 1 to 4. */
  readonly workshop: number;
  /** Where the machines ask it: `afterFailure`. */
  readonly rule: string;
  /** Undefined where this is a decision; else what was expected. */
  refuse(decision: Json): string | undefined;
  readonly words: readonly Word[];
  /** What a recorded run holds of an answer, where less than the whole is enough: a worker's name. */
  written?(answer: Json): Json;
  /** "What happens after a failed attempt?" */
  readonly question: string;
  /** What is at stake, in two or three sentences. */
  readonly task: string;
  /** What to remember, in a sentence: shown beside a rule that keeps every promise. */
  readonly lesson?: string;
  readonly starter: Version;
  /** The rule that does the same as these settings: the way from sliders to code. */
  ruleOf?(settings: W['params']): GeneratedRule;
  readonly solution: Version;
  readonly wrong: readonly Version[];
  /** Ids of the four versions that a phone shows, in the order of the cards A to D. Only the solution keeps every promise. */
  readonly four: readonly [string, string, string, string];
  readonly situations: readonly Situation<W>[];
  readonly checks: readonly Check<W>[];
  /**
   * What the attack adds: an ordinary situation with random faults, and what must hold there. A fault that no rule survives would
   * prove nothing, so each exercise has its own.
   */
  readonly randomFaults: { readonly situation: Situation<W>; readonly check: Check<W> };
  readonly hints: readonly Hint[];
};

/** `about`: the id of the check that it helps with. */
export type Hint = { readonly about: string; readonly says: string };

/** All checks, with the one that only the attack makes. */
export const checksOf = ({ checks, randomFaults }: Exercise): readonly Check[] => [...checks, randomFaults.check];

/**
 * The versions of a rule, from a file that has each as a function, and from that file's text. First the starter, then the solution,
 * then the wrong ones. `end`: what is saved on people's devices is compared with these texts, so each ends as it always did.
 */
export function versionsIn(
  functions: { readonly [name: string]: (...args: never[]) => Json },
  text: string,
  rule: string,
  end = '',
): Pick<Exercise, 'starter' | 'solution' | 'wrong'> {
  const [starter, solution, ...wrong] = [...text.matchAll(/^export function (\w+)(.*?\n})$/gms)].map(
    ([, name, code]): Version => ({
      id: name!.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
      // Our compiler asks for a `!` that learners need not write.
      code: `export function ${rule}${code!.replaceAll('!;', ';')}${end}`,
      decide: (question) => functions[name!]!(...(Object.values(question) as never[])),
    }),
  );
  return { starter: starter!, solution: solution!, wrong };
}

export const versionsOf = ({ starter, solution, wrong }: Exercise): readonly Version[] => [starter, ...wrong, solution];

/** The situation as a run without a rule. */
export function scenarioOf(
  { label, preset, untilMs, parameters, script, start, rough }: Situation,
  library: readonly Scenario[],
  seed?: number,
): Scenario {
  const base = library.find((one) => one.preset === preset)!;
  // What the library asks and expects of its run does not hold for this one, so it names no preset.
  const { format, world, speed, headline, actions } = base;
  return {
    ...{ format, world, speed, untilMs },
    ...(headline !== undefined && { headline }),
    ...(actions !== undefined && { actions }),
    title: label,
    seed: seed ?? base.seed,
    parameters: { ...base.parameters, ...parameters, ...(seed !== undefined && rough) },
    script: script ?? base.script.filter(({ atMs }) => atMs <= untilMs),
    ...(start !== undefined && { start }),
  };
}

/** A fault is watched from a little before, in front of the page. */
const BEFORE_MS = 4_000;

/** A run of a rule as it opens to be watched: a little before the fault, where it stops and says what went wrong. */
export function toWatch(scenario: Scenario, fault: CheckFailure | undefined): Scenario {
  if (fault === undefined) return scenario;
  const atMs = fault.atMicros / 1_000;
  const opensAtMs = Math.max(0, Math.floor(atMs - BEFORE_MS * scenario.speed));
  return { ...scenario, opensAtMs, stops: [{ when: { atMs }, why: fault.because }] };
}
