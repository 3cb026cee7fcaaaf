import type { Command } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { isSameRow, listMoves, MAX_COMBINED_MOVES, type Move } from '#runs/forks/help/moves.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getUsualParameters } from '../session/usualParameters.ts';

/** The moves that issue exactly these commands, if *What would help* could offer them together at the playhead. */
export function findMoves(
  state: Pick<SessionState, 'world' | 'frame' | 'opened' | 'scenario' | 'isPlayground'>,
  playground: Playground,
  commands: readonly Command[],
): readonly Move[] | undefined {
  const candidates = listMoves({ playground, world: state.world }, state.frame.view, getUsualParameters(state));
  if (commands.length === 0) return undefined;
  // One offer can undo all faults, however many they are.
  const repairs = candidates.filter(({ fault }) => fault !== undefined);
  return splitIntoMoves(commands, candidates, MAX_COMBINED_MOVES) ?? splitIntoMoves(commands, repairs, repairs.length);
}

function splitIntoMoves(
  commands: readonly Command[],
  candidates: readonly Move[],
  maxCount: number,
): readonly Move[] | undefined {
  if (commands.length === 0) return [];
  if (maxCount === 0) return undefined;
  for (const move of candidates) {
    const { length } = move.commands;
    if (sortedJson(commands.slice(0, length)) !== sortedJson(move.commands)) continue;
    const others = candidates.filter((other) => canCombine(move, other));
    const rest = splitIntoMoves(commands.slice(length), others, maxCount - 1);
    if (rest !== undefined) return [move, ...rest];
  }
  return undefined;
}

/** A fix is taken away only alone, or in exchange for another. */
function canCombine(a: Move, b: Move): boolean {
  const kinds = [a.kind, b.kind];
  return a !== b && !isSameRow(a, b) && (!kinds.includes('rollback') || kinds.includes('fix'));
}
