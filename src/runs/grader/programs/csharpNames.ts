import { COMMON_API, CSHARP_TEXTS, OTHER_NAMES } from './csharpTexts.ts';

/** By the name in TypeScript. */
function getNames(programId: string): ReadonlyMap<string, string> {
  const { api, names = {} } = CSHARP_TEXTS[programId]!;
  const apiNames = Object.entries({ ...api, ...COMMON_API }).map(([name, entry]): [string, string] => {
    const signature = typeof entry === 'string' ? entry : entry.signature;
    return [name, signature.split('(')[0]!];
  });
  return new Map([...Object.entries(OTHER_NAMES), ...apiNames, ...Object.entries(names)]);
}

/** Replaces the TypeScript names in a text about a program. It doesn't need the program, which loads with its driver. */
export function spellInCSharp(programId: string, text: string): string {
  const names = getNames(programId);
  const spelled = text.replace(/`([^`]+)`/g, (_, name) => `\`${names.get(name) ?? name}\``);
  return CSHARP_TEXTS[programId]!.respell?.(spelled) ?? spelled;
}
