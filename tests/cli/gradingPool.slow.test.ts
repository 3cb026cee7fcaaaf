import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { createFileGrader } from '#cli/build/fileGrader.ts';
import { addRun, createGrade, toResults } from '#cli/build/grade.ts';
import { createGradingPool, type StartThread } from '#cli/build/gradingPool.ts';
import type { Compiler } from '#cli/build/language.ts';
import { findProgram } from '#worlds/registry/programs.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep pool '));
afterAll(() => rmSync(folder, { recursive: true }));

const worker = findProgram('worker')!;
/** Without checks, every run on the main thread passes. */
const level = { ...worker.levels[0]!, seedCount: 8, untilMs: 1_000, checks: [] };
const program = { ...worker, levels: [level] };

it.each([
  { threads: 'pass every run', answer: true, mainThreadRuns: 2 },
  { threads: 'fail a run', answer: false, mainThreadRuns: 8 },
  { threads: 'never answer', answer: undefined, mainThreadRuns: 8 },
])('the main thread does $mainThreadRuns runs if the others $threads', async ({ answer, mainThreadRuns }) => {
  const open = vi.fn(async () => ({ step: () => ({ calls: [] }), listWarnings: () => [], close() {} }));
  const close = async () => {};
  const compiler: Compiler = { notices: [], dependencies: [], compile: async () => ({ open, close }), close };
  const stop = vi.fn();
  const startThread = vi.fn<StartThread>((onAnswer) => ({
    post: () => answer !== undefined && onAnswer(answer),
    stop,
  }));
  const file = { program, name: 'worker.ts', path: join(folder, 'worker.ts') };
  writeFileSync(file.path, '');
  const grader = createFileGrader(file, compiler, createGradingPool(program, startThread, 2));
  for (const saves of [1, 2]) {
    await grader.grade();
    expect(toResults(grader.getState().grade)).toEqual({ [level.id]: 'passed' });
    expect(open).toHaveBeenCalledTimes(saves * mainThreadRuns);
  }
  await grader.close();
  expect(stop).toHaveBeenCalledTimes(startThread.mock.calls.length);
});

it('stops a busy thread at a save, and ignores its answers about the previous code', () => {
  const stop = vi.fn();
  const startThread = vi.fn<StartThread>(() => ({ post() {}, stop }));
  const pool = createGradingPool(program, startThread, 1);
  const grade = addRun(createGrade(program), level, undefined);
  pool.sendRuns('old', grade);
  const [answer] = startThread.mock.calls[0]!;
  answer(true);
  expect(pool.hasPassed(level, 8)).toBe(true);
  pool.reset();
  pool.sendRuns('new', grade);
  answer(true);
  expect(stop).toHaveBeenCalledOnce();
  expect([7, 8].filter((seed) => pool.hasPassed(level, seed))).toEqual([]);
});
