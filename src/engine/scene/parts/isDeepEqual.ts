/** Deep equality for plain data. A missing property equals `undefined`. */
export function isDeepEqual(left: unknown, right: unknown): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  if (Array.isArray(left))
    return Array.isArray(right) && left.length === right.length && left.every((item, i) => isDeepEqual(item, right[i]));
  const [a, b] = [left as { readonly [name: string]: unknown }, right as { readonly [name: string]: unknown }];
  for (const name in a) if (!isDeepEqual(a[name], b[name])) return false;
  for (const name in b) if (!(name in a) && b[name] !== undefined) return false;
  return true;
}
