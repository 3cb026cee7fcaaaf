import type { WorldTypes } from '#engine/simulation/kernel/types.ts';
import { FREE_PLAY_ID, type Level } from './program.ts';

/** It has the last level's solution. `untilMs` must leave the last job its whole time limit. */
export const createFreePlay = <W extends WorldTypes>(
  levels: readonly Level<W>[],
  run: Pick<Level<W>, 'untilMs' | 'parameters' | 'checks' | 'opensAtMs'>,
): Level<W> => ({
  ...levels.at(-1)!,
  ...run,
  id: FREE_PLAY_ID,
  title: 'Free play',
  brief: 'Nothing goes wrong in this run unless you cause it. Try to break your program.',
  goal: 'Try to break your program.',
  idea: 'No program survives every fault. For example, a service might never come back.',
  seedCount: 1,
  introduces: [],
  rules: undefined,
  opening: undefined,
  atWork: undefined,
  milestone: undefined,
  getParameters: () => ({}),
  getScript: () => [],
  direct: undefined,
});
