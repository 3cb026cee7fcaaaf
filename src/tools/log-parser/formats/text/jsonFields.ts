import { isObject } from '#common/utils/values.ts';
import type { Json } from '#engine/simulation/kernel/types.ts';

/* Where JSON formatters and log services put a line's message, time and origin. */

export type Fields = Readonly<Record<string, Json>>;

const MESSAGE_KEYS = [
  'message',
  'msg',
  'log',
  '@message',
  '@m',
  'Message',
  'MESSAGE',
  'textPayload',
  'content',
  'line',
  'event',
];
const TIME_KEYS = [
  ...['timestamp', '@timestamp', 'time', 'ts', 'asctime', 'datetime', 'date', 'Timestamp', 'TimeGenerated'],
  ...['timegenerated', '__REALTIME_TIMESTAMP', 'created', '@t'],
];
const OTHER_TIME_KEY = /^(?:[_@]|(?:event|log|logged)_?)?(?:time|timestamp|date|at)$/i;
const SOURCE_KEYS = [
  ...['pod', 'pod_name', 'podName', 'container_name', 'logStreamName', 'logstreamname', '@logStream', '@logstream'],
  ...['hostname', 'host', '_HOSTNAME', 'cloud_RoleInstance', 'cloud_roleinstance'],
];

export const isFields = (value: unknown): value is Fields => isObject(value);

/** Returns the first of these fields that is a string or a number. */
export function getText(fields: Json | undefined, ...keys: readonly string[]): string | undefined {
  if (!isFields(fields)) return undefined;
  for (const key of keys) {
    const value = fields[key];
    if (typeof value === 'string' || typeof value === 'number') return String(value);
  }
  return undefined;
}

export function getNumber(fields: Json | undefined, key: string): number | undefined {
  const value = isFields(fields) ? fields[key] : undefined;
  return typeof value === 'number' ? value : undefined;
}

/** Fills in the message template of Serilog's compact JSON (CLEF). */
const renderTemplate = (fields: Fields): string | undefined =>
  getText(fields, '@mt')?.replace(/\{[@$]?(\w{1,100})[^{}]{0,30}\}/g, (_, name) => getText(fields, name) ?? 'null');

export const getMessage = (fields: Fields): string | undefined =>
  renderTemplate(fields) ??
  getText(fields, ...MESSAGE_KEYS) ??
  getText(fields.jsonPayload ?? fields.record, ...MESSAGE_KEYS);

export function getTime(fields: Fields): string | undefined {
  // Loguru nests its fields in `record`.
  const known =
    getText(fields, ...TIME_KEYS) ?? (isFields(fields.record) ? getText(fields.record.time, 'timestamp') : undefined);
  return known ?? getText(fields, ...Object.keys(fields).filter((key) => OTHER_TIME_KEY.test(key)));
}

export const getSource = (fields: Fields): string | undefined =>
  getText(fields.kubernetes, ...SOURCE_KEYS) ?? getText(fields, ...SOURCE_KEYS);
