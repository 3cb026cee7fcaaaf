// A commit beside the working tree: both are bundled and run by turns, each in a process of its own.
import { fork, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';

export const ROOT = join(import.meta.dirname, '..');

/** @param {string[]} args */
function git(...args) {
  const { status, stderr } = spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' });
  if (status !== 0) throw new Error(`git ${args.join(' ')}: ${stderr.trim()}`);
}

/**
 * The lockfile without the project's own entry, whose version changes with each release.
 * @param {string} folder
 */
function lockedDependencies(folder) {
  const { '': _, ...dependencies } = JSON.parse(readFileSync(join(folder, 'package-lock.json'), 'utf8')).packages;
  return JSON.stringify(dependencies);
}

/**
 * A commit with other packages than the working tree gets its own; else both share them.
 * @param {string} tree
 */
function bringPackages(tree) {
  const [ours, theirs] = [ROOT, tree].map(lockedDependencies);
  if (ours === theirs) return symlinkSync(join(ROOT, 'node_modules'), join(tree, 'node_modules'));
  const { status } = spawnSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund'], {
    cwd: tree,
    stdio: ['ignore', 'ignore', 'inherit'],
    // On Windows npm is no program, but a script for the shell.
    shell: process.platform === 'win32',
  });
  if (status !== 0) throw new Error('The packages of the earlier version could not be fetched.');
}

/**
 * Lends a folder with the files of a commit, ready to be run, and takes it back.
 * @template T
 * @param {string} revision
 * @param {(tree: string, folder: string) => Promise<T>} use
 */
export async function withCommit(revision, use) {
  const cache = join(ROOT, 'node_modules/.cache');
  mkdirSync(cache, { recursive: true });
  const folder = mkdtempSync(join(cache, 'beside-'));
  const tree = join(folder, 'tree');
  try {
    git('worktree', 'add', '--detach', tree, revision);
    bringPackages(tree);
    // Version 1.0.0 had its list of worlds elsewhere.
    const list = join(tree, 'src/worlds/released.ts');
    if (!existsSync(list)) {
      mkdirSync(join(tree, 'src/worlds'), { recursive: true });
      writeFileSync(list, "export * from '../scenarios/released.ts';\n");
    }
    return await use(tree, folder);
  } finally {
    git('worktree', 'remove', '--force', tree);
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * A process that answers questions with the sources of a folder. The program is that of the working tree on both sides.
 * @param {string} tree
 * @param {string} program its path from the project's root
 * @param {string} file where the bundle goes
 */
export async function startSide(tree, program, file) {
  if (tree !== ROOT) cpSync(join(ROOT, program), join(tree, program));
  const bundle = await rolldown({
    cwd: tree,
    input: join(tree, program),
    platform: 'node',
    logLevel: 'warn',
    plugins: [viteImportGlobPlugin({ root: tree })],
    // Earlier commits have their lessons in MDX.
    moduleTypes: { '.mdx': 'empty' },
    external: /\/lesson\/words\.ts$/,
  });
  await bundle.write({ file, format: 'esm', codeSplitting: false });
  await bundle.close();
  const child = fork(file, { execArgv: ['--expose-gc'] });
  return {
    /** @param {import('node:child_process').Serializable} question @returns {Promise<any>} */
    ask: (question) =>
      new Promise((resolve, reject) => {
        const ended = () => reject(new Error(`The side of ${tree} ended before it answered.`));
        child.once('exit', ended);
        child.once('message', (answer) => {
          child.off('exit', ended);
          resolve(answer);
        });
        child.send(question);
      }),
    stop: () => child.disconnect(),
  };
}

/** @param {readonly number[]} numbers */
export const median = (numbers) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? Number.NaN;
