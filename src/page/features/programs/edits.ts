import { diffArrays } from 'diff';
import { hashText32 } from '#engine/simulation/kernel/mix32.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';

/** A change to the previous level's solution, which a phone offers in place of typing. */
export type Edit = { readonly level: Level; readonly before: string; readonly code: string };

/** `line` is the number in the new code. A `gap` stands for unchanged lines that are left out. */
export type DiffLine = {
  readonly kind: 'added' | 'removed' | 'context' | 'gap';
  readonly text: string;
  readonly line?: number;
};

/** The fix and the level's wrong edits. Their order is stable, and says nothing about which is right. */
export function listEdits({ levels, starter }: Program, level: Level): readonly Edit[] {
  const before = levels[levels.indexOf(level) - 1]?.solution ?? starter;
  return [level.solution, ...level.wrongEdits]
    .sort((a, b) => hashText32(a) - hashText32(b))
    .map((code) => ({ level, before, code }));
}

/** The edit that gave this code. It can be a later level's wrong edit, which the user has followed to where it fails. */
export function findEdit(program: Program, level: Level, code: string | undefined): Edit | undefined {
  return program.levels
    .slice(program.levels.indexOf(level))
    .flatMap((other) => listEdits(program, other))
    .find((edit) => edit.code === code && (edit.level === level || code !== edit.level.solution));
}

/** A new `try` must not mark all the lines inside it, so indentation counts only where it tells brackets apart. */
const isSameLine = (a: string, b: string): boolean => (/\w/.test(a) ? a.trim() === b.trim() : a === b);

function compareLines(before: string, after: string): readonly DiffLine[] {
  let line = 0;
  return diffArrays(before.split('\n'), after.split('\n'), { comparator: isSameLine }).flatMap(
    ({ added, removed, value }) =>
      value.map(
        (text): DiffLine =>
          removed ? { kind: 'removed', text } : { kind: added ? 'added' : 'context', text, line: ++line },
      ),
  );
}

/** The changed lines and their neighbours, without their common indentation. */
export function getDiff(before: string, after: string): readonly DiffLine[] {
  const lines = compareLines(before, after).filter(({ text }) => text.trim() !== '');
  const isNearChange = lines.map((_, index) =>
    lines.slice(Math.max(0, index - 1), index + 2).some(({ kind }) => kind !== 'context'),
  );
  // A single line that is left out would save no room, and look deleted.
  const shown = lines.filter((_, index) => isNearChange[index] || (isNearChange[index - 1] && isNearChange[index + 1]));
  return formatSelection(lines, shown);
}

/** Removes the common indentation of `shown`, and marks where it skips some of `lines`. */
function formatSelection(lines: readonly DiffLine[], shown: readonly DiffLine[]): readonly DiffLine[] {
  const indent = Math.min(...shown.map(({ text }) => text.search(/\S/)));
  return shown.flatMap((line, index): readonly DiffLine[] => {
    const dedented = { ...line, text: line.text.slice(indent) };
    const followsGap = index > 0 && shown[index - 1] !== lines[lines.indexOf(line) - 1];
    return followsGap ? [{ kind: 'gap', text: '' }, dedented] : [dedented];
  });
}

const withoutComments = (code: string): string => code.replace(/ *\/\/ .*/g, '');

/** The first line of a function or handler directly inside the program's own. */
const FUNCTION_START = /^ {2}\S.*\{$/;

/**
 * The places where an edit differs from the level's others, each below its function's first line. It has no comments,
 * because they explain the right edit.
 */
export function getExcerpt(edit: Edit, all: readonly Edit[]): readonly DiffLine[] {
  const code = withoutComments(edit.code);
  const lines = compareLines(withoutComments(edit.before), code).filter(({ line, text }) => line && text !== '');
  const differing = all
    .flatMap((other) => getDiff(withoutComments(other.code), code))
    .flatMap(({ line }) => line ?? []);
  const starts = differing.map((at) => lines.findLast(({ line, text }) => line! <= at && FUNCTION_START.test(text)));
  const shown = lines.filter((line) => differing.includes(line.line!) || starts.includes(line));
  return formatSelection(lines, shown);
}
