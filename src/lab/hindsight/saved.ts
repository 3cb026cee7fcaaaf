import type { Scenario, World } from '../../scenarios/types.ts';
import { countParts, findIn, type Part, rowsThatCount } from './parts.ts';
import type { Row } from './row.ts';

/** Answers "What would have saved it?". Yields each fix as soon as it is found, and none if the invariant holds. */
export function* saved(scenario: Scenario, world: World, promise: string): Generator<Row> {
  const count = countParts(scenario, world);
  if (count === 0) return;
  const runPart = findIn(scenario, world, promise);
  const parts: Part[] = [];
  let yielded = 0;
  while (parts.length < count) {
    parts.push(runPart(parts.length));
    const { rows, isOver } = rowsThatCount(parts, count);
    yield* rows.slice(yielded);
    if (isOver) return;
    yielded = rows.length;
  }
}
