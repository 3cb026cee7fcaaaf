import type { CodeEvent } from '#runs/grader/messages.ts';
import type { Level, Program } from '#worlds/common/programs/program.ts';
import { runCode } from '../exercises/runCode.ts';
import { gradeLevels } from './gradingPool.ts';
import { createProgramStore, type ProgramState, type ProgramStore, type Recorder } from './programStore.ts';

/** From a recording's arrival to its picture on the screen, with a margin for a slow device. */
const DRAWING_MS = 200;

/** A store that records and grades in Web Workers. Until it has `ranCode`, it only replays a scenario's tape. */
export function createWebWorkerStore(program: Program, initial: Partial<ProgramState>) {
  let cancelGrading = () => {};
  let onRecorded = () => {};

  const record: Recorder = (level, of, onRun) => {
    const code = store.getState().ranCode;
    return runCode({ do: 'tape', exercise: program.id, level: level.id, plan: level.plan, code, of }, (event) => {
      if (event.kind === 'taped') onRun(event.run);
      if (event.kind === 'over') onRecorded();
      if (event.kind !== 'mistake') return;
      if (code === undefined) store.setState({ linkProblem: event.mistake.sentence });
      else store.showMistake(level, of, event.mistake);
    });
  };
  const store: ProgramStore = createProgramStore(program, record, initial);

  return Object.assign(store, {
    /** Cancels the previous grading. Ask for the run to show first: most workers wait for its picture. */
    grade(code: string, shownLevel: Level, onEvent: (event: CodeEvent) => void): void {
      const pictureShown = new Promise<void>((resolve) => {
        onRecorded = () => setTimeout(resolve, DRAWING_MS);
      });
      cancelGrading();
      // A plan is no level, and has no grade.
      const firstLevel = shownLevel.plan === undefined ? shownLevel : program.levels[0]!;
      cancelGrading = gradeLevels({ program, code, firstLevel, pictureShown }, onEvent);
    },
    cancelGrading: () => cancelGrading(),
  });
}
