import { useMemo } from 'react';
import { useStore } from 'zustand';
import { findDiagnosis } from '#runs/grader/programs/diagnosis.ts';
import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import { isFreePlay } from '#worlds/common/programs/program.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { areRulesHidden } from './opening.ts';
import { hasStopped, type ProgramState, type ProgramStore, showsExample } from './programStore.ts';

function findRunToDiagnose(state: ProgramState): ProgramRun | undefined {
  const { run, level, stagedLevel, answer } = state;
  const isOwnRun = stagedLevel === level && !showsExample(state) && !hasStopped(state);
  // A diagnosis would give a question's answer away, or repeat its explanation.
  const isAskedAbout = areRulesHidden(state) || answer?.run === run;
  return isOwnRun && !isAskedAbout && !isFreePlay(level) ? run : undefined;
}

/** What goes wrong in the run on the stage. It doesn't wait for the playhead, so that the editor below it stays in place. */
export function useDiagnosis(store: ProgramStore): string | undefined {
  const run = useStore(store, findRunToDiagnose);
  const { world, starter } = store.program;
  return useMemo(() => run && findDiagnosis(getLoadedWorld(world)!, starter, run), [world, starter, run]);
}
