import { useState } from 'react';
import { useStore } from 'zustand';
import { type Level, listEarlierLevels } from '#worlds/common/programs/program.ts';
import { BoltIcon } from '../../ui/index.ts';
import { setTool } from '../stage/tools/toolStore.ts';
import { Milestone } from './Ending.tsx';
import { hasOpened } from './levelVisits.ts';
import type { ProgramAction } from './nextAction.tsx';
import type { PageStore } from './pageStore.ts';
import { showsExample } from './programStore.ts';

/** Plays a level with the Kill tool on one of the program's processes. */
export function startBreaking({ program, selectLevel }: PageStore, level: Level): void {
  selectLevel(level);
  setTool('kill');
  document.querySelector<SVGElement>(`[data-address^="${program.processKind}"]`)?.focus();
}

/** The action and the banner of a milestone that the code has reached. Once the action is taken, the brief returns. */
export function useMilestone(store: PageStore) {
  const { program } = store;
  const state = useStore(store);
  const [hasPlayed, setPlayed] = useState(false);
  const play = program.milestonePlay;
  if (play === undefined || showsExample(state) || state.level.plan !== undefined) return undefined;

  const levels = listEarlierLevels(program, play);
  const last = levels.at(-1)!;
  const passes = state.mistake === undefined && levels.every(({ id }) => state.results[id] === 'passed');
  // The last fix may have been made in an earlier level.
  const isFurthest = hasOpened(program, state, last) && !hasOpened(program, state, play);
  if (!passes || (state.level !== last && !isFurthest)) return undefined;

  const perform = () => {
    setPlayed(true);
    startBreaking(store, play);
  };
  const action: ProgramAction = { label: play.title, icon: <BoltIcon />, perform };
  return {
    // Edited code needs *Run* first.
    action: state.code === state.ranCode ? action : undefined,
    banner: !hasPlayed && <Milestone store={store} passed={levels} />,
  };
}
