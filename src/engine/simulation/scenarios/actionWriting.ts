import { isKernelCommand } from '../kernel/kernelCommand.ts';
import type { Json, Parameters } from '../kernel/types.ts';
import { getCommands } from './commands.ts';
import { mergeScripts } from './compare.ts';
import { isList, sortedJson } from './json.ts';
import { findParameter } from './parameters.ts';
import { readParameterText, writeParameterText } from './parameterText.ts';
import type { FieldDescription, ScenarioEntry, World } from './types.ts';

/* Serialises actions and parameters in the readable link format. `actions.ts` documents and parses it. */

/** Characters allowed in a value: no separators, and nothing that a chat app would cut or encode. */
const SAFE_VALUE = /^[A-Za-z0-9_.:-]+$/;

/** Parameters in the readable format, or undefined if one of them cannot be expressed in it. */
export function writeParameters(world: World, parameters: Parameters): string | undefined {
  const parts: string[] = [];
  for (const [name, value] of Object.entries(parameters)) {
    const text = parameterText(world, name, value);
    if (text === undefined) return undefined;
    parts.push(`${name}:${text}`);
  }
  return parts.join(',');
}

function parameterText(world: World, name: string, value: Json): string | undefined {
  const description = findParameter(world, name);
  if (!description.ok) return undefined;
  const text = writeParameterText(value);
  const parsed = /^[A-Za-z0-9_.~-]+$/.test(text) ? readParameterText(description.value, text) : undefined;
  return parsed?.ok && sortedJson(parsed.value) === sortedJson(value) ? text : undefined;
}

/** Actions in the readable format, or undefined if one of them cannot be expressed in it. */
export function writeActions(world: World, entries: readonly ScenarioEntry[]): string | undefined {
  const parts: string[] = [];
  for (const entry of entries) {
    const part = actionText(world, entry);
    if (part === undefined) return undefined;
    parts.push(part);
  }
  return parts.join(',');
}

function actionText(world: World, entry: ScenarioEntry): string | undefined {
  const verb = getCommands(world).find((command) => command.do === entry.do);
  if (verb === undefined) return undefined;
  const fields: string[] = [];
  if (isKernelCommand(entry) && entry.do === 'set') {
    const value = parameterText(world, entry.parameter, entry.value);
    if (value === undefined) return undefined;
    fields.push(`${entry.parameter}=${value}`);
  } else {
    for (const field of verb.fields) {
      const value = entry[field.name];
      if (value === undefined) continue;
      const text = fieldText(field, value);
      if (text === undefined) return undefined;
      fields.push(field.optional === true ? `${field.name}=${text}` : text);
    }
  }
  return `${entry.do}${fields.length > 0 ? ':' : ''}${fields.join(';')}@${entry.atMs}`;
}

function fieldText(field: FieldDescription, value: Json): string | undefined {
  if (field.kind === 'sides') {
    if (!isList(value) || !value.every(isList)) return undefined;
    return value.map((side) => side.join('~')).join('/');
  }
  if (typeof value === 'object') return undefined;
  const text = String(value);
  return SAFE_VALUE.test(text) ? text : undefined;
}

/**
 * The entries that were added to a script, or undefined if anything else changed. Added entries must follow existing
 * entries with the same time.
 */
export function getAddedEntries(
  before: readonly ScenarioEntry[],
  after: readonly ScenarioEntry[],
): readonly ScenarioEntry[] | undefined {
  const added: ScenarioEntry[] = [];
  let matched = 0;
  for (const entry of after) {
    const next = before[matched];
    if (next !== undefined && sortedJson(next) === sortedJson(entry)) matched += 1;
    else added.push(entry);
  }
  if (matched < before.length) return undefined;
  return sortedJson(mergeScripts(before, added)) === sortedJson(after) ? added : undefined;
}
