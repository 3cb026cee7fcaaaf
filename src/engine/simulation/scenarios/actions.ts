import { parseDurationMs } from '#common/format/parseDuration.ts';
import type { Json, Parameters } from '../kernel/types.ts';
import { getCommands, NO_PROCESS_CRASH } from './commands.ts';
import { findParameter } from './parameters.ts';
import { durationOrText, numberOrText, readParameterText } from './parameterText.ts';
import { readTaps } from './taps.ts';
import type { Checked, FieldDescription, RawEntry, World } from './types.ts';
import { accept, describeValue, refuse, refuseWithin } from './validation.ts';

/*
 * Parses the readable link format for actions and parameters, which people can edit by hand:
 *
 * set=failureProbability:0.5,workers:4
 * do=crash:worker-2@3000,set:failureProbability=0.5@9000,pause:worker-1;forMs=2000@12000
 *
 * An action is <verb>:<fields>@<milliseconds>. Fields are separated by `;`, in the order of the command's description:
 * required fields by value alone, optional ones as name=value. Lists are joined by `~`, and partition sides by `/`.
 * `set` takes <parameter>=<value>. Many similar actions use the encoding in `taps.ts`. Anything else needs a blob link.
 */

/** The inverse of `writeParameters` in `actionWriting.ts`. */
export function readParameters(world: World, text: string): Checked<Parameters> {
  const values: { [name: string]: Json } = {};
  for (const part of text.split(',')) {
    const colon = part.indexOf(':');
    if (colon < 1)
      return refuse('set', `the link's set holds ${describeValue(part)}: expected name:value, e.g. workers:4`);
    const name = part.slice(0, colon);
    const description = findParameter(world, name, 'set');
    if (!description.ok) return refuseWithin('set', "the link's set: ", description.problem);
    if (Object.hasOwn(values, name)) return refuse('set', `the link's set names ${name} twice: expected it once`);
    const value = readParameterText(description.value, part.slice(colon + 1), `the link's set: parameter ${name}`);
    if (!value.ok) return value;
    values[name] = value.value;
  }
  return accept(values);
}

/**
 * The inverse of `writeActions` in `actionWriting.ts`. Checks only the syntax; `checkScenario` validates the result.
 */
export function readActions(world: World, text: string): Checked<readonly RawEntry[]> {
  const actions: RawEntry[] = [];
  let lastMs = 0;
  const taps = readTaps(text);
  if (taps !== undefined) return accept(taps);
  for (const part of text.split(',')) {
    const action = readAction(world, part);
    if (!action.ok) return action;
    const { atMs } = action.value;
    if (atMs < lastMs) {
      return refuse(
        'do',
        `the link's do holds ${describeValue(part)} after ${lastMs} ms: expected actions in order of time`,
      );
    }
    lastMs = atMs;
    actions.push(action.value);
  }
  return accept(actions);
}

function readAction(world: World, part: string): Checked<RawEntry> {
  const match = /^([A-Za-z]+)(?::(.+))?@([0-9]+(?:\.[0-9]{1,3})?(?:[dhms][0-9a-z]*)?)$/.exec(part);
  const atMs = parseDurationMs(match?.[3] ?? '');
  if (match === null || atMs === undefined) {
    return refuse(
      'do',
      `the link's do holds ${describeValue(part)}: expected command:target@milliseconds, e.g. crash:worker-2@3000`,
    );
  }
  const [, name = '', fieldsText] = match;
  const action: { atMs: number; [key: string]: Json } = { atMs, do: name };
  const verb = getCommands(world).find((command) => command.do === name);
  // Pass an unknown verb through: scenario validation suggests the closest match.
  if (verb === undefined || fieldsText === undefined) return accept(action);
  if (name === 'set') return readSet(world, action, fieldsText);
  const texts = fieldsText.split(';');
  const required = verb.fields.filter((field) => field.optional !== true);
  let position = 0;
  for (const text of texts) {
    const equals = text.indexOf('=');
    const fieldName = equals > 0 ? text.slice(0, equals) : required[position++]?.name;
    const field = verb.fields.find((candidate) => candidate.name === fieldName);
    if (fieldName === undefined || field === undefined) {
      if (name === 'crash' && fieldName === 'processOnly') return refuse('do', `the link's do: ${NO_PROCESS_CRASH}`);
      const names = verb.fields.map((candidate) => candidate.name).join(', ');
      return refuse('do', `the link's do: ${name} has no field for ${describeValue(text)}: expected ${names}`);
    }
    if (action[fieldName] !== undefined) {
      return refuse('do', `the link's do: ${name} says ${fieldName} twice: expected it once`);
    }
    action[fieldName] = parseFieldValue(field, text.slice(equals + 1));
  }
  return accept(action);
}

function readSet(world: World, action: RawEntry, text: string): Checked<RawEntry> {
  const equals = text.indexOf('=');
  const name = text.slice(0, equals);
  if (equals < 1) return refuse('do', `the link's do holds set:${text}: expected set:name=value`);
  const description = findParameter(world, name, 'do');
  if (!description.ok) return refuseWithin('do', "the link's do: ", description.problem);
  const value = readParameterText(description.value, text.slice(equals + 1), `the link's do: parameter ${name}`);
  return value.ok ? accept({ ...action, parameter: name, value: value.value }) : value;
}

function parseFieldValue(field: FieldDescription, text: string): Json {
  switch (field.kind) {
    case 'number':
      return field.name.endsWith('Ms') ? durationOrText(text) : numberOrText(text);
    case 'count':
    case 'item':
      return numberOrText(text);
    case 'boolean':
      return text === 'true' ? true : text === 'false' ? false : text;
    case 'sides':
      return text.split('/').map((side) => side.split('~'));
    default:
      return text;
  }
}
