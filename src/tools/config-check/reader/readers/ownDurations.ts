import { normalizeKey } from '#engine/vendors/lookup.ts';
import type { VendorRow, VendorUnit } from '#engine/vendors/row.ts';
import type { Field, FieldValue, StackKeys } from '../types.ts';
import { type Found, isExpression, readValue, unknownValue } from '../values.ts';
import { getClientRow } from './kafka.ts';

/* An application's own keys for Kafka's durations: without `.ms`, or with another word for the unit. */

export type OwnName = {
  readonly field: Field;
  /** Kafka's row, in the unit that the name states. */
  readonly row: VendorRow;
  readonly name: string;
  readonly ending: string;
  readonly suffix: string;
  /** Web sessions and other clients have keys of this name too. */
  readonly needsKafkaPrefix: boolean;
};

/** Without a unit in the name, the value may have one. Minutes are found, but a fix can't be written in them. */
const UNITS: { readonly [suffix: string]: VendorUnit } = {
  '': 'springDuration',
  millis: 'ms',
  milliseconds: 'ms',
  sec: 's',
  secs: 's',
  seconds: 's',
  minutes: 's',
};

/** A smaller bare number may as well be seconds. */
const MIN_BARE_MS = 1_000;

export const listOwnNames = ({ fields }: StackKeys): readonly OwnName[] =>
  fields.flatMap((field) => {
    const row = getClientRow(field);
    if (row.unit !== 'ms') return [];
    return Object.entries(UNITS).map(([suffix, unit]) => {
      const name = row.keys[0]!.replace(/ms$/, suffix);
      const needsKafkaPrefix = field.id !== 'maxPollIntervalMs';
      return { field, row: { ...row, unit }, name, ending: normalizeKey(name), suffix, needsKafkaPrefix };
    });
  });

export function readOwnDuration({ field, row, suffix }: OwnName, found: Found): FieldValue {
  const text = found.text.trim();
  const read = readValue(field, row, found);
  const isAmbiguous = suffix === '' && /^\d+$/.test(text) && Number(text) < MIN_BARE_MS;
  const isUnreadable = read.value === undefined && !isExpression(text);
  if (isAmbiguous || isUnreadable || suffix === 'minutes')
    return unknownValue(
      field,
      found.key,
      'it is your application’s own key, and Lockstep can’t tell its milliseconds',
      found,
    );
  return read;
}
