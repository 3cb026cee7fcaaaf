import type { StackId } from '#engine/vendors/stacks.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { readSubjects } from '#tools/config-check/reader/readSubjects.ts';
import { getStackCheck, STACK_CHECKS } from '#tools/config-check/stacks.ts';

/** Texts by their files' names, or pasted text. */
export type Files = string | { readonly [name: string]: string };

/** Reads and checks the files. `fields` has each value as its origin's kind and the value: "line 5000". */
export function checkFiles(files: Files, jobMs = 10, stack?: StackId) {
  const sources = Object.entries(typeof files === 'string' ? { '-': files } : files).map(([name, text]) => ({
    name,
    text,
  }));
  const reading = readSubjects(sources, STACK_CHECKS, stack && getStackCheck(stack));
  const subjects = reading.subjects.map((subject) => ({
    ...subject,
    ...checkSubject(
      subject,
      { usualMs: jobMs, longestMs: jobMs },
      reading.subjects.filter((other) => other !== subject),
    ),
    fields: Object.fromEntries(
      subject.values.map(({ id, origin, value = '' }) => [id, `${origin.kind} ${value}`.trim()]),
    ),
  }));
  return { ...reading, subjects };
}
