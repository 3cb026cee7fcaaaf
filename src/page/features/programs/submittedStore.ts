import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { refuse } from '#engine/simulation/scenarios/validation.ts';
import { isCSharp } from '#runs/grader/csharpDetection.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { type LinkedRun, readProgramLink } from '../../state/programLink.ts';
import { splitFragment } from '../../state/route.ts';
import type { ShownProgram } from '../presenter/shownProgram.ts';
import { getShownSeed } from './programStore.ts';
import { createWebWorkerStore } from './webWorkerStore.ts';

export type SubmittedStore = ReturnType<typeof createSubmittedStore>;

/** A participant's recording passes a link's checks, and must carry the code that is shown beside it. */
function readRecording(program: Program, link: string, code: string): Checked<LinkedRun> {
  const run = readProgramLink(getLoadedWorld(program.world)!, program, splitFragment(link).query);
  if (!run.ok) return run;
  if (run.value.problem !== undefined) return refuse('link', run.value.problem);
  return run.value.scenario.code === code ? run : refuse('link', 'the link has no recording of this code');
}

/** `passed` includes the levels of earlier versions, so the latest failure ends it. */
function listStillPassed({ levels }: Program, { passed, failure }: ShownProgram): readonly string[] {
  const ids = levels.map(({ id }) => id);
  if (failure === undefined) return ids.filter((id) => passed.includes(id));
  // A failure without a level is an error in the code, which then passes nothing.
  if (failure.level === undefined) return [];
  const failedIndex = ids.indexOf(failure.level);
  return ids.filter((id, index) => index < failedIndex && passed.includes(id));
}

/**
 * Holds a participant's code on the projector. Nothing runs before `run`, and it stores no draft, version or progress. C# can't
 * run here, so it has its author's levels and recording instead.
 */
export function createSubmittedStore(program: Program, first: Level, shown: ShownProgram) {
  const { code, link } = shown;
  const language = link !== undefined || isCSharp(code) ? 'csharp' : 'typescript';
  const recording = link === undefined ? undefined : readRecording(program, link, code);
  const passedLevels = language === 'csharp' ? listStillPassed(program, shown) : [];
  const store = createWebWorkerStore(program, {
    level: recording?.ok ? recording.value.level : first,
    code,
    language,
    passedLevels,
    results: Object.fromEntries(passedLevels.map((id) => [id, 'passed'])),
    linkProblem: recording?.ok === false ? recording.problem.sentence : undefined,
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
    start(): () => void {
      if (recording?.ok) store.playRecording(recording.value.scenario);
      return () => {
        store.cancelRecording();
        store.cancelGrading();
      };
    },
    selectLevel(level: Level): void {
      if (get().ranCode === undefined) return;
      set({ level, isHarmShown: false });
      store.showLevel(true);
    },
  });
}
