import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';

const ROOT = join(import.meta.dirname, '..');

/** Folders of this repository: a path in a text that begins with one of them names a file here. */
const FOLDERS = 'src|tests|scripts|docs|bench|public';

/** As GitHub makes an anchor of a heading. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replace(/\s/g, '-');

const anchorsOf = (text: string): readonly string[] =>
  [...text.matchAll(/^#+ (.+)$/gm)].map(([, heading]) => anchorOf(heading!));

/** What a text names and is not there: targets of links, and paths from the root in code. */
function missingIn(file: string, text: string): readonly string[] {
  const prose = text.replace(/^```.*?^```/gms, '');
  // What stands in code is no link.
  const links = [...prose.replace(/`[^`\n]+`/g, '').matchAll(/\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]+))?\)/g)].filter(
    ([, path, anchor]) => {
      const target = path === '' ? join(ROOT, file) : join(ROOT, dirname(file), path!);
      if (!existsSync(target)) return true;
      return anchor !== undefined && !anchorsOf(readFileSync(target, 'utf8')).includes(anchor);
    },
  );
  const paths = [...prose.matchAll(new RegExp(`\`((?:${FOLDERS})/[\\w./-]+)\``, 'g'))].filter(
    ([, path]) => !existsSync(join(ROOT, path!)),
  );
  return [...links, ...paths].map(([named]) => `${file}: ${named}`);
}

test('every file that a page names is there', () => {
  const tracked = execFileSync('git', ['ls-files', '*.md'], { cwd: ROOT, encoding: 'utf8' }).split('\n');
  const pages = tracked.filter((file) => file !== '' && existsSync(join(ROOT, file)));
  expect(pages).toContain('README.md');
  expect(pages.flatMap((file) => missingIn(file, readFileSync(join(ROOT, file), 'utf8')))).toEqual([]);
});

test.each([
  ['[a](src/nowhere.ts)', 1],
  ['[a](README.md#no-such-heading)', 1],
  ['`src/geometry/a.ts`', 1],
  ['[a](README.md#licence), [b](https://example.org/a), [c](#licence), `src/simulation/kernel`, `npm test`', 0],
])('%s', (text, missing) => {
  expect(missingIn('README.md', text)).toHaveLength(missing);
});
