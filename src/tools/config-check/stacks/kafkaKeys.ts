import { normalizeKey } from '#engine/vendors/lookup.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import type { StackId } from '#engine/vendors/stacks.ts';
import { getField } from '../fields.ts';
import type { Field, StackKeys } from '../reader/types.ts';

const SETTINGS = [
  'maxPollIntervalMs',
  'sessionTimeoutMs',
  'heartbeatMs',
  'autoCommitMs',
  'staticMembers',
  'offsetReset',
  'assignor',
  'maxPollRecords',
  'commit',
];

const isSpringBootRow = ({ keys }: VendorRow): boolean => keys.some((key) => key.startsWith('spring.'));

export function getKafkaFields(stack: StackId): readonly Field[] {
  return SETTINGS.flatMap((setting): Field | Field[] => {
    const field = getField(stack, setting);
    const [own, other] = field.rows;
    if (own.keys.length === 0) return [];
    if (other?.overriddenBy !== undefined)
      return [
        { id: setting, rows: [own] },
        { id: 'offsetStore', rows: [other] },
      ];
    // The simulation lacks Java's eager sticky assignor, but no rule depends on which eager one it is.
    if (setting === 'assignor' && stack !== 'librdkafka')
      return { id: setting, rows: [{ ...own, values: { ...own.values, StickyAssignor: 'sticky' } }] };
    // Spring Boot's names are the usual ones, but `max-poll-interval` is ignored by versions before 2025.
    return other === undefined || setting === 'maxPollIntervalMs' ? field : { id: setting, rows: [other, own] };
  });
}

/** A producer, an admin client, a broker and ZooKeeper have some of the same keys. */
const FOREIGN_KEY =
  /(producer|admin|outgoing)(?!.*consumer)|(zookeeper|groupmin|groupmax|broker)(sessiontimeout|heartbeat)/;

export const getKafkaClient: StackKeys['getClient'] = (prefix, key) =>
  FOREIGN_KEY.test(normalizeKey(key))
    ? undefined
    : prefix.filter((word) => word !== 'consumer' && word !== 'properties').join('');

/** Relaxed binding covers Spring Boot's own names, but not dots in them. Kafka's keys are passed on as written. */
export const getSpringClient: StackKeys['getClient'] = (prefix, key, row) => {
  const client = getKafkaClient(prefix, key, row);
  if (client === undefined || !normalizeKey(key).includes('springkafka')) return client;
  const isVariable = !key.includes('.');
  const isBound = isSpringBootRow(row)
    ? isVariable || /consumer\.[^.]+$/i.test(key)
    : normalizeKey(key).endsWith('consumergroupid') ||
      ((isVariable || key.replace(/\]$/, '').endsWith(row.keys[0]!)) &&
        /springkafka(consumer)?properties$/.test(prefix.join('')));
  return isBound ? 'springkafka' : undefined;
};
