import { setImmediate, setTimeout } from 'node:timers/promises';
import { createStore } from 'zustand/vanilla';
import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import { describeEventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getLevelScenario, nameLevel, type ProgramRun, runProgram, toMistake } from '#runs/grader/programs/levels.ts';
import type { PlanResponse, ServedFile } from '#runs/grader/programs/servedFile.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { tryPlan } from '#runs/grader/search/tryPlan.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { Level } from '#worlds/common/programs/program.ts';
import { addRun, createGrade, findNextRun, type Grade } from './grade.ts';
import type { GradingPool } from './gradingPool.ts';
import type { CompiledProgram, Compiler, ProgramFile } from './language.ts';
import { readCode } from './sourceFiles.ts';

/** After a recording, the pool gets no work for this long, so that the page has a core to draw it. */
const DRAWING_MS = 200;

export type FileState = Pick<ServedFile, 'version' | 'code' | 'status' | 'mistake'> & { readonly grade: Grade };

export type FileGrader = ReturnType<typeof createFileGrader>;

type Recording = { readonly run: ProgramRun } | { readonly mistake: CodeError };

/** Throws any error again that is neither the learner's nor the file system's. */
export function describeError(error: unknown): CodeError {
  if (error instanceof EventLimitError) return { sentence: describeEventLimit(error) };
  const { code, path } = error as NodeJS.ErrnoException;
  if (path === undefined) return toMistake(error);
  return { sentence: code === 'ENOENT' ? `${path} doesn't exist.` : `${path} can't be read or written (${code}).` };
}

/** Compiles and grades the file's latest version, and records other runs of it in between. */
export function createFileGrader({ program, path }: ProgramFile, compiler: Compiler, pool?: GradingPool) {
  const noGrade = createGrade(program);
  // Start from the clock, so that versions don't repeat for a page that stays open across a restart.
  const store = createStore<FileState>(() => ({ version: Date.now(), code: '', status: 'compiling', grade: noGrade }));
  const { getState: get, setState: set } = store;
  let compiled: CompiledProgram | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  let pausedUntilMs = 0;
  let poolPausedUntilMs = 0;
  let isClosed = false;
  const { replays } = compiler;
  store.subscribe(({ grade, mistake }) => replays?.update(grade, mistake));

  const isCurrent = (version: number): boolean => !isClosed && get().version === version;

  /** Runs one task at a time, and skips those of an outdated version. */
  function enqueue<T>(version: number, task: () => Promise<T>): Promise<T | undefined> {
    const result = queue.then(() => (isCurrent(version) ? task() : undefined));
    queue = result.catch(() => {});
    return result;
  }

  /** Applies a task's changes before the next task begins. */
  const update = (version: number, task: () => Promise<Partial<FileState>>) =>
    enqueue(version, async () => {
      try {
        const changes = await task();
        if (isCurrent(version)) set(changes);
      } catch (error) {
        if (isCurrent(version)) set({ status: 'done', mistake: describeError(error), grade: noGrade });
      }
    });

  const run = (level: Level, scenario: Scenario, open = compiled!.open) =>
    runProgram(program, level, { ...scenario, code: get().code }, open);

  async function closeProgram(): Promise<void> {
    const previous = compiled;
    compiled = undefined;
    await previous?.close();
  }

  async function compile(): Promise<Partial<FileState>> {
    const { version, code } = get();
    await closeProgram();
    compiled = await compiler.compile(code, (listing) => {
      if (isCurrent(version) && listing !== code) set({ code: listing });
    });
    return { status: 'grading' };
  }

  async function gradeNextRun(): Promise<Partial<FileState>> {
    const { level, seed } = findNextRun(get().grade)!;
    if (performance.now() >= poolPausedUntilMs) pool?.sendRuns(get().code, get().grade);
    const open = replays?.record(level, seed, compiled!.open);
    try {
      const result = pool?.hasPassed(level, seed)
        ? undefined
        : await run(level, getLevelScenario(program, level, seed), open);
      const grade = addRun(get().grade, level, result);
      return { grade, status: findNextRun(grade) === undefined ? 'done' : 'grading' };
    } catch (error) {
      return { status: 'done', mistake: nameLevel(describeError(error), level), grade: noGrade };
    }
  }

  /** A run blocks the thread, so requests, saves and signals get their turn between two runs. */
  async function yieldToEventLoop(): Promise<void> {
    await setImmediate();
    while (performance.now() < pausedUntilMs) await setTimeout(pausedUntilMs - performance.now());
  }

  return {
    getState: get,
    subscribe: store.subscribe,
    findReplayAdvice: (runName?: string) => replays?.findAdvice(runName),
    pollFurtherFiles: () => compiler.pollFurtherFiles?.() ?? false,
    /** Reads the file again. Resolves once it is graded, or a later call has taken over. */
    async grade(): Promise<void> {
      const version = get().version + 1;
      pool?.reset();
      replays?.reset();
      try {
        set({ version, grade: noGrade, code: readCode(path), status: 'compiling', mistake: undefined });
      } catch (error) {
        return set({ version, grade: noGrade, status: 'done', mistake: describeError(error) });
      }
      await update(version, compile);
      while (isCurrent(version) && get().status === 'grading') {
        await yieldToEventLoop();
        await update(version, gradeNextRun);
      }
    },
    /** Never changes the grade, but a plan's failure is saved for the debugger. Undefined if the version is outdated. */
    record: (version: number, level: Level, scenario: Scenario) =>
      enqueue(version, async (): Promise<Recording> => {
        const { mistake } = get();
        if (mistake !== undefined) return { mistake };
        const recorder = level.plan && replays;
        try {
          const recorded = await run(level, scenario, recorder?.record(level, scenario.seed, compiled!.open));
          const harm = recorded.harms.find(Boolean);
          if (harm !== undefined) recorder?.saveBug(harm);
          return { run: recorded };
        } catch (error) {
          const runMistake = describeError(error);
          recorder?.saveBug(runMistake);
          return { mistake: runMistake };
        } finally {
          poolPausedUntilMs = performance.now() + DRAWING_MS;
        }
      }),
    /** Never changes the grade. Undefined if the version is outdated. */
    tryPlan: (version: number, plan: FaultPlan) =>
      enqueue(version, async (): Promise<PlanResponse> => {
        const { mistake, code } = get();
        return mistake === undefined ? { outcome: await tryPlan(program, plan, compiled!.open, code) } : { mistake };
      }),
    pauseGrading(ms: number): void {
      pausedUntilMs = performance.now() + ms;
    },
    async close(): Promise<void> {
      isClosed = true;
      pool?.close();
      // Closing the compiler aborts a compilation, which the queue would wait for.
      await Promise.all([compiler.close(), queue.then(closeProgram)]);
    },
  };
}
