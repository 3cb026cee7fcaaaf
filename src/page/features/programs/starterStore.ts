import type { Level, Program } from '#worlds/common/programs/program.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { readReloadedRun } from './reloadedRun.ts';
import { type StarterRecording, toRecordedScenario } from './starterRecordings.ts';
import { createWebWorkerStore } from './webWorkerStore.ts';

export type StarterStore = ReturnType<typeof createStarterStore>;

/**
 * Plays the starter on a level whose first seed it fails. It grades nothing, and leaves the user's draft alone. C# can't
 * run here, so it plays a `recording`, which takes no faults.
 */
export function createStarterStore(program: Program, level: Level, recording?: StarterRecording) {
  const source = recording
    ? { code: recording.code, language: 'csharp' as const }
    : { code: program.starter, ranCode: program.starter };
  const reloadedRun = recording ? undefined : readReloadedRun(program);
  const played = recording ? { ...program, starter: recording.code } : program;
  const store = createWebWorkerStore(played, { level, ...source, results: { [level.id]: 1 } });

  function watch(): void {
    if (recording) store.playRecording(toRecordedScenario(program, level, recording));
    else store.showLevel(true);
  }

  return Object.assign(store, {
    kind: 'starter' as const,
    watch,
    /** Returns a function that stops all work. */
    start(): () => void {
      allowCode(program.starter);
      if (reloadedRun) store.showOwnRun(reloadedRun);
      else watch();
      return store.cancelRecording;
    },
  });
}
