import type { Json, Parameters } from '../kernel/types.ts';
import { findProgramId } from '../programs/protocol.ts';
import { checkTarget } from './addresses.ts';
import { canonicalScenario } from './canonical.ts';
import { type Catalogue, findPreset, findWorld, getBasePreset } from './catalogue.ts';
import { getCommands } from './commands.ts';
import { getSideScenario, SIDES } from './compare.ts';
import { isJsonObject, type JsonObject } from './json.ts';
import { SCENARIO_KEYS } from './keys.ts';
import { migrateRound } from './migrations/onCallRounds.ts';
import { getWorldNouns } from './nouns.ts';
import { fillParameters } from './parameters.ts';
import { plainCopy } from './plainCopy.ts';
import { endingAt, withRemovedFields } from './scenario.ts';
import { checkChange, checkCommand, checkProcessCount, checkScript } from './scriptValidation.ts';
import { checkShape, type ParsedScenario } from './shape.ts';
import { areComparable, sideBySide } from './sideBySide.ts';
import type { Checked, Comparison, Problem, RunCondition, Scenario, World } from './types.ts';
import {
  accept,
  describeValue,
  didYouMean,
  formatAlternatives,
  PROGRAM_RUN_MESSAGE,
  refuse,
  refuseWithin,
} from './validation.ts';

/**
 * Validates an unknown value as a format 1 scenario, and returns it in canonical form with all parameters. If it names
 * a preset, the rest is a diff: parameters override the preset's individually, other fields as a whole, and null
 * removes an optional field. Never throws: a problem is returned as one sentence.
 */
export function checkScenario(input: unknown, catalogue: Catalogue): Checked<Scenario> {
  const copy = plainCopy(input);
  if (!copy.ok) return copy;
  if (!isJsonObject(copy.value)) {
    return refuse(
      '',
      `the scenario is ${describeValue(copy.value)}: expected an object with format, world, seed and untilMs`,
    );
  }
  const version = checkFormat(copy.value);
  if (!version.ok) return version;
  const { rule } = copy.value;
  // A tape needs its program's driver, and whatever opens a scenario would run the built-in process instead.
  if (isJsonObject(rule) && typeof rule.name === 'string' && findProgramId(rule.name) !== undefined)
    return refuse('rule', PROGRAM_RUN_MESSAGE);
  const merged = mergeWithPreset(migrateRound(copy.value), catalogue);
  if (!merged.ok) return merged;
  const shaped = checkShape(merged.value);
  if (!shaped.ok) return shaped;
  return checkAgainstWorld(shaped.value, catalogue);
}

/** Validates a whole scenario after a change. Unlike a diff, it inherits nothing from its preset. */
export const recheckScenario = (scenario: Scenario, catalogue: Catalogue): Checked<Scenario> =>
  checkScenario(withRemovedFields(scenario, getBasePreset(catalogue, scenario)), catalogue);

function checkFormat(input: JsonObject): Checked<true> {
  const { format } = input;
  if (format === 1) return accept(true);
  if (typeof format === 'number' && Number.isInteger(format) && format > 1) {
    return refuse(
      'format',
      `format is ${format}, which a newer version of Lockstep wrote: this version reads format 1`,
    );
  }
  return refuse('format', `format is ${describeValue(format)}: expected 1`);
}

/** Overlays the given fields on the preset's, or on the defaults if there is no preset. */
function mergeWithPreset(input: JsonObject, catalogue: Catalogue): Checked<JsonObject> {
  const given: { [key: string]: Json } = {};
  for (const [key, value] of Object.entries(input)) if (value !== null) given[key] = value;
  // A saved file says how the page showed its run, which is no part of the scenario.
  if (typeof given.view === 'string') delete given.view;
  if (given.preset === undefined) {
    const world = findWorld(catalogue, given.world);
    const title = world.ok ? world.value.title : 'Untitled';
    return accept({ title, speed: 1, parameters: {}, script: [], ...given });
  }
  const preset = findPreset(catalogue, given.preset);
  if (!preset.ok) return preset;
  if (given.world !== undefined && given.world !== preset.value.world) {
    const expected = `expected ${preset.value.world}, the world of the scenario ${preset.value.preset}`;
    return refuse('world', `world is ${describeValue(given.world)}: ${expected}`);
  }
  // What the preset schedules after the given end is dropped. The input's own times are validated instead.
  const base = typeof given.untilMs === 'number' ? endingAt(preset.value, given.untilMs) : preset.value;
  const inherited: { [key: string]: Json } = {};
  for (const [key, value] of Object.entries(base)) {
    if (input[key] !== null || !isOptional(key)) inherited[key] = value;
  }
  const parameters = isJsonObject(given.parameters)
    ? { ...preset.value.parameters, ...given.parameters }
    : (given.parameters ?? preset.value.parameters);
  return accept({ ...inherited, ...given, parameters });
}

const REQUIRED: readonly string[] = ['format', 'world', 'title', 'seed', 'untilMs', 'speed', 'parameters', 'script'];

function isOptional(key: string): boolean {
  return !REQUIRED.includes(key) && (SCENARIO_KEYS as readonly string[]).includes(key);
}

function checkAgainstWorld(shaped: ParsedScenario, catalogue: Catalogue): Checked<Scenario> {
  const found = findWorld(catalogue, shaped.world);
  if (!found.ok) return found;
  const world = found.value;
  const parameters = fillParameters(world, shaped.parameters);
  if (!parameters.ok) return parameters;
  const start = checkStart(world, shaped.start, parameters.value);
  if (!start.ok) return start;
  const processCount = checkProcessCount(world, parameters.value, 'parameters', 'the parameters make');
  if (!processCount.ok) return processCount;
  const script = checkScript(world, shaped, parameters.value);
  if (!script.ok) return script;
  const teaching = checkTeaching(world, shaped, catalogue);
  if (!teaching.ok) return teaching;
  const names = checkNames(world, shaped.names, parameters.value);
  if (!names.ok) return names;
  const rows = checkRows(world, shaped.story?.rows);
  if (!rows.ok) return rows;
  const { start: given, compare, ...rest } = shaped;
  const known = { ...rest, parameters: parameters.value, script: script.value };
  const scenario = given === undefined ? known : { ...known, start: given };
  if (compare === undefined) return accept(canonicalScenario(scenario, world));
  const compared = checkComparison(world, scenario, compare as Comparison, catalogue);
  return compared.ok ? accept(canonicalScenario(compared.value, world)) : compared;
}

/** Validates both sides of a comparison. A side that names a preset is expanded into its differences. */
function checkComparison(
  world: World,
  scenario: Scenario,
  compare: Comparison,
  catalogue: Catalogue,
): Checked<Scenario> {
  const runs: Scenario[] = [];
  for (const name of SIDES) {
    const { preset, ...side } = compare[name];
    const where = `compare.${name}`;
    const refused = (problem: Problem) => refuseWithin(`${where}.${problem.where}`, `${where}: `, problem);
    const base = preset === undefined ? accept(scenario) : findPreset(catalogue, preset);
    if (!base.ok) return refused(base.problem);
    if (!areComparable(scenario, base.value))
      return refused({
        where: 'preset',
        sentence: `${preset} has another world or another start: expected a scenario that has the same`,
      });
    const run = getSideScenario(
      { ...endingAt(base.value, scenario.untilMs), compare: { ...compare, [name]: side } },
      name,
    );
    const checked = checkChange(world, run);
    if (!checked.ok) return refused(checked.problem);
    runs.push(run);
  }
  const isExpanded = SIDES.every((name) => compare[name].preset === undefined);
  if (isExpanded) return accept({ ...scenario, compare });
  const labels = { first: compare.first.label, second: compare.second.label };
  const { script, compare: written } = sideBySide(runs[0]!, runs[1]!, labels);
  return accept({ ...scenario, script, compare: written! });
}

function checkStart(world: World, start: Json | undefined, parameters: Parameters): Checked<true> {
  if (start === undefined) return accept(true);
  if (world.checkStart === undefined) {
    return refuse(
      'start',
      `start is ${describeValue(start)}: the world ${world.id} takes no given state: leave it out`,
    );
  }
  const sentence = world.checkStart(start, parameters);
  return sentence === undefined ? accept(true) : refuse('start', sentence);
}

/** An author's rows in a story's table. */
function checkRows(world: World, rows: readonly Parameters[] = []): Checked<true> {
  for (const [index, row] of rows.entries()) {
    const where = `story.rows[${index}]`;
    if (Object.keys(row).length === 0) return refuse(where, `${where} is empty: expected at least one parameter`);
    const checked = fillParameters(world, row);
    if (!checked.ok) return refuseWithin(where, `${where}: `, checked.problem);
  }
  return accept(true);
}

/** A name for a process that this run lacks is valid, because a changed setting may bring the process back. */
function checkNames(world: World, names: Scenario['names'], parameters: Parameters): Checked<true> {
  const nouns = getWorldNouns(world, parameters);
  const ids = nouns.map(({ id }) => id);
  for (const [id, { many }] of Object.entries(names ?? {})) {
    const where = `names.${id}`;
    if (!ids.includes(id)) {
      const suggestion = didYouMean(id, ids) || `: expected ${formatAlternatives(ids)}`;
      return refuse(where, `names: the world ${world.id} has no ${describeValue(id)} to name${suggestion}`);
    }
    if (many === undefined && nouns[ids.indexOf(id)]!.isCountable)
      return refuse(`${where}.many`, `${where}.many is missing: expected the name in the plural`);
  }
  return accept(true);
}

/** Validates the teaching fields: the names they use must exist, and their times must be within the run. */
function checkTeaching(world: World, shaped: ParsedScenario, catalogue: Catalogue): Checked<true> {
  const times: [string, number][] = [];
  for (const [index, { when, at = [] }] of (shaped.stops ?? []).entries()) {
    for (const [place, target] of at.entries()) {
      const name = `stops[${index}].at[${place}]`;
      const known = checkTarget(world, target, name, name);
      if (!known.ok) return known;
    }
    const where = `stops[${index}].when`;
    if ('atMs' in when) times.push([`${where}.atMs`, when.atMs]);
    else {
      const shown = checkCondition(world, when, where);
      if (!shown.ok) return shown;
    }
  }
  if (shaped.story !== undefined) times.push(['story.endMs', shaped.story.endMs]);
  if (shaped.opensAtMs !== undefined) times.push(['opensAtMs', shaped.opensAtMs]);
  for (const [index, expectation] of (shaped.expects ?? []).entries()) {
    const where = `expects[${index}]`;
    if ('figure' in expectation) times.push([`${where}.atMs`, expectation.atMs]);
    else {
      if (expectation.byMs !== undefined) times.push([`${where}.byMs`, expectation.byMs]);
      const checkedId = checkInvariantId(world, expectation.promise, where);
      if (!checkedId.ok) return checkedId;
    }
  }
  const shown = shaped.shownWhen === undefined ? accept(true) : checkCondition(world, shaped.shownWhen, 'shownWhen');
  if (!shown.ok) return shown;
  for (const [where, atMs] of times) {
    if (atMs > shaped.untilMs) {
      return refuse(where, `${where} is ${atMs}: expected at most ${shaped.untilMs}, the end of the run (untilMs)`);
    }
  }
  for (const [index, offer] of (shaped.offers ?? []).entries()) {
    const where = `offers[${index}]`;
    if (offer.atMs !== undefined)
      return refuse(where, `${where} has atMs: expected none, because the action is offered at any moment`);
    const action = checkCommand(world, offer, 0, where, where);
    if (!action.ok) return action;
  }
  const actions = world.actions.map(({ id }) => id);
  for (const [index, id] of (shaped.actions ?? []).entries()) {
    if (actions.includes(id)) continue;
    const suggestion = didYouMean(id, actions) || `: expected ${formatAlternatives(actions)}`;
    return refuse(`actions[${index}]`, `actions: there is no action ${describeValue(id)}${suggestion}`);
  }
  for (const [index, id] of (shaped.pair ?? []).entries()) {
    const counterpart = findPreset(catalogue, id);
    if (!counterpart.ok) return refuseWithin(`pair[${index}]`, 'pair: ', counterpart.problem);
  }
  return accept(true);
}

function checkInvariantId(world: World, invariantId: string, where: string): Checked<true> {
  const ids = world.checkers.map((checker) => checker.id);
  if (ids.includes(invariantId)) return accept(true);
  const suggestion = didYouMean(invariantId, ids) || `: expected ${formatAlternatives(ids)}`;
  return refuse(where, `${where}: there is no guarantee ${describeValue(invariantId)}${suggestion}`);
}

function checkCondition(
  world: World,
  { after, figure, promise: invariantId }: RunCondition,
  where: string,
): Checked<true> {
  if ((figure === undefined) === (invariantId === undefined)) {
    return refuse(
      where,
      `${where} names ${figure === undefined ? 'neither figure nor' : 'both figure and'} promise: expected one of them`,
    );
  }
  const verbs = getCommands(world).map((command) => command.do);
  if (after !== undefined && !verbs.includes(after)) {
    const suggestion = didYouMean(after, verbs) || `: expected ${formatAlternatives(verbs, 40)}`;
    return refuse(`${where}.after`, `${where}: there is no command ${describeValue(after)}${suggestion}`);
  }
  return invariantId === undefined ? accept(true) : checkInvariantId(world, invariantId, where);
}
