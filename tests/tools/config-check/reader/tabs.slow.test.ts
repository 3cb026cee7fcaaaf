import { afterEach, expect, test, vi } from 'vitest';
import { Lexer } from 'yaml';
import { checkFiles } from './checkFiles.ts';

afterEach(() => vi.restoreAllMocks());

const POD = `kind: Pod
spec:
  containers:
    - name: app
      image: app
      args: [
        a, b
      ]
      command:
      - sh
      - -c
      - |
        sidekiq \\
          -t 40 # note: a
  terminationGracePeriodSeconds: 60
`;

test.each([
  ['two spaces', POD.replace(/^( {2})+/gm, (indent) => '\t'.repeat(indent.length / 2))],
  ['four spaces', POD.replace(/^ {4}/gm, '\t')],
  ['eight spaces', POD.replace(/^ {8}/gm, '\t')],
  ['the indentation of one line', POD.replace('      image', '\t  image')],
])('reads YAML with tabs for %s', (_, text) => {
  expect(checkFiles(text)).toMatchObject({
    subjects: [{ settings: { gracePeriodMs: 60_000, shutdownTimeoutMs: 40_000 } }],
    refusals: [],
  });
});

test('a list can’t follow a key that has a value, which rules out the narrower tabs', () => {
  const text =
    'kind: Pod\nspec:\n  terminationGracePeriodSeconds: 60\n  containers:\n\t- image: a\nmetadata:\n  name: b\n';
  expect(checkFiles(text.replace(/^ {2}/gm, '    ')).subjects).toMatchObject([{ settings: { gracePeriodMs: 60_000 } }]);
});

const fill = (unit: string) => unit.repeat(1_000_000 / unit.length);

test.each([
  ['a tab at its end', `a:\n${fill('  - x\n')}\tb: 1\n`],
  ['a long list', `a:\n\tb: [${fill('a,')}]\n`],
  ['an error in each character', `a:\n\tb: [${fill(',').slice(750_000)}]\n`],
  ['an error in each line', `a:\n \tb: 1\n${fill('- abcdefghijklmnopqr\n')}`],
])('parses a large file with %s at most twice', (_, text) => {
  const lex = vi.spyOn(Lexer.prototype, 'lex');
  expect(checkFiles(text).refusals).toHaveLength(1);
  expect(lex.mock.calls.length).toBeLessThanOrEqual(2);
});

test('reads 1 MB of ordinary manifests', () => {
  const service =
    'kind: Service\nmetadata:\n  name: shop\n  labels:\n    app: shop\nspec:\n  ports:\n    - port: 80\n---\n';
  expect(checkFiles(service.repeat(1_000_000 / service.length) + POD)).toMatchObject({ subjects: [{}], refusals: [] });
});
