import { getGroupName } from '../kernel/addresses.ts';
import type { Address, Json, Parameters } from '../kernel/types.ts';
import type { Checked, ProcessDescription, World } from './types.ts';
import { accept, describeValue, didYouMean, formatAlternatives, refuse } from './validation.ts';

/** In a partition, stands for every process not named on another side. */
export const REST = 'rest';

/** The maximum number of processes of one kind. */
function getMaxCount(world: World, part: ProcessDescription): number {
  if (part.countParameter === undefined) return 1;
  const getMax = (name: string | undefined) => {
    const count = world.parameters.find((parameter) => parameter.name === name);
    return count?.kind === 'number' ? count.max : 0;
  };
  return getMax(part.countParameter) + getMax(part.spareParameter);
}

/** Whether a world can have this address: its number must be within the count parameter's range. */
export function isAddress(world: World, text: string): boolean {
  return world.processes.some((part) => {
    if (part.countParameter === undefined) return text === part.kind;
    if (!text.startsWith(`${part.kind}-`)) return false;
    const digits = text.slice(part.kind.length + 1);
    return /^[1-9][0-9]{0,5}$/.test(digits) && Number(digits) <= getMaxCount(world, part);
  });
}

/**
 * Whether a world knows this role: one of its own, `any-<kind>`, or a role with an item number such as
 * `holder-of:<item>`.
 */
export function isRole(world: World, text: string): boolean {
  return rolePatterns(world).some((role) => {
    const colon = role.indexOf(':');
    if (colon < 0) return role === text;
    return text.startsWith(role.slice(0, colon + 1)) && /^[1-9][0-9]{0,8}$/.test(text.slice(colon + 1));
  });
}

/** Whether a world has this group, such as `other-workers`. */
export const isGroup = (world: World, value: Json | undefined): value is string =>
  world.processes.some((part) => part.countParameter !== undefined && getGroupName(part.kind) === value);

function rolePatterns(world: World): readonly string[] {
  const any = world.processes.filter((part) => part.countParameter !== undefined).map((part) => `any-${part.kind}`);
  return [...new Set([...world.roles.map((role) => role.name), ...any])];
}

/** Validates an address or role. The error lists the valid targets. */
export function checkTarget(world: World, value: Json | undefined, label: string, where: string): Checked<Address> {
  if (typeof value === 'string' && (isAddress(world, value) || isRole(world, value))) return accept(value);
  const roles = rolePatterns(world);
  const addresses = world.processes.map((part) => {
    return part.countParameter === undefined ? part.kind : `${part.kind}-1 to ${part.kind}-${getMaxCount(world, part)}`;
  });
  const expected = `expected ${formatAlternatives([...addresses, ...roles])}`;
  return refuse(where, `${label} is ${describeValue(value)}: ${expected}${suggestTarget(world, value, roles)}`);
}

function suggestTarget(world: World, value: Json | undefined, roles: readonly string[]): string {
  const counted = world.processes.filter((part) => part.countParameter !== undefined).map((part) => part.kind);
  if (typeof value === 'string' && counted.includes(value)) return `. Did you mean ${value}-1?`;
  // `worker-99` is not a typo, so suggesting `worker-1` would not help.
  const isOutOfRange = counted.some((kind) => typeof value === 'string' && new RegExp(`^${kind}-[0-9]+$`).test(value));
  if (isOutOfRange) return '';
  const single = world.processes.filter((part) => part.countParameter === undefined).map((part) => part.kind);
  return didYouMean(value, [...roles, ...single, ...counted.map((kind) => `${kind}-1`)]);
}

/** The number of processes under these parameters. */
export function countProcesses(world: World, parameters: Parameters): number {
  let count = 0;
  for (const part of world.processes) {
    const value = part.countParameter === undefined ? 1 : parameters[part.countParameter];
    const spare = part.spareParameter === undefined ? 0 : parameters[part.spareParameter];
    count += (typeof value === 'number' ? value : 1) + (typeof spare === 'number' ? spare : 0);
  }
  return count;
}
