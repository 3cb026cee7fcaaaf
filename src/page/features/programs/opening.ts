import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import { type Level, listEarlierLevels, type Program } from '#worlds/common/programs/program.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { runCode } from '../exercises/runCode.ts';

/* A level with an `opening` hides its rules until the learner has answered or skipped a question about a failing run. */

/** The seed of the run that a question is about. */
export const OPENING_SEED = 1;

type Progress = { readonly level: Level; readonly revealedLevels?: readonly string[] };

export const areRulesHidden = ({ level, revealedLevels }: Progress): boolean =>
  level.opening !== undefined && revealedLevels !== undefined && !revealedLevels.includes(level.id);

export const getShownTask = (state: Progress): Pick<Level, 'goal' | 'brief'> =>
  areRulesHidden(state) ? state.level.opening! : state.level;

/** Records the previous level's solution in this level, always in the browser. Returns a cancel function. */
export function recordExample(program: Program, level: Level, onRun: (run: ProgramRun) => void): () => void {
  const code = listEarlierLevels(program, level).at(-1)!.solution;
  allowCode(code);
  return runCode({ do: 'tape', exercise: program.id, level: level.id, code, of: OPENING_SEED }, (event) => {
    if (event.kind !== 'taped') return;
    // The editor has other code, so line numbers would mislead.
    const calls = event.run.calls.map((call) => ({ ...call, lines: [], caller: undefined }));
    onRun({ ...event.run, calls, warnings: [] });
  });
}
