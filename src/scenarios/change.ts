import { isKernelCommand } from '../kernel/kernelCommand.ts';
import type { Fields, Json, Parameters } from '../kernel/types.ts';
import { checkTarget, countProcesses, REST } from './addresses.ts';
import { checkTogether, commandsOf, HOUR_MS } from './commands.ts';
import { SIDES, sideOf } from './compare.ts';
import { isList } from './json.ts';
import { checkParameter, fillParameters, parameterOf } from './parameters.ts';
import { accept, didYouMean, oneOf, refuse, show } from './sentences.ts';
import type { Checked, CommandDescription, FieldDescription, Scenario, ScenarioEntry, World } from './types.ts';

/** Seeds are integers from 0 to this. */
export const SEED_MOST = 4_294_967_295;

/** Script entries in one scenario. */
export const ENTRIES_MOST = 2_000;

/** Processes on one stage. */
const PROCESSES_MOST = 128;

/** The highest number that an item can have in a script. */
const ITEM_MOST = 1_000_000_000;

const TEXT_MOST = 80;

/**
 * Whether a good scenario is still one after its parameters or its script were changed by hand. A run that the schema
 * refuses could neither be shared nor kept.
 */
export function checkChange(world: World, scenario: Scenario): Checked<true> {
  if (scenario.compare !== undefined) {
    const sides = SIDES.map((side) => checkChange(world, sideOf(scenario, side)));
    return sides.find(({ ok }) => !ok) ?? accept(true);
  }
  const parameters = fillParameters(world, scenario.parameters);
  if (!parameters.ok) return parameters;
  const crowd = checkCrowd(world, parameters.value, 'parameters', 'the parameters make');
  if (!crowd.ok) return crowd;
  const count = scenario.script.length;
  if (count > ENTRIES_MOST)
    return refuse('script', `the script has ${count} entries: expected at most ${ENTRIES_MOST}`);
  const script = checkScript(world, scenario, parameters.value);
  return script.ok ? accept(true) : script;
}

export function checkCrowd(world: World, parameters: Parameters, where: string, what: string): Checked<true> {
  const count = countProcesses(world, parameters);
  if (count <= PROCESSES_MOST) return accept(true);
  return refuse(where, `${what} ${count} processes: expected at most ${PROCESSES_MOST}`);
}

type Scripted = { readonly untilMs: number; readonly script: readonly Fields[] };

export function checkScript(world: World, shaped: Scripted, parameters: Parameters): Checked<readonly ScenarioEntry[]> {
  const entries: ScenarioEntry[] = [];
  const now: { [name: string]: Json } = { ...parameters };
  let lastMs = 0;
  for (const [index, raw] of shaped.script.entries()) {
    const where = `script[${index}]`;
    const what = `script entry ${index + 1}`;
    const moment = checkMoment(raw, shaped.untilMs, lastMs, where, what);
    if (!moment.ok) return moment;
    lastMs = moment.value;
    const entry = checkCommand(world, raw, moment.value, where, what);
    if (!entry.ok) return entry;
    if (isKernelCommand(entry.value) && entry.value.do === 'set') {
      now[entry.value.parameter] = entry.value.value;
      const crowd = checkCrowd(world, now, where, `${what} makes`);
      if (!crowd.ok) return crowd;
    }
    entries.push(entry.value);
  }
  return accept(entries);
}

function checkMoment(raw: Fields, untilMs: number, lastMs: number, where: string, what: string): Checked<number> {
  const { atMs } = raw;
  const place = `${where}.atMs`;
  if (typeof atMs !== 'number' || !(atMs >= 0) || !/^[0-9]+(?:\.[0-9]{1,3})?$/.test(String(atMs))) {
    const expected = 'expected milliseconds from 0, with at most three decimals';
    return refuse(place, `${what}, atMs is ${show(atMs)}: ${expected}`);
  }
  if (atMs > untilMs) {
    return refuse(place, `${what}, atMs is ${atMs}: expected at most ${untilMs}, the end of the run (untilMs)`);
  }
  if (atMs < lastMs) {
    return refuse(place, `${what}, atMs is ${atMs}: expected at least ${lastMs}, because entries are in order of time`);
  }
  return accept(atMs);
}

/** One command with its moment, against the world's verbs, addresses, roles and parameters. */
export function checkCommand(
  world: World,
  raw: Fields,
  atMs: number,
  where: string,
  what: string,
): Checked<ScenarioEntry> {
  const verbs = commandsOf(world);
  const verb = verbs.find((candidate) => candidate.do === raw.do);
  if (verb === undefined) {
    const names = verbs.map((candidate) => candidate.do);
    const guess = didYouMean(raw.do, names) || `: expected ${oneOf(names, 40)}`;
    return refuse(`${where}.do`, `${what}: there is no command ${show(raw.do)}${guess}`);
  }
  const known = ['atMs', 'do', ...verb.fields.map((field) => field.name)];
  for (const key of Object.keys(raw)) {
    if (!known.includes(key)) {
      return refuse(where, `${what} (${verb.do}) has the unknown key ${show(key)}${didYouMean(key, known)}`);
    }
  }
  const fields: { [name: string]: Json } = {};
  for (const field of verb.fields) {
    const value = raw[field.name];
    if (value === undefined && field.optional === true) continue;
    const checked = checkField(
      world,
      verb,
      field,
      raw,
      `${where}.${field.name}`,
      `${what} (${verb.do}), ${field.name}`,
    );
    if (!checked.ok) return checked;
    fields[field.name] = checked.value;
  }
  const entry: ScenarioEntry = { atMs, do: verb.do, ...fields };
  const together = checkTogether(entry);
  if (together !== undefined) return refuse(where, `${what} (${verb.do}) ${together}`);
  return checkSetMoment(world, entry, where, what);
}

function checkSetMoment(world: World, entry: ScenarioEntry, where: string, what: string): Checked<ScenarioEntry> {
  if (entry.do !== 'set' || entry.atMs === 0) return accept(entry);
  const parameter = world.parameters.find((candidate) => candidate.name === entry.parameter);
  if (parameter?.changes !== 'restart') return accept(entry);
  const sentence = `${what}, parameter ${parameter.name} is set at ${entry.atMs} ms: it can only be set from the start`;
  return refuse(`${where}.parameter`, `${sentence}, under parameters`);
}

function checkField(
  world: World,
  verb: CommandDescription,
  field: FieldDescription,
  raw: Fields,
  where: string,
  what: string,
): Checked<Json> {
  const value = raw[field.name];
  switch (field.kind) {
    case 'address':
    case 'target':
      return checkTarget(world, value, what, where);
    case 'number':
    case 'count':
      return checkNumber(field, value, where, what);
    case 'boolean':
      if (typeof value === 'boolean') return accept(value);
      return refuse(where, `${what} is ${show(value)}: expected true or false`);
    case 'text':
      if (typeof value === 'string' && isPlainText(value)) return accept(value);
      return refuse(where, `${what} is ${show(value)}: expected text of 1 to ${TEXT_MOST} characters`);
    case 'sides':
      return checkSides(world, value, where, what);
    case 'parameterName': {
      const description = parameterOf(world, value, where);
      if (description.ok) return accept(description.value.name);
      return refuse(where, `${what}: ${description.problem.sentence}`);
    }
    case 'value': {
      const named = verb.fields.find((other) => other.kind === 'parameterName');
      const description = parameterOf(world, named === undefined ? undefined : raw[named.name], where);
      if (!description.ok) return description;
      const checked = checkParameter(description.value, value, `${what} of ${description.value.name}`);
      return checked.ok ? checked : refuse(where, checked.problem.sentence);
    }
    case 'item':
      if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= ITEM_MOST)
        return accept(value);
      return refuse(where, `${what} is ${show(value)}: expected a job number from 1 to ${ITEM_MOST}`);
  }
}

function checkNumber(field: FieldDescription, value: Json | undefined, where: string, what: string): Checked<Json> {
  const min = field.min ?? (field.kind === 'count' ? 0 : -HOUR_MS);
  const max = field.max ?? HOUR_MS;
  const isWhole = field.kind === 'count';
  if (typeof value === 'number' && value >= min && value <= max && (!isWhole || Number.isInteger(value))) {
    return accept(value);
  }
  const noun = isWhole ? 'a whole number' : 'a number';
  return refuse(where, `${what} is ${show(value)}: expected ${noun} from ${min} to ${max}`);
}

function isPlainText(value: string): boolean {
  return value.length >= 1 && value.length <= TEXT_MOST && !/\p{C}/u.test(value);
}

function checkSides(world: World, value: Json | undefined, where: string, what: string): Checked<Json> {
  const isLists = isList(value) && value.every(isList) && value.every((side) => side.length > 0);
  if (!isLists || value.length < 2 || value.length > PROCESSES_MOST) {
    return refuse(where, `${what} is ${show(value)}: expected two or more lists of addresses, roles or rest`);
  }
  const seen = new Set<string>();
  for (const [index, side] of value.entries()) {
    for (const member of side) {
      const place = `${where}[${index}]`;
      const who = `${what}, side ${index + 1}`;
      const checked = member === REST ? accept(REST) : checkTarget(world, member, who, place);
      if (!checked.ok) return checked;
      const name = checked.value;
      // A role that chooses may stand twice: it means two different ones.
      const isChoice = name.startsWith('any-');
      if (seen.has(name) && !isChoice) return refuse(place, `${who} names ${name} again: expected each one once`);
      seen.add(name);
    }
    if (side.includes(REST) && side.length > 1) {
      return refuse(
        `${where}[${index}]`,
        `${what}, side ${index + 1}, names other processes beside rest: expected rest alone`,
      );
    }
  }
  return accept(value);
}
