import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '..');

/** A path that starts with one of these folders refers to a file in this repository. */
const FOLDERS = 'src|tests|scripts|docs|bench|public';

/** Converts a heading to an anchor, as GitHub does. */
const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s/g, '-');

const getAnchors = (text: string): readonly string[] =>
  [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => toAnchor(heading!));

/** The broken references in a Markdown text: link targets, and repository paths in inline code. */
function findBrokenReferences(file: string, text: string): readonly string[] {
  const prose = text.replace(/^```.*?^```/gms, '');
  // Ignore link syntax inside inline code.
  const links = [...prose.replace(/`[^`\n]+`/g, '').matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].filter(
    ([, path, anchor]) => {
      const target = path === '' ? join(ROOT, file) : join(ROOT, dirname(file), path!);
      if (!existsSync(target)) return true;
      return anchor !== undefined && !getAnchors(readFileSync(target, 'utf8')).includes(anchor);
    },
  );
  const paths = [...prose.matchAll(new RegExp(`\`((?:${FOLDERS})/[\\w./-]+)\``, 'g'))].filter(
    ([, path]) => !existsSync(join(ROOT, path!)),
  );
  return [...links, ...paths].map(([reference]) => `${file}: ${reference}`);
}

test('every file referenced in Markdown exists', () => {
  const tracked = execFileSync('git', ['ls-files', '*.md'], { cwd: ROOT, encoding: 'utf8' }).split('\n');
  const pages = tracked.filter((file) => file !== '' && existsSync(join(ROOT, file)));
  expect(pages).toContain('README.md');
  expect(pages.flatMap((file) => findBrokenReferences(file, readFileSync(join(ROOT, file), 'utf8')))).toEqual([]);
});

test.each([
  ['[a](src/nowhere.ts)', 1],
  ['[a](README.md#no-such-heading)', 1],
  ['`src/geometry/a.ts`', 1],
  ['[a](README.md#licence), [b](https://example.org/a), [c](#licence), `src/engine/simulation/kernel`, `npm test`', 0],
])('%s', (text, missing) => {
  expect(findBrokenReferences('README.md', text)).toHaveLength(missing);
});
