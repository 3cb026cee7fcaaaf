/** A surrounding project compiles every C# file below it, but doesn't have the host's types. This hides a program from it. */
export const GUARD = '#if LOCKSTEP';

export const withGuard = (code: string, guardLine: string): string => `${guardLine}\n${code.trimEnd()}\n#endif\n`;

/** Code that replaces a guarded file needs its guard too. */
export function keepGuard(replacement: string, original: string): string {
  const guardLine = original.split('\n').find((line) => line.startsWith(GUARD));
  return guardLine === undefined ? replacement : withGuard(replacement, guardLine);
}
