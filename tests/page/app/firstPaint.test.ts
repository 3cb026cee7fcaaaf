// @vitest-environment node
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resolveImport } from '../../support/architecture.ts';

const ROOT = join(import.meta.dirname, '../../..');

/** The static imports of a file, without type-only and lazy imports. */
function getStaticImports(file: string): string[] {
  // The build replaces a `.prepared.ts` module with the values it exports.
  if (!/\.tsx?$/.test(file) || file.endsWith('.prepared.ts')) return [];
  const source = readFileSync(join(ROOT, file), 'utf8');
  const statements = source.matchAll(/^(?:import|export) (?!type )[^;]*?from '([.#][^']+)';/gm);
  return [...statements].map(([, path]) => resolveImport(file, path!));
}

/** These files and their transitive static imports. */
function getReachableFiles(...files: string[]): Set<string> {
  const seen = new Set<string>();
  const pending = [...files];
  for (let file = pending.pop(); file !== undefined; file = pending.pop()) {
    if (seen.has(file)) continue;
    seen.add(file);
    pending.push(...getStaticImports(file));
  }
  return seen;
}

test('no world, scenario library or lesson is imported eagerly', () => {
  const reached = getReachableFiles('src/page/app/main.tsx', 'src/page/features/player/PlayerPage.tsx');
  expect(reached).toContain('src/worlds/registry/worldIndex.ts');
  expect(reached).toContain('src/page/features/player/Player.tsx');
  const lazyPatterns = [
    /^src\/worlds\/registry\/(worlds|library|explanations|harms|stages|lessons|exercises|workshops\/contents)\.ts$/,
    /^src\/worlds\/(?!registry\/)[\w-]+\//,
  ];
  expect([...reached].filter((file) => lazyPatterns.some((pattern) => pattern.test(file)))).toEqual([]);
});
