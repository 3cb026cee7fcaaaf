import { groupBy } from './groupBy.ts';
import type { Subject } from './types.ts';

/** What may tell namesakes apart, the most telling first. */
const SUFFIXES: readonly ((subject: Subject, index: number) => string | undefined)[] = [
  ({ label }) => label,
  ({ line }) => `line-${line}`,
  (_, index) => String(index + 1),
];

/** Adds a suffix to the names that occur several times in one file. `--only` still takes the name without it. */
export function withDistinctNames(subjects: readonly Subject[]): readonly Subject[] {
  const names = new Map<Subject, string>();
  for (const namesakes of groupBy(subjects, ({ stack, file, name }) => `${stack} ${file} ${name}`).values()) {
    if (namesakes.length === 1) continue;
    const suffixes = SUFFIXES.map((getSuffix) => namesakes.map(getSuffix)).find(
      (texts) => !texts.includes(undefined) && new Set(texts).size === texts.length,
    )!;
    for (const [index, subject] of namesakes.entries()) names.set(subject, `${subject.name}/${suffixes[index]}`);
  }
  return subjects.map((subject) => ({ ...subject, name: names.get(subject) ?? subject.name }));
}
