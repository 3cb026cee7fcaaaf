import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { FaultPlan, FaultStep } from '#worlds/common/programs/faultPlan.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { findLimit, getLevelScenario, runProgram, toMistake } from '../programs/levels.ts';
import type { OpenHost } from '../programs/runtime.ts';
import type { CodeError } from '../ruleCodeError.ts';

export type PlanFailure = {
  readonly plan: FaultPlan;
  /** The title of the check that fails, or `MISTAKE_PROPERTY`. Shrinking keeps it the same. */
  readonly property: string;
  readonly sentence: string;
  readonly atMicros: Micros;
  readonly steps: readonly FaultStep[];
  /** An endless loop, a misuse of the API or a `TypeError` has ended the run, so it can't be recorded. */
  readonly mistake?: CodeError;
};

export type PlanOutcome = { readonly simulatedMs: number } & (
  | { readonly kind: 'passed' }
  /** The run has stopped at one of our limits, and had failed no check until then. */
  | { readonly kind: 'skipped'; readonly reason: CodeError }
  | { readonly kind: 'failed'; readonly failure: PlanFailure }
);

/** Tries a plan in a Web Worker, in a thread, in .NET or over HTTP. It gets one plan at a time. */
export type PlanRunner = (plan: FaultPlan) => Promise<PlanOutcome>;

const MISTAKE_PROPERTY = 'No mistake in the code';

/** Also collects the trace, which a run that ends in an error doesn't return. */
const withTrace =
  (open: OpenHost, trace: TraceEntry[]): OpenHost =>
  async () => {
    const host = await open();
    return {
      step: (input) => host.step(input),
      onEntry(entry) {
        trace.push(entry);
        host.onEntry?.(entry);
      },
      listWarnings: () => host.listWarnings(),
      close: () => host.close(),
    };
  };

/** Plays a valid plan against a program with a search. `code` gives the sentences that language's spelling and file names. */
export async function tryPlan(program: Program, plan: FaultPlan, open: OpenHost, code?: string): Promise<PlanOutcome> {
  const level = program.search!.toLevel(plan);
  const scenario = { ...getLevelScenario(program, level, plan.seed), code };
  const trace: TraceEntry[] = [];
  try {
    const {
      harms,
      limit,
      steps = [],
      scenario: recorded,
    } = await runProgram(program, level, scenario, withTrace(open, trace));
    const simulatedMs = recorded.untilMs;
    const index = harms.findIndex(Boolean);
    if (index < 0 && limit !== undefined) return { kind: 'skipped', simulatedMs, reason: limit };
    if (index < 0) return { kind: 'passed', simulatedMs };
    const { sentence, atMicros } = harms[index]!;
    const failure = { plan, property: level.checks[index]!.title, sentence, atMicros, steps };
    return { kind: 'failed', simulatedMs, failure };
  } catch (error) {
    const atMicros = trace.at(-1)?.atMicros ?? 0;
    const simulatedMs = Math.ceil(microsToMs(atMicros));
    const limit = findLimit(error);
    if (limit !== undefined) return { kind: 'skipped', simulatedMs, reason: limit };
    const mistake = toMistake(error);
    const steps = level.listSteps!(trace, atMicros);
    const failure = { plan, property: MISTAKE_PROPERTY, sentence: mistake.sentence, atMicros, steps, mistake };
    return { kind: 'failed', simulatedMs, failure };
  }
}
