import { withArticle } from '#common/utils/text.ts';
import { parseAddress } from '../kernel/addresses.ts';
import { isKernelCommand, isPoolCommand } from '../kernel/kernelCommand.ts';
import type { Fields, Json, Parameters } from '../kernel/types.ts';
import { checkTarget, countProcesses, isAddress, isGroup, REST } from './addresses.ts';
import { checkFieldCombination, DAY_MS, getCommands, NO_PROCESS_CRASH } from './commands.ts';
import { getSideScenario, SIDES } from './compare.ts';
import { describeMs } from './durationRange.ts';
import { isList } from './json.ts';
import { checkParameter, fillParameters, findParameter } from './parameters.ts';
import type { Checked, CommandDescription, FieldDescription, Scenario, ScenarioEntry, World } from './types.ts';
import { accept, describeValue, didYouMean, formatAlternatives, refuse, refuseWithin } from './validation.ts';

export const MAX_SEED = 4_294_967_295;

export const MAX_SCRIPT_ENTRIES = 2_000;

const MAX_PROCESSES = 128;

/** The highest item id that a script can name. */
const MAX_ITEM_ID = 1_000_000_000;

const MAX_TEXT_LENGTH = 80;

/**
 * Revalidates a scenario after the user edits its parameters or script. An invalid scenario could be neither shared nor
 * saved.
 */
export function checkChange(world: World, scenario: Scenario): Checked<true> {
  if (scenario.compare !== undefined) {
    const sides = SIDES.map((side) => checkChange(world, getSideScenario(scenario, side)));
    return sides.find(({ ok }) => !ok) ?? accept(true);
  }
  const parameters = fillParameters(world, scenario.parameters);
  if (!parameters.ok) return parameters;
  const processCount = checkProcessCount(world, parameters.value, 'parameters', 'the parameters make');
  if (!processCount.ok) return processCount;
  const count = scenario.script.length;
  if (count > MAX_SCRIPT_ENTRIES)
    return refuse('script', `the script has ${count} entries: expected at most ${MAX_SCRIPT_ENTRIES}`);
  const script = checkScript(world, scenario, parameters.value);
  return script.ok ? accept(true) : script;
}

export function checkProcessCount(world: World, parameters: Parameters, where: string, label: string): Checked<true> {
  const count = countProcesses(world, parameters);
  if (count <= MAX_PROCESSES) return accept(true);
  return refuse(where, `${label} ${count} processes: expected at most ${MAX_PROCESSES}`);
}

type Scripted = { readonly untilMs: number; readonly script: readonly Fields[] };

export function checkScript(world: World, shaped: Scripted, parameters: Parameters): Checked<readonly ScenarioEntry[]> {
  const entries: ScenarioEntry[] = [];
  const now: { [name: string]: Json } = { ...parameters };
  let lastMs = 0;
  for (const [index, raw] of shaped.script.entries()) {
    const where = `script[${index}]`;
    const label = `script entry ${index + 1}`;
    const time = checkEntryTime(raw, shaped.untilMs, lastMs, where, label);
    if (!time.ok) return time;
    lastMs = time.value;
    const entry = checkCommand(world, raw, time.value, where, label);
    if (!entry.ok) return entry;
    if (isKernelCommand(entry.value) && entry.value.do === 'set') {
      now[entry.value.parameter] = entry.value.value;
      const processCount = checkProcessCount(world, now, where, `${label} makes`);
      if (!processCount.ok) return processCount;
    }
    entries.push(entry.value);
  }
  return accept(entries);
}

function checkEntryTime(raw: Fields, untilMs: number, lastMs: number, where: string, label: string): Checked<number> {
  const { atMs } = raw;
  const path = `${where}.atMs`;
  if (typeof atMs !== 'number' || !(atMs >= 0) || !/^[0-9]+(?:\.[0-9]{1,3})?$/.test(String(atMs))) {
    const expected = 'expected milliseconds from 0, with at most three decimals';
    return refuse(path, `${label}, atMs is ${describeValue(atMs)}: ${expected}`);
  }
  if (atMs > untilMs) {
    return refuse(path, `${label}, atMs is ${atMs}: expected at most ${untilMs}, the end of the run (untilMs)`);
  }
  if (atMs < lastMs) {
    return refuse(path, `${label}, atMs is ${atMs}: expected at least ${lastMs}, because entries are in order of time`);
  }
  return accept(atMs);
}

/** Validates a command against the world's verbs, addresses, roles and parameters. */
export function checkCommand(
  world: World,
  raw: Fields,
  atMs: number,
  where: string,
  label: string,
): Checked<ScenarioEntry> {
  const verbs = getCommands(world);
  const verb = verbs.find((candidate) => candidate.do === raw.do);
  if (verb === undefined) {
    if (typeof raw.do === 'string' && isPoolCommand({ do: raw.do })) {
      const reason = `${world.id} has no pool of processes to stop and replace`;
      return refuse(`${where}.do`, `${label}: there is no command ${describeValue(raw.do)} here, because ${reason}`);
    }
    const names = verbs.map((candidate) => candidate.do);
    const suggestion = didYouMean(raw.do, names) || `: expected ${formatAlternatives(names, 40)}`;
    return refuse(`${where}.do`, `${label}: there is no command ${describeValue(raw.do)}${suggestion}`);
  }
  const known = ['atMs', 'do', ...verb.fields.map((field) => field.name)];
  for (const key of Object.keys(raw)) {
    if (!known.includes(key)) {
      if (verb.do === 'crash' && key === 'processOnly') return refuse(where, `${label}: ${NO_PROCESS_CRASH}`);
      return refuse(where, `${label} (${verb.do}) has the unknown key ${describeValue(key)}${didYouMean(key, known)}`);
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
      `${label} (${verb.do}), ${field.name}`,
    );
    if (!checked.ok) return checked;
    fields[field.name] = checked.value;
  }
  const entry: ScenarioEntry = { atMs, do: verb.do, ...fields };
  const conflict = checkFieldCombination(entry);
  if (conflict !== undefined) return refuse(where, `${label} (${verb.do}) ${conflict}`);
  return checkSetTime(world, entry, where, label);
}

function checkSetTime(world: World, entry: ScenarioEntry, where: string, label: string): Checked<ScenarioEntry> {
  if (entry.do !== 'set' || entry.atMs === 0) return accept(entry);
  const parameter = world.parameters.find((candidate) => candidate.name === entry.parameter);
  if (parameter?.changes !== 'restart') return accept(entry);
  const sentence = `${label}, parameter ${parameter.name} is set at ${entry.atMs} ms: it can only be set from the start`;
  return refuse(`${where}.parameter`, `${sentence}, under parameters`);
}

function checkField(
  world: World,
  verb: CommandDescription,
  field: FieldDescription,
  raw: Fields,
  where: string,
  label: string,
): Checked<Json> {
  const value = raw[field.name];
  switch (field.kind) {
    case 'address':
    case 'target':
      if (field.allowsGroup && isGroup(world, value)) return accept(value);
      return verb.do === 'terminate' || raw.processOnly === true
        ? checkPoolTarget(world, value, label, where)
        : checkTarget(world, value, label, where);
    case 'number':
    case 'count':
      return checkNumber(field, value, where, label);
    case 'boolean':
      if (typeof value === 'boolean') return accept(value);
      return refuse(where, `${label} is ${describeValue(value)}: expected true or false`);
    case 'text':
      if (typeof value === 'string' && isPlainText(value)) return accept(value);
      return refuse(where, `${label} is ${describeValue(value)}: expected text of 1 to ${MAX_TEXT_LENGTH} characters`);
    case 'sides':
      return checkSides(world, value, where, label);
    case 'parameterName': {
      const description = findParameter(world, value, where);
      if (description.ok) return accept(description.value.name);
      return refuseWithin(where, `${label}: `, description.problem);
    }
    case 'value': {
      const named = verb.fields.find((other) => other.kind === 'parameterName');
      const description = findParameter(world, named === undefined ? undefined : raw[named.name], where);
      if (!description.ok) return description;
      const checked = checkParameter(description.value, value, `${label} of ${description.value.name}`);
      return checked.ok ? checked : refuse(where, checked.problem.sentence);
    }
    case 'item':
      if (typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= MAX_ITEM_ID)
        return accept(value);
      return refuse(where, `${label} is ${describeValue(value)}: expected a job number from 1 to ${MAX_ITEM_ID}`);
  }
}

/** Refuses a target of another kind than the pool's. The kind behind a world's role is known only during the run. */
function checkPoolTarget(world: World, value: Json | undefined, label: string, where: string): Checked<Json> {
  const target = checkTarget(world, value, label, where);
  const pool = world.kernel.pool?.kind;
  // For a mistyped member of the pool, the general message has the valid range and a suggestion.
  if (!target.ok && String(value).startsWith(`${pool}`)) return target;
  if (target.ok) {
    const kind = isAddress(world, target.value)
      ? parseAddress(target.value).kind
      : world.processes.find((part) => target.value === `any-${part.kind}`)?.kind;
    if (kind === undefined || kind === pool) return target;
  }
  return refuse(
    where,
    `${label} is ${describeValue(value)}: expected ${withArticle(`${pool}`)}, such as ${pool}-1 or any-${pool}`,
  );
}

function checkNumber(field: FieldDescription, value: Json | undefined, where: string, label: string): Checked<Json> {
  const min = field.min ?? (field.kind === 'count' ? 0 : -DAY_MS);
  const max = field.max ?? DAY_MS;
  const isInteger = field.kind === 'count';
  if (typeof value === 'number' && value >= min && value <= max && (!isInteger || Number.isInteger(value))) {
    return accept(value);
  }
  const noun = isInteger ? 'a whole number' : 'a number';
  const describe = field.name.endsWith('Ms') ? describeMs : describeValue;
  return refuse(where, `${label} is ${describe(value)}: expected ${noun} from ${min} to ${describe(max)}`);
}

function isPlainText(value: string): boolean {
  return value.length >= 1 && value.length <= MAX_TEXT_LENGTH && !/\p{C}/u.test(value);
}

function checkSides(world: World, value: Json | undefined, where: string, label: string): Checked<Json> {
  const isLists = isList(value) && value.every(isList) && value.every((side) => side.length > 0);
  if (!isLists || value.length < 2 || value.length > MAX_PROCESSES) {
    return refuse(where, `${label} is ${describeValue(value)}: expected two or more lists of addresses, roles or rest`);
  }
  const seen = new Set<string>();
  for (const [index, side] of value.entries()) {
    for (const member of side) {
      const path = `${where}[${index}]`;
      const who = `${label}, side ${index + 1}`;
      const checked =
        member === REST || isGroup(world, member) ? accept(member) : checkTarget(world, member, who, path);
      if (!checked.ok) return checked;
      const name = checked.value;
      // An `any-` role may appear twice: it resolves to two different processes.
      const isChoice = name.startsWith('any-');
      if (seen.has(name) && !isChoice) return refuse(path, `${who} names ${name} again: expected each one once`);
      seen.add(name);
    }
    if (side.includes(REST) && side.length > 1) {
      return refuse(
        `${where}[${index}]`,
        `${label}, side ${index + 1}, names other processes beside rest: expected rest alone`,
      );
    }
  }
  return accept(value);
}
