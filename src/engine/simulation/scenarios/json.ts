import { isObject } from '#common/utils/values.ts';
import type { Json } from '../kernel/types.ts';

export type JsonObject = { readonly [key: string]: Json };

export const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);

export function isJsonObject(value: Json | undefined): value is JsonObject {
  return isObject(value);
}

/** JSON with sorted keys: two values are deeply equal exactly when these strings are equal. */
export function sortedJson(value: Json | undefined): string {
  if (Array.isArray(value)) return `[${value.map(sortedJson).join(',')}]`;
  if (isJsonObject(value)) {
    const keys = Object.keys(value)
      .filter((key) => value[key] !== undefined)
      .sort();
    return `{${keys.map((key) => `${JSON.stringify(key)}:${sortedJson(value[key])}`).join(',')}}`;
  }
  return JSON.stringify(value) ?? 'null';
}
