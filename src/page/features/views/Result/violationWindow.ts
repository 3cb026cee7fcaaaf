import type { ViolationWindow } from '#engine/simulation/invariants/checker.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { Frame } from '#runs/playback/types.ts';

/** The operations that have contradicted each other by this frame, if a violated invariant can name them. */
export function findViolationWindow({ checkers }: World, frame: Frame): ViolationWindow | undefined {
  const violated = frame.invariants.filter(({ verdict }) => verdict.kind === 'broken').map(({ id }) => id);
  const checker = checkers.find(({ id, findWindow }) => findWindow !== undefined && violated.includes(id));
  return checker?.findWindow?.(frame.fold(checker.id));
}
