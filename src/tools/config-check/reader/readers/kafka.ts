import { editDistance } from '#engine/simulation/scenarios/validation.ts';
import { normalizeKey } from '#engine/vendors/lookup.ts';
import { type Field, formatPlace, type Refusal, type StackKeys } from '../types.ts';
import { type Found, isExpression } from '../values.ts';

/* What the readers of Kafka's three stacks share. */

/** The key that the client itself takes, as opposed to Spring Boot's name for it. */
export const getClientRow = ({ rows }: Field) => rows.find(({ keys }) => !keys[0]!.startsWith('spring.'))!;

const MAX_TYPOS = 2;

/** The field whose key is `key`, or differs from it by at most `MAX_TYPOS` edits. */
export function findIntendedField({ fields }: StackKeys, key: string): Field | undefined {
  const name = normalizeKey(key);
  return fields.find((field) => {
    const fieldName = normalizeKey(getClientRow(field).keys[0]!);
    return Math.abs(fieldName.length - name.length) <= MAX_TYPOS && editDistance(name, fieldName) <= MAX_TYPOS;
  });
}

/** Refuses a consumer unless it uses the classic group protocol. */
export function checkGroupProtocol(protocol: Found | undefined, { id, fields }: StackKeys): Refusal | undefined {
  // `Classic` is 0 in Confluent's enum for .NET.
  const classic = id === 'librdkafka' ? /^(classic|0)$/i : /^classic$/i;
  if (protocol === undefined || classic.test(protocol.text.trim())) return undefined;
  const isUnresolved = isExpression(protocol.text.trim());
  return {
    reason: isUnresolved ? 'unresolved' : 'notModelled',
    lines: [protocol.line],
    settings: [...new Set(fields.map(({ rows }) => rows[0].setting))],
    sentence: `${protocol.key} (${formatPlace(protocol)}) ${isUnresolved ? 'may not be' : 'is not'} classic, the only group protocol that Lockstep models.`,
  };
}

/** The names that the files' placeholders refer to. Such a key is the application's own variable. */
export const getReferencedNames = (entries: readonly Found[]): ReadonlySet<string> =>
  new Set(entries.flatMap(({ text }) => [...text.matchAll(/\$\{([\w.-]+)/g)].map(([, name]) => normalizeKey(name!))));

/** Notes on keys that Lockstep doesn't check, but that can change what its findings mean. */
export function getKafkaNotes(entries: readonly Found[], stack: StackKeys): readonly string[] {
  const findEntry = (pattern: RegExp) => entries.findLast(({ key }) => pattern.test(normalizeKey(key)));
  const isBatch = ({ text }: Found) => normalizeKey(text) === 'batch';
  const isSpring = stack.id === 'kafka-spring';
  const notes: string[] = [];

  const listenerType = findEntry(/kafkalistenertype$/);
  if (isSpring && listenerType && isBatch(listenerType)) {
    notes.push(
      `The listener gets a whole batch in one call (${formatPlace(listenerType)}). As the job time, give a batch’s time divided by its size.`,
    );
  }
  const ackMode = findEntry(/listenerackmode$/);
  if (isSpring && ackMode && !isBatch(ackMode)) {
    notes.push(`The ack-mode is not batch (${formatPlace(ackMode)}). The replays commit once a batch.`);
  }
  const maxPollRecords = findEntry(/maxpollrecords$/);
  if (stack.id === 'librdkafka' && maxPollRecords) {
    notes.push(
      `max.poll.records is set (${formatPlace(maxPollRecords)}), but librdkafka’s consumer gets one record a poll.`,
    );
  }
  const springKey = findEntry(/^springkafka/);
  if (!isSpring && springKey) {
    notes.push(
      `There is a key of Spring (${formatPlace(springKey)}), whose defaults differ: choose the stack kafka-spring.`,
    );
  }
  const binding = findEntry(/^springcloudstream.*bindings/);
  if (binding)
    notes.push(`Spring Cloud Stream (${formatPlace(binding)}) may give each binding other settings than these.`);
  const configImport = findEntry(/envfrom|envfile$|^springconfigimport$/);
  if (configImport) notes.push(`More settings are loaded (${formatPlace(configImport)}), which may override these.`);
  return notes;
}
