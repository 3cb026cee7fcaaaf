import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Command, Json, TraceEntry } from '#engine/simulation/kernel/types.ts';
import {
  LimitError,
  ProgramError,
  type ProgramInput,
  type ProgramOutput,
  type ProgramWarning,
  toProgramRule,
} from '#engine/simulation/programs/protocol.ts';
import { describeEventLimit, MAX_TAPE_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { FaultStep } from '#worlds/common/programs/faultPlan.ts';
import { createLevelScenario } from '#worlds/common/programs/levelScenario.ts';
import {
  type Harm,
  isFreePlay,
  type Level,
  type Pattern,
  type Program,
  type Question,
  type RuleWarning,
  withProgram,
} from '#worlds/common/programs/program.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { isCSharp } from '../csharpDetection.ts';
import { type CodeError, RuleCodeError } from '../ruleCodeError.ts';
import { type CallRow, listCalls } from './evidence.ts';
import { withFileNames } from './listing.ts';
import { spellRaftInCSharp } from './raftSpelling.ts';
import { recordLevel } from './recordLevel.ts';
import { mergeRuleWarnings } from './ruleWarnings.ts';
import type { OpenHost } from './runtime.ts';
import { createStepCounter } from './stepLimits.ts';

/** `scenario` has the tape. `harms` has one place for each of the level's checks. */
export type ProgramRun = {
  readonly scenario: Scenario;
  readonly harms: readonly (Harm | undefined)[];
  readonly calls: readonly CallRow[];
  /** A tape has only those about the level's rules, because the others need the code. */
  readonly warnings: readonly ProgramWarning[];
  /** Only for a run without harm. */
  readonly pattern: Pattern | undefined;
  /** Set if the level's opening question fits the harm that this run is reported by. */
  readonly question?: Question | undefined;
  /** The result of the program's `describeOutcome`. */
  readonly outcome: string;
  /** What led to the harm, if the level plays a fault plan. */
  readonly steps?: readonly FaultStep[] | undefined;
  /** Set if a plan's run ends early, just before it would reach this limit of ours. */
  readonly limit?: CodeError;
};

/** `failed` is the first run that fails. Later seeds are not tried. */
export type LevelResult = {
  readonly level: string;
  readonly failed?: ProgramRun;
  readonly warnings: readonly RuleWarning[];
};

export const getProgramWorld = (program: Program) => withProgram(getWorld(program.world)!, program);

export const getLevelScenario = (program: Program, level: Level, seed: number): Scenario =>
  createLevelScenario(getWorld(program.world)!, program, level, seed);

/** Only Raft's sentences name parts of the API. */
const needsRespelling = ({ library }: Program, { code = '' }: Scenario): boolean =>
  library !== undefined && isCSharp(code);

const respell = (harm: Harm): Harm => ({
  ...harm,
  sentence: spellRaftInCSharp(harm.sentence),
  notes: harm.notes?.map((note) => ({ ...note, text: spellRaftInCSharp(note.text) })),
});

function judge(
  program: Program,
  level: Level,
  scenario: Scenario,
  run: RecordedRun,
  warnings: ProgramRun['warnings'] = [],
): ProgramRun {
  const harms = level.checks.map((check) => {
    const found = check.findHarm(run);
    const harm = found && needsRespelling(program, scenario) ? respell(found) : found;
    if (harm === undefined) return undefined;
    const sentence = [harm.sentence, harm.extent].filter(Boolean).join(' ');
    return { ...harm, sentence: withFileNames(sentence, scenario.code) };
  });
  const reportedHarm = harms.find(Boolean);
  const pattern = reportedHarm || isFreePlay(level) ? undefined : level.getPattern(run);
  // A failure has its own explanation, and a warning would give away the answer to the level's question.
  const breaches = reportedHarm ? [] : (level.listWarnings?.(run) ?? []);
  const ruleWarnings = breaches.map((warning) =>
    needsRespelling(program, scenario) ? { ...warning, sentence: spellRaftInCSharp(warning.sentence) } : warning,
  );
  let calls: ProgramRun['calls'] | undefined;
  return {
    scenario,
    harms,
    // Most runs pass, and are never shown.
    get calls() {
      calls ??= listCalls(run.entries, program.library);
      return calls;
    },
    get question() {
      const question = level.opening?.findQuestion(run);
      return question?.symptom.atMicros === reportedHarm?.atMicros ? question : undefined;
    },
    get outcome() {
      return program.describeOutcome(run);
    },
    pattern,
    steps: reportedHarm && level.listSteps?.(run.entries, reportedHarm.atMicros),
    warnings: [...warnings, ...ruleWarnings],
  };
}

/** Repeats a run from its tape, up to the scenario's end. The simulation that has thrown is in the middle of an event. */
function judgeBeginning(
  program: Program,
  level: Level,
  scenario: Scenario,
  tape: readonly ProgramOutput[],
): ProgramRun {
  const name = toProgramRule(program.id);
  let usedSteps = 0;
  const decider = { rule: name, decide: () => tape[usedSteps++]! };
  const run = recordLevel(program, { ...level, direct: undefined }, scenario, { decider });
  return judge(program, level, { ...run.scenario, rule: { name, decisions: tape.slice(0, usedSteps) } }, run);
}

/** Runs a program in a scenario, records its tape, and judges the outcome. Throws if the code has a mistake. */
export async function runProgram(
  program: Program,
  level: Level,
  scenario: Scenario,
  open: OpenHost,
): Promise<ProgramRun> {
  const host = await open();
  const name = toProgramRule(program.id);
  const decisions: ProgramOutput[] = [];
  const script: ScenarioEntry[] = [];
  let nowMicros = 0;
  function onEntry(entry: TraceEntry): void {
    nowMicros = entry.atMicros;
    if (entry.kind === 'commandGiven') script.push({ atMs: microsToMs(nowMicros), ...(entry.data.command as Command) });
    host.onEntry?.(entry);
  }
  const countStep = createStepCounter(program);
  const decide = (input: Json): Json => {
    const output = host.step(input as ProgramInput);
    countStep(input as ProgramInput, output);
    decisions.push(output);
    return output;
  };
  try {
    const run = recordLevel(program, level, scenario, { decider: { rule: name, decide }, onEntry });
    return judge(program, level, { ...run.scenario, rule: { name, decisions } }, run, host.listWarnings());
  } catch (error) {
    const limit = findLimit(error);
    const untilMs = Math.ceil(microsToMs(nowMicros)) - 1;
    if (limit !== undefined && level.plan !== undefined && scenario.script.length === 0 && untilMs > 0) {
      const shortened = { ...scenario, script: script.filter(({ atMs }) => atMs <= untilMs), untilMs };
      return Object.assign(judgeBeginning(program, level, shortened, decisions), { limit });
    }
    // The driver's refusals begin with the API's name. Later words may be the learner's own names.
    if (error instanceof ProgramError && needsRespelling(program, scenario))
      error.message = error.message.replace(/^\S+/, spellRaftInCSharp);
    throw error;
  } finally {
    host.close();
  }
}

/** Judges a scenario by its tape. No code runs. Throws unless the run uses exactly the tape's steps. */
export function replayProgram(program: Program, level: Level, scenario: Scenario, isOverdue = () => false): ProgramRun {
  const { name, decisions } = scenario.rule!;
  let usedSteps = 0;
  const decide = (): Json => {
    if (usedSteps === decisions.length) throw new ProgramError('It ends before the run does.');
    return decisions[usedSteps++]!;
  };
  const onEntry = () => {
    if (isOverdue()) throw new ProgramError('It takes too long.');
  };
  const decider = { rule: name, decide };
  const run = recordLevel(program, level, scenario, { decider, onEntry, maxEvents: MAX_TAPE_EVENTS });
  if (usedSteps < decisions.length) throw new ProgramError('It goes on after the run has ended.');
  return judge(program, level, run.scenario, run);
}

export async function gradeLevel(
  program: Program,
  level: Level,
  open: OpenHost,
  lastSeed = level.seedCount,
  firstSeed = 1,
): Promise<LevelResult> {
  let warnings: readonly RuleWarning[] = [];
  for (let seed = firstSeed; seed <= lastSeed; seed++) {
    const run = await runProgram(program, level, getLevelScenario(program, level, seed), open);
    if (run.harms.some((harm) => harm !== undefined)) return { level: level.id, failed: run, warnings };
    warnings = mergeRuleWarnings(warnings, run.warnings);
  }
  return { level: level.id, warnings };
}

/** Undefined unless the error is one of our limits, which a correct program can reach too. */
export function findLimit(error: unknown): CodeError | undefined {
  if (error instanceof EventLimitError) return { sentence: describeEventLimit(error) };
  return error instanceof LimitError ? toMistake(error) : undefined;
}

/** Throws any error again that is not the learner's. */
export function toMistake(error: unknown): CodeError {
  if (error instanceof RuleCodeError) return error.mistake;
  if (error instanceof ProgramError) return { sentence: error.message, line: error.line };
  throw error;
}

/** An error may occur in only one level, while the user looks at another that passes. A plan has its own place for it. */
export const nameLevel = (mistake: CodeError, { title, plan }: Level): CodeError =>
  plan === undefined ? { ...mistake, sentence: `${mistake.sentence} This happened in “${title}”.` } : mistake;
