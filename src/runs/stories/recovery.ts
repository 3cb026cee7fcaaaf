import { MIN_DONE_GAP } from '../forks/comparison.ts';
import { listMoves, type Move } from '../forks/help/moves.ts';
import type { Replays } from './replays.ts';
import { countWorkAhead, endsIdle } from './stoppage.ts';

/** What gets stopped work going again, if it's done when the story ends. */
export type Recovery = {
  readonly moves: readonly Move[];
  /** The work done in a look ahead with them. */
  readonly doneCount: number;
  /** More instances, if those do it too. */
  readonly alternative: Move | undefined;
};

/** Fewer repairs do as well if they get this share of the work done. */
const MIN_EQUAL_SHARE = 0.9;
/** Each needs a look ahead. */
const MAX_TRIED_MOVES = 6;

/** The fewest repairs that do as well as all of them, or else one fix or more instances. */
export function findRecovery(replays: Replays): Recovery | undefined {
  const { run, actual } = replays;
  function countDone(moves: readonly Move[]): number {
    const ahead = replays.lookAheadAfter(actual, moves);
    return ahead && !endsIdle(replays, ahead) ? countWorkAhead(replays, actual, ahead) : 0;
  }
  const resumesWork = (move: Move) => countDone([move]) >= MIN_DONE_GAP;
  const moves = listMoves(run, replays.read(actual.last).view, actual.parameters);
  const capacity = moves.find(({ kind }) => kind === 'capacity');
  const alternative = capacity && resumesWork(capacity) ? capacity : undefined;

  let repairs = moves.filter(({ kind, fault }) => kind === 'repair' && fault !== undefined);
  let doneCount = repairs.length > 0 ? countDone(repairs) : 0;
  if (doneCount < MIN_DONE_GAP) {
    const others = moves.filter(({ kind, fault }) => kind === 'fix' || (kind === 'repair' && fault === undefined));
    const move = alternative ?? others.slice(0, MAX_TRIED_MOVES).find(resumesWork);
    return move && { moves: [move], doneCount: countDone([move]), alternative: undefined };
  }
  for (const repair of repairs.slice(-MAX_TRIED_MOVES).toReversed()) {
    const fewer = repairs.filter((other) => other !== repair);
    const count = fewer.length > 0 ? countDone(fewer) : 0;
    // A slider that only slows the work down is no part of the outage.
    if (count >= (repair.slider ? MIN_DONE_GAP : MIN_EQUAL_SHARE * doneCount)) [repairs, doneCount] = [fewer, count];
  }
  return { moves: repairs, doneCount, alternative };
}
