/* `--set` and `--vary`, which take the name of one of our parameters or a vendor's key, and `--hold`. */

import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { findParameter, refuseParameter } from '#engine/simulation/scenarios/parameters.ts';
import { readParameterText } from '#engine/simulation/scenarios/parameterText.ts';
import type { Checked, World } from '#engine/simulation/scenarios/types.ts';
import {
  accept,
  describeValue,
  didYouMean,
  formatAlternatives,
  refuse,
  refuseWithin,
} from '#engine/simulation/scenarios/validation.ts';
import { findRowsByKey, getVendorKeys, getWorldStacks, type KeyMatch } from '#engine/vendors/lookup.ts';
import { readVendorValue } from '#engine/vendors/readValue.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import { STACKS, type StackId } from '#engine/vendors/stacks.ts';
import type { Variation } from '#runs/analysis/sweep.ts';
import { isAmbiguousList, restoreCommas } from './commaList.ts';
import type { ParsedArgs } from './options.ts';

/** A value for the parameter `name`. `key` is what the user called it, and `row` is set if that is a vendor's key. */
type Assignment = { readonly key: string; readonly name: string; readonly value: Json; readonly row?: VendorRow };

type Scope = { readonly world: World; readonly stack: StackId | undefined; readonly option: string };

/** Parses `--set`, to the parameters that it names and those that a vendor derives from them. */
export function parseSetOption(args: ParsedArgs, world: World): Checked<Parameters> {
  const assignments = parseAssignments(args, world);
  if (!assignments.ok) return assignments;
  const explicit = Object.fromEntries(assignments.value.map(({ name, value }) => [name, value]));
  const derived = assignments.value.map(({ row, value }) => deriveParameters(row, value, Object.keys(explicit)));
  return accept(Object.assign(explicit, ...derived));
}

/** The further parameters that a vendor's key sets. An explicit value wins, so those are left out. */
function deriveParameters(row: VendorRow | undefined, value: Json, explicitNames: readonly string[]): Parameters {
  const formulas = Object.entries(row?.derives ?? {}).filter(([name]) => !explicitNames.includes(name));
  return Object.fromEntries(formulas.map(([name, derive]) => [name, derive(Number(value))]));
}

/** The pairs of `--set`, as at most one assignment for each parameter. */
function parseAssignments(args: ParsedArgs, world: World): Checked<readonly Assignment[]> {
  const scope = parseScope(args, world, '--set');
  if (!scope.ok) return scope;
  const assignments = new Map<string, Assignment>();
  for (const [key, text] of args.pairs.get('--set') ?? []) {
    const parsed = parseAssignment(scope.value, key, withCommas(scope.value, key, text));
    if (!parsed.ok) return parsed;
    const { name } = parsed.value;
    const earlier = assignments.get(name);
    const decisive = earlier === undefined ? parsed.value : findDecisive(earlier, parsed.value);
    if (decisive === undefined) return refuseBoth('--set', earlier!.key, parsed.value);
    assignments.set(name, decisive);
  }
  return accept([...assignments.values()]);
}

/** Parses `--hold`, to the names of parameters. PowerShell may pass `a,b` on as `a b`. */
export function parseHoldOption({ values }: ParsedArgs, world: World): Checked<readonly string[]> {
  const names = values.get('--hold')?.split(/[,\s]+/) ?? [];
  for (const name of names) {
    const parameter = findParameter(world, name);
    if (!parameter.ok) return refuseWithin('--hold', '--hold: ', parameter.problem);
  }
  return accept(names);
}

/** Parses `--vary`, to the values to try for each parameter. */
export function parseVaryOption(
  args: ParsedArgs,
  world: World,
  warn: (sentence: string) => void,
): Checked<readonly Variation[]> {
  const scope = parseScope(args, world, '--vary');
  if (!scope.ok) return scope;
  const fixed = parseAssignments(args, world);
  if (!fixed.ok) return fixed;
  const variations = new Map<string, { key: string; row: VendorRow | undefined; values: readonly Json[] }>();
  for (const [key, text] of args.pairs.get('--vary') ?? []) {
    const parts = withCommas(scope.value, key, text).split(',');
    if (isAmbiguousList(text, parts))
      warn(
        `--vary: we read ${key} as ${parts.map(describeValue).join(' and ')}. PowerShell changes a list without quotes, so if you meant other values, write "${key}=A,B".`,
      );
    for (const part of parts) {
      const parsed = parseAssignment(scope.value, key, part);
      if (!parsed.ok) return parsed;
      const { name, value, row } = fixed.value.reduce(
        (varied, setting) => findDecisive(setting, varied) ?? varied,
        parsed.value,
      );
      const earlier = variations.get(name) ?? { key, row, values: [] };
      if (earlier.key !== key) return refuseBoth('--vary', earlier.key, parsed.value);
      if (earlier.values.includes(value)) {
        const subject = key === name ? `parameter ${name} takes` : `${key} sets ${name} to`;
        return refuse('--vary', `--vary: ${subject} ${describeValue(value)} twice: expected different values`);
      }
      variations.set(name, { key, row, values: [...earlier.values, value] });
    }
  }
  const explicitNames = [...fixed.value.map(({ name }) => name), ...variations.keys()];
  return accept(
    [...variations].map(([name, { row, values }]) => {
      if (row?.derives === undefined) return { name, values };
      return { name, values, derived: values.map((value) => deriveParameters(row, value, explicitNames)) };
    }),
  );
}

const withCommas = (scope: Scope, key: string, text: string): string =>
  restoreCommas(text, (item) => parseAssignment(scope, key, item).ok);

const refuseBoth = (option: string, earlierKey: string, { key, name }: Assignment) =>
  refuse(option, `${option}: ${earlierKey} and ${key} both set ${name}: expected one of them`);

/** Of two keys that the vendor combines to one setting, the one that decides. Undefined for any other pair. */
function findDecisive(a: Assignment, b: Assignment): Assignment | undefined {
  const [weaker, stronger] = a.row?.overriddenBy === undefined ? [b, a] : [a, b];
  if (weaker.row?.overriddenBy === undefined || !stronger.row?.keys.includes(weaker.row.overriddenBy)) return undefined;
  return stronger.value === weaker.row.default ? weaker : stronger;
}

function parseScope({ values }: ParsedArgs, world: World, option: string): Checked<Scope> {
  const text = values.get('--stack');
  const stacks = getWorldStacks(world.id);
  const stack = stacks.find((id) => id === text);
  if (text === undefined || stack !== undefined) return accept({ world, stack, option });
  const expected = formatAlternatives(stacks) || 'no --stack';
  return refuse('--stack', `--stack is ${describeValue(text)}: expected ${expected} for ${world.id}`);
}

function parseAssignment(scope: Scope, key: string, text: string): Checked<Assignment> {
  const { world, option } = scope;
  const parameter = findParameter(world, key, option);
  if (parameter.ok) {
    const value = readParameterText(parameter.value, text, `${option}: parameter ${key}`);
    return value.ok ? accept({ key, name: key, value: value.value }) : value;
  }
  const matches = findRowsByKey(key);
  const worlds = [...new Set(matches.flatMap(({ stack }) => STACKS[stack].worlds))];
  if (worlds.includes(world.id)) return parseVendorAssignment(scope, matches, key, text);
  const names = world.parameters.map(({ name }) => name);
  if (matches.length > 0) {
    const hint = didYouMean(key, names) || `: expected one that the command "settings ${world.id}" lists`;
    return refuse(option, `${option}: ${key} is a key of ${formatAlternatives(worlds)}, not of ${world.id}${hint}`);
  }
  const vendorKeys = names.flatMap((name) => getVendorKeys(world.id, name));
  return refuseWithin(option, `${option}: `, refuseParameter(world, key, option, vendorKeys).problem);
}

/** Without `--stack`, all stacks that take the value must agree on its meaning. */
function parseVendorAssignment(
  { world, stack, option }: Scope,
  matches: readonly KeyMatch[],
  key: string,
  text: string,
): Checked<Assignment> {
  const label = `${option}: ${key}`;
  const expectedStacks = `--stack ${formatAlternatives(matches.map((match) => match.stack))}`;
  const stacks = stack === undefined ? getWorldStacks(world.id) : [stack];
  const readings = matches
    .filter((match) => stacks.includes(match.stack))
    .map(({ row }) => {
      const parameter = findParameter(world, row.setting);
      const value = parameter.ok ? readVendorValue(row, parameter.value, text, label) : parameter;
      return value.ok ? accept<Assignment>({ key, name: row.setting, value: value.value, row }) : value;
    });
  if (readings[0] === undefined)
    return refuse(option, `${label} is not a key of ${stack} here: expected ${expectedStacks}`);
  const accepted = readings.flatMap((reading) => (reading.ok ? [reading.value] : []));
  if (new Set(accepted.map(({ value }) => value)).size > 1)
    return refuse(option, `${label}=${text} means different things in different clients: expected ${expectedStacks}`);
  return accepted[0] === undefined ? readings[0] : accept(accepted[0]);
}
