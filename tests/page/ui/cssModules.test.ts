import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const SRC = join(import.meta.dirname, '../../../src');

/** The classes that a source file reads from a CSS module which doesn't define them. */
function findUndefinedClasses(file: string): string[] {
  const source = readFileSync(join(SRC, file), 'utf8');
  return [...source.matchAll(/import (\w+) from '(.+\.module\.css)'/g)].flatMap(([, binding, path]) => {
    const css = readFileSync(join(SRC, dirname(file), path!), 'utf8');
    const defined = new Set(css.match(/(?<=\.)[a-zA-Z][\w-]*/g));
    const used = source.match(new RegExp(`(?<=(?<![\\w./])${binding}\\.)\\w+`, 'g')) ?? [];
    return used.filter((name) => !defined.has(name)).map((name) => `${file}: ${name}`);
  });
}

// The type of a CSS module accepts any name, so a misspelt class only leaves its element unstyled.
test('every class that a component uses is defined in its CSS module', () => {
  const files = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).filter((file) => /\.tsx?$/.test(file));
  expect(files.flatMap(findUndefinedClasses)).toEqual([]);
});
