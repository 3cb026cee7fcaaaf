import { regions } from './regions.prepared.ts';

/** The C# of a `#region` in `csharp/recipes`. */
export function getRegion(name: string): string {
  const code = regions[name];
  if (code === undefined) throw new Error(`No file in csharp/recipes has #region ${name}.`);
  return code;
}
