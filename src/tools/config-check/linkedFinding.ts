import { isJsonObject, type JsonObject } from '#engine/simulation/scenarios/json.ts';
import type { Json } from '#engine/simulation/scenarios/types.ts';
import type { SettingValue } from '#engine/vendors/row.ts';
import { type Facts, type Field, type FieldValue, type Subject, UNNAMED } from './reader/types.ts';
import { absentValue, isLegalValue, unknownValue } from './reader/values.ts';
import type { JobTimes, StackCheck } from './rule.ts';

/* A replay carries what its finding was computed from. It has no name, key or place from the user's files. */

export type LinkedFinding = { readonly id: string; readonly subject: Subject; readonly jobs: JobTimes | undefined };

/** `[kind, value]`. A field at its default is left out. */
function writeField({ row, value, origin }: FieldValue): Json | undefined {
  if (value === undefined) return ['unknown'];
  if (origin.kind === 'assumed') return [origin.isLowerBound ? 'lowerBound' : 'assumed', value];
  return origin.kind === 'default' && value === row.default ? undefined : ['set', value];
}

export function writeLinkedFinding({ id, subject, jobs }: LinkedFinding): JsonObject {
  const withoutUndefined = (entries: readonly (readonly [string, Json | undefined])[]): JsonObject =>
    Object.fromEntries(entries.flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));
  return {
    id,
    stack: subject.stack,
    ...jobs,
    values: withoutUndefined(subject.values.map((field) => [field.id, writeField(field)])),
    facts: withoutUndefined(Object.entries(subject.facts ?? {}).filter(([, fact]) => fact !== false)),
  };
}

const isWholeNumber = (value: Json | undefined): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

function isValueOf({ rows: [row] }: Field, value: Json | undefined): value is SettingValue {
  if (typeof row.default === 'string') return Object.values(row.values ?? {}).some((own) => own === value);
  if (typeof row.default === 'boolean') return typeof value === 'boolean';
  return value === row.default || (isWholeNumber(value) && isLegalValue(row, value));
}

function readField(field: Field, written: Json | undefined, stack: StackCheck): FieldValue {
  const [row] = field.rows;
  const key = stack.spell(row, []);
  if (written === undefined) return absentValue(field, key);
  const [kind, value] = Array.isArray(written) ? written : [];
  if (!isValueOf(field, value)) return unknownValue(field, key, 'the link has no value for it');
  if (kind === 'set') return { id: field.id, row, value, origin: { kind: 'user', key, isFromLink: true } };
  const why = 'the checked files didn’t settle it';
  return {
    id: field.id,
    row,
    value,
    origin: { kind: 'assumed', key, why, ...(kind === 'lowerBound' && { isLowerBound: true }) },
  };
}

function readFacts(facts: JsonObject): Facts {
  const readNumber = (value: Json | undefined) => (isWholeNumber(value) ? value : undefined);
  return {
    quietAfterMs: readNumber(facts.quietAfterMs),
    sigtermAfterMs: readNumber(facts.sigtermAfterMs),
    waitsForJobs: facts.waitsForJobs === true,
    hasManualAcks: facts.hasManualAcks === true,
    onlyStoresOffsets: facts.onlyStoresOffsets === true,
    isFifo: facts.isFifo === true,
    isDeadLetterQueue: facts.isDeadLetterQueue === true,
    hasMixedQueueTypes: facts.hasMixedQueueTypes === true,
    isOnManagedInstances: facts.isOnManagedInstances === true,
    isTriggerDisabled: facts.isTriggerDisabled === true,
    hasProvisionedPollers: facts.hasProvisionedPollers === true,
    otherTriggers: readNumber(facts.otherTriggers),
    otherTriggersCap: readNumber(facts.otherTriggersCap),
  } satisfies Record<keyof Facts, unknown>;
}

/** Anybody can write a link, so each part is checked. Undefined if it names no stack that we check. */
export function readLinkedFinding(written: JsonObject, stacks: readonly StackCheck[]): LinkedFinding | undefined {
  const { id, usualMs, longestMs, values, facts } = written;
  const stack = stacks.find((candidate) => candidate.id === written.stack);
  if (stack === undefined || typeof id !== 'string' || !isJsonObject(values)) return undefined;
  const { optionalGroups = [] } = stack;
  const fields = [stack.fields, ...optionalGroups.filter((group) => group.some((field) => field.id in values))].flat();
  const subject: Subject = {
    stack: stack.id,
    name: 'link',
    file: UNNAMED,
    line: 0,
    values: fields.map((field) => readField(field, values[field.id], stack)),
    facts: isJsonObject(facts) ? readFacts(facts) : {},
  };
  return { id, subject, jobs: isWholeNumber(usualMs) && isWholeNumber(longestMs) ? { usualMs, longestMs } : undefined };
}
