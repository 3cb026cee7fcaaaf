import * as v from 'valibot';
import { isObject } from '#common/utils/values.ts';
import type { ProgramOutput } from '#engine/simulation/programs/protocol.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { getCallNames, type Program } from './program.ts';

export const COMMON_CALLS = ['sleep', 'log', 'cancel'];
const MAX_LINE = 100_000;
const MAX_ERROR_LENGTH = 1_000;

/* Use only the valibot functions that `scenarios/shape.ts` uses, because any other would add to the first load. */

const list = (item: v.GenericSchema) => v.array(item, 'a list');

/** Allows no other keys, because calls and exits are copied into the trace. */
const strictObject = (fields: v.ObjectEntries) =>
  v.pipe(
    // Valibot would take an empty array for an object.
    v.custom<unknown>(isObject, 'an object'),
    v.strictObject(fields, formatAlternatives(Object.keys(fields))),
  );

const line = v.custom<number>(
  (value) => typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= MAX_LINE,
  'a line number',
);

const error = v.custom<string>(
  (value) => typeof value === 'string' && value.length <= MAX_ERROR_LENGTH,
  `text of at most ${MAX_ERROR_LENGTH} characters`,
);

const formatPath = (path: readonly v.IssuePathItem[]): string =>
  `steps${path.map(({ key }) => (typeof key === 'number' ? `[${key}]` : `.${key}`)).join('')}`;

function refuseIssue(issue: v.BaseIssue<unknown>) {
  const { input, message } = issue;
  const path: readonly v.IssuePathItem[] = issue.path ?? [];
  const isUnknownKey = path.at(-1)?.origin === 'key' && input !== undefined;
  const where = isUnknownKey ? `a key of ${formatPath(path.slice(0, -1))}` : formatPath(path);
  if (input === undefined) return refuse(where, `${where} is missing`);
  return refuse(where, `${where} is ${describeValue(input)}: expected ${message}`);
}

/** Validates the structure of parsed JSON as a tape. Only a replay shows whether it fits its run. */
export function checkTape(steps: unknown, program: Program): Checked<readonly ProgramOutput[]> {
  const names: readonly unknown[] = [...getCallNames(program), ...(program.library?.callNames ?? []), ...COMMON_CALLS];
  const call = strictObject({
    name: v.custom((name) => names.includes(name), `one of the ${program.id}’s calls`),
    args: v.custom(Array.isArray, 'a list'),
    line,
    caller: v.optional(line),
  });
  const exit = strictObject({ error: v.optional(error), line: v.optional(line) });
  const tape = list(strictObject({ calls: list(call), exit: v.optional(exit) }));
  const result = v.safeParse(tape, steps, { abortEarly: true });
  return result.success ? accept(steps as readonly ProgramOutput[]) : refuseIssue(result.issues[0]);
}
