import { findClosestMatch } from '#engine/simulation/scenarios/validation.ts';

/** More names than these don't fit a tooltip. */
const MAX_LISTED_NAMES = 8;

/** C# developers write these out of habit, as they do the suffix `Async`. */
const CSHARP_HABITS = new Map([
  ['Count', ['length', 'size']],
  ['Add', ['push', 'add', 'set']],
  ['Contains', ['includes', 'has']],
]);

/** For a name that isn't among `known`. It suggests the closest one, or else lists a few. */
export function describeUnknown(name: string, known: readonly string[]): string {
  const missing = `There is no \`${name}\`.`;
  const member = name.replace(/.*\./, '');
  const meant =
    CSHARP_HABITS.get(member)?.find((other) => known.includes(other)) ??
    findClosestMatch(member.replace(/Async$/, ''), known);
  if (meant !== undefined) return `${missing} Did you mean \`${meant}\`?`;
  if (known.length === 0 || known.length > MAX_LISTED_NAMES) return missing;
  return `${missing} You can use ${known.map((other) => `\`${other}\``).join(', ')}.`;
}
