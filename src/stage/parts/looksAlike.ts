/** Whether two values of plain data hold the same, however deep. */
export function looksAlike(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (Array.isArray(one))
    return Array.isArray(other) && one.length === other.length && one.every((item, i) => looksAlike(item, other[i]));
  const [a, b] = [one as { readonly [name: string]: unknown }, other as { readonly [name: string]: unknown }];
  for (const name in a) if (!looksAlike(a[name], b[name])) return false;
  for (const name in b) if (!(name in a) && b[name] !== undefined) return false;
  return true;
}
