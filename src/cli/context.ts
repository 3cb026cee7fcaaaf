import type { Readable } from 'node:stream';
import { INCOMPLETE_REPLAY, isIncompleteReplay } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { withoutWithheldText } from '#engine/simulation/scenarios/authorsText.ts';
import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { findWorld } from '#engine/simulation/scenarios/catalogue.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { withoutScriptedChanges, withParameter, withSeed } from '#engine/simulation/scenarios/compare.ts';
import { getReplayOff } from '#engine/simulation/scenarios/logReplay.ts';
import { endingAt } from '#engine/simulation/scenarios/scenario.ts';
import { recheckScenario } from '#engine/simulation/scenarios/schema.ts';
import { MAX_SEED } from '#engine/simulation/scenarios/scriptValidation.ts';
import type { Checked, Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { describeUnusedSettings } from '#engine/simulation/scenarios/unusedSettings.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import type { AnalysisWorker } from '#runs/analysis/pool.ts';
import { withStaleTextsMarked } from '#runs/playback/staleTexts.ts';
import { toShareableScenario } from '#tools/log-parser/replay/shareableScenario.ts';
import { type OnLog, readScenario, type ScenarioInput } from './input.ts';
import { printLogSummary } from './logOverview.ts';
import { type ParsedArgs, parseDurationOption, parseIntegerOption } from './options.ts';
import type { Sink } from './output.ts';
import type { ProgramOptions } from './program.ts';
import type { ProgressLine } from './progress.ts';
import { parseHoldOption, parseSetOption } from './settingOptions.ts';
import { endingWithStory } from './storyEnd.ts';

/** The environment for running learners' rules. */
export type RuleHost = Omit<ProgramOptions, 'onLog' | 'onStarting' | 'earlyExitMessage'> & {
  /** `quickjs.wasm` */
  readonly engineUrl: URL;
  /** `csharp/` */
  readonly csharpUrl: URL;
  /** The script that Node runs as this command, which `dotnet test` calls. */
  readonly commandUrl?: URL;
  /** Base URL of generated links, unless `--base` overrides it. */
  readonly pageUrl?: string;
  /** The built page, for `build --watch`. `build` builds it if it is stale, and `homepage` is the published site. */
  readonly page?: { readonly folder: string; readonly build?: () => void; readonly homepage?: string };
};

/** What a command receives: its parsed arguments, the catalogue and the standard streams. */
export type CommandContext = {
  readonly args: ParsedArgs;
  /** What users type before a command's name. */
  readonly commandPrefix: string;
  /** What users type to serve the page. */
  readonly pageCommand: string;
  readonly catalogue: Catalogue;
  readonly createWorker: () => AnalysisWorker;
  readonly gradingThreadUrl?: URL;
  readonly stdin: Readable;
  readonly stdout: Sink;
  readonly stderr: Sink;
  readonly progress: ProgressLine;
  readonly ruleHost?: RuleHost;
};

/** Returns the exit status, or an input error (exit status 2). */
export type CliCommand = (context: CommandContext) => Promise<Checked<number>>;

/** Error for a command that must change and rerun a scenario, when the scenario has a recorded rule. */
export const RECORDED_RULE_MESSAGE =
  'This run follows a recorded rule, which can’t answer new questions: expected a run without a rule';

/** Error for a run whose recorded decisions end early, because it is unfinished or was edited. */
export const INCOMPLETE_RECORDING_MESSAGE =
  'This run follows recorded decisions, and asks something that none of them answers: expected a run that was recorded to its end';

export type LoadedScenario = {
  readonly scenario: Scenario;
  readonly world: World;
  readonly link: ScenarioInput;
  /** False for a log without `--keep-names`. A link or a scenario file keeps the names that it already has. */
  readonly keepNames: boolean;
};

/**
 * Loads the command's single SCENARIO operand and applies `--seed`, `--until-ms`, `--set` and `--hold`. A link's
 * notice goes to stderr, and so does a log's summary, unless `onLog` prints something else.
 */
export async function loadScenarioOperand(
  context: CommandContext,
  operandName = 'SCENARIO',
  onLog: OnLog = (name, result) => printLogSummary(context.stderr, name, result),
  keepsWholeRun = context.args.values.has('--until-ms'),
): Promise<Checked<LoadedScenario>> {
  const [operand, ...extraOperands] = context.args.operands;
  if (operand === undefined) {
    const expected = 'a scenario of the library, a JSON file, - for standard input, or a link';
    return refuse(operandName, `${operandName} is missing: expected ${expected}`);
  }
  if (extraOperands.length > 0)
    return refuse(
      operandName,
      `there is more than one ${operandName} (${formatAlternatives([operand, ...extraOperands])}): expected one`,
    );
  const link = await readScenario(operand, context.catalogue, context.stdin, {
    onLog,
    onProgress: (share) => context.progress.show(`Reading the log: ${Math.floor(100 * share)}%`),
  });
  context.progress.clear();
  if (!link.ok) return link;
  if (link.value.notice !== undefined) context.stderr.write(`${link.value.notice}\n`);
  if (!link.value.isLog && isIncompleteReplay(link.value.scenario)) context.stderr.write(`${INCOMPLETE_REPLAY}\n`);
  const world = findWorld(context.catalogue, link.value.scenario.world);
  if (!world.ok) return world;
  const scenario = applyOverrides(
    keepsWholeRun ? link.value.scenario : endingWithStory(link.value, world.value),
    context,
  );
  if (!scenario.ok) return scenario;
  const unused = describeUnusedSettings(scenario.value, world.value);
  if (unused !== undefined) context.stderr.write(`${unused}\n`);
  const keepNames = !link.value.isLog || context.args.flags.has('--keep-names');
  return accept({
    scenario: scenario.value,
    world: withTerms(world.value, scenario.value),
    link: link.value,
    keepNames,
  });
}

/** For a command that prints the scenario, or a link to it. */
export async function loadScenarioToShare(
  context: CommandContext,
  operandName?: string,
): Promise<Checked<LoadedScenario>> {
  const loaded = await loadScenarioOperand(context, operandName, undefined, true);
  if (!loaded.ok) return loaded;
  return accept({ ...loaded.value, scenario: toShareableScenario(loaded.value.scenario, loaded.value.keepNames) });
}

function applyOverrides(scenario: Scenario, { args, catalogue }: CommandContext): Checked<Scenario> {
  const world = findWorld(catalogue, scenario.world);
  if (!world.ok) return world;
  let next = scenario;
  const seedText = args.values.get('--seed');
  if (seedText !== undefined) {
    const seed = parseIntegerOption('--seed', seedText, 0, MAX_SEED);
    if (!seed.ok) return seed;
    next = withSeed(next, seed.value);
  }
  const untilText = args.values.get('--until-ms');
  if (untilText !== undefined) {
    const untilMs = parseDurationOption('--until-ms', untilText, 1, DAY_MS);
    if (!untilMs.ok) return untilMs;
    next = endingAt(next, untilMs.value);
  }
  const settings = parseSetOption(args, world.value);
  if (!settings.ok) return settings;
  // A replayed log ignores the settings, so any change ends the replay, unless `--set` itself turns it on again.
  if (args.pairs.has('--set') || args.pairs.has('--vary'))
    for (const [name, value] of Object.entries(getReplayOff(next, world.value)))
      next = withParameter(next, name, value);
  for (const [name, value] of Object.entries(settings.value)) next = withParameter(next, name, value);
  const held = parseHoldOption(args, world.value);
  if (!held.ok) return held;
  if (held.value.length > 0) next = withoutScriptedChanges(next, held.value);
  if (next === scenario) return accept(scenario);
  const preset = catalogue.presets.find((one) => one.preset === scenario.preset);
  const marked = withStaleTextsMarked(next, { opened: scenario, preset, world: world.value });
  return recheckScenario(withoutWithheldText(marked, preset), catalogue);
}

/** The world that the WORLD operand names, or all worlds without it. */
export function selectWorlds({ args, catalogue }: CommandContext): Checked<readonly World[]> {
  const [id, ...others] = args.operands;
  if (id === undefined) return accept(catalogue.worlds);
  if (others.length > 0)
    return refuse('WORLD', `there are ${args.operands.length} worlds: expected one, or none for all`);
  const world = findWorld(catalogue, id);
  return world.ok ? accept([world.value]) : world;
}

/** The invariant id given with `--guarantee`, or undefined without that option. */
export function parseInvariantOption({ args }: CommandContext, world: World): Checked<string | undefined> {
  const wanted = args.values.get('--guarantee');
  const ids = world.checkers.map(({ id }) => id);
  if (wanted === undefined || ids.includes(wanted)) return accept(wanted);
  return refuse('--guarantee', `--guarantee is ${describeValue(wanted)}: expected ${formatAlternatives(ids)}`);
}
