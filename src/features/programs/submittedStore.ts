import { isCSharp } from '../../grader/csharpDetection.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import type { Level, Program } from '../../worlds/shared/programs/program.ts';
import { getShownSeed } from './programStore.ts';
import { createWebWorkerStore } from './webWorkerStore.ts';

export type SubmittedStore = ReturnType<typeof createSubmittedStore>;

/** Holds a participant's code on the wall. Nothing runs before `run`, and it stores no draft, version or progress. */
export function createSubmittedStore(program: Program, first: Level, code: string) {
  const store = createWebWorkerStore(program, {
    level: first,
    code,
    language: isCSharp(code) ? 'csharp' : 'typescript',
  });
  const { getState: get, setState: set } = store;

  return Object.assign(store, {
    kind: 'submitted' as const,
    run(): void {
      allowCode(code);
      set({ ranCode: code });
      store.showLevel(true);
      store.grade(code, first, (event) => {
        if (event.kind === 'mistake') set({ mistake: event.mistake });
        if (event.kind !== 'graded') return;
        const seed = getShownSeed(get());
        store.setResults(
          { ...get().results, [event.level]: event.failedSeed ?? 'passed' },
          { ...get().warnings, [event.level]: event.warnings },
        );
        if (getShownSeed(get()) !== seed) store.showLevel(true);
      });
    },
    /** Returns a function that stops all work. */
    start: () => () => {
      store.cancelRecording();
      store.cancelGrading();
    },
    selectLevel(level: Level): void {
      if (get().ranCode === undefined) return;
      set({ level, isHarmShown: false });
      store.showLevel(true);
    },
  });
}
