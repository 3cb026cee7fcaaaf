import type { Program } from '../../worlds/shared/programs/program.ts';
import { runCode } from '../exercises/runCode.ts';
import { createProgramStore, type ProgramState, type ProgramStore, type Recorder } from './programStore.ts';

/** A store that records its runs in a Web Worker. Until it has `ranCode`, it only replays a scenario's tape. */
export function createWebWorkerStore(program: Program, initial: Partial<ProgramState>): ProgramStore {
  const record: Recorder = (level, of, onRun) => {
    const code = store.getState().ranCode;
    return runCode({ do: 'tape', exercise: program.id, level: level.id, code, of }, (event) => {
      if (event.kind === 'taped') onRun(event.run);
      if (event.kind !== 'mistake') return;
      store.setState(code === undefined ? { linkProblem: event.mistake.sentence } : { mistake: event.mistake });
    });
  };
  const store = createProgramStore(program, record, initial);
  return store;
}
