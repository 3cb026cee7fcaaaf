// Helpers for comparing a commit with the working tree. Each side is bundled and runs in its own process.
import { fork, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';

export const ROOT = join(import.meta.dirname, '..');

export const LAST_RELEASE = { version: '1.13.0', commit: '350ce34d7' };

/**
 * Runs git in the project, and returns its output.
 * @param {string[]} args
 */
function git(...args) {
  const { status, stdout, stderr } = spawnSync('git', args, { cwd: ROOT, encoding: 'utf8' });
  if (status !== 0) throw new Error(`git ${args.join(' ')}: ${stderr.trim()}`);
  return stdout;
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
 * Shares the working tree's `node_modules` if the lockfiles match, and otherwise installs the commit's own.
 * @param {string} tree
 */
function installDependencies(tree) {
  const [ours, theirs] = [ROOT, tree].map(lockedDependencies);
  if (ours === theirs) return symlinkSync(join(ROOT, 'node_modules'), join(tree, 'node_modules'));
  // Vite's preview sets NODE_ENV, which would make npm leave out the tools.
  const { status } = spawnSync('npm', ['ci', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund'], {
    cwd: tree,
    stdio: ['ignore', 'ignore', 'inherit'],
    // On Windows, npm is a shell script, not an executable.
    shell: process.platform === 'win32',
  });
  if (status !== 0) throw new Error('The packages of the earlier version could not be fetched.');
}

/**
 * Checks out a commit with its dependencies in a temporary worktree, calls `use`, and removes the worktree.
 * @template T
 * @param {string} revision
 * @param {(tree: string, folder: string) => Promise<T>} use
 */
export async function withCommit(revision, use) {
  // Not below `node_modules`, where the build would take the commit's sources for a package.
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-beside-'));
  const tree = join(folder, 'tree');
  try {
    git('worktree', 'add', '--detach', tree, revision);
    installDependencies(tree);
    return await use(tree, folder);
  } finally {
    git('worktree', 'remove', '--force', tree);
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Bundles a checkout's own copy of a benchmark program and starts it. So two checkouts may differ in their folders and names, as long
 * as their programs exchange the same messages.
 * @param {string} tree
 * @param {string} program its path from the project's root
 * @param {string} file where the bundle goes
 */
export async function startSide(tree, program, file) {
  if (!existsSync(join(tree, program))) throw new Error(`That commit has no ${program}, so it can't be compared.`);
  const bundle = await rolldown({
    cwd: tree,
    input: join(tree, program),
    platform: 'node',
    logLevel: 'warn',
    plugins: [viteImportGlobPlugin({ root: tree })],
    // Earlier commits have their lessons in MDX.
    moduleTypes: { '.mdx': 'empty' },
    external: /\/lesson\/content\.ts$/,
  });
  await bundle.write({ file, format: 'esm', codeSplitting: false });
  await bundle.close();
  const child = fork(file, { execArgv: ['--expose-gc'] });
  return {
    /** @param {import('node:child_process').Serializable} request @returns {Promise<any>} */
    ask: (request) =>
      new Promise((resolve, reject) => {
        const ended = () => reject(new Error(`The side of ${tree} ended before it answered.`));
        child.once('exit', ended);
        child.once('message', (reply) => {
          child.off('exit', ended);
          resolve(reply);
        });
        child.send(request);
      }),
    stop: () => child.disconnect(),
  };
}

/** @param {readonly number[]} numbers */
export const median = (numbers) => numbers.toSorted((a, b) => a - b)[Math.floor(numbers.length / 2)] ?? Number.NaN;
