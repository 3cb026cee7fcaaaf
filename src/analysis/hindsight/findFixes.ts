import type { Scenario, World } from '../../simulation/scenarios/types.ts';
import type { Fix } from './fix.ts';
import { countSearchParts, createSearchPartRunner, type SearchPart, selectFixes } from './searchParts.ts';

/** Answers "What would have saved it?". Yields each fix as soon as it is found, and none if the invariant holds. */
export function* findFixes(scenario: Scenario, world: World, invariantId: string): Generator<Fix> {
  const count = countSearchParts(scenario, world);
  if (count === 0) return;
  const runPart = createSearchPartRunner(scenario, world, invariantId);
  const parts: SearchPart[] = [];
  let yielded = 0;
  while (parts.length < count) {
    parts.push(runPart(parts.length));
    const { rows, isOver } = selectFixes(parts, count);
    yield* rows.slice(yielded);
    if (isOver) return;
    yielded = rows.length;
  }
}
