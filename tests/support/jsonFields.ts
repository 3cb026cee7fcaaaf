/**
 * Each field's path, alone and with its type: `.findings[].id: string`. A null has no type of its own. The keys of the fields named in
 * `dataFields` are data, and aren't listed.
 */
export function listFields(value: unknown, dataFields: readonly string[] = [], path = ''): readonly string[] {
  if (value === null) return [];
  if (Array.isArray(value))
    return [`${path}: array`, ...value.flatMap((item) => listFields(item, dataFields, `${path}[]`))];
  if (typeof value !== 'object') return [`${path}: ${typeof value}`];
  if (dataFields.some((name) => path.endsWith(`.${name}`))) return [`${path}: object`];
  return Object.entries(value).flatMap(([name, child]) => [
    `${path}.${name}`,
    ...listFields(child, dataFields, `${path}.${name}`),
  ]);
}
