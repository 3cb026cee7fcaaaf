import type { Address, WorldView } from '../kernel/types.ts';

/**
 * The order in which a ring's members are cut off: those already isolated (or else `first`), then their neighbours
 * clockwise.
 */
export function getCutOffOrder(
  ring: readonly Address[],
  view: WorldView,
  first: Address | undefined,
): readonly Address[] {
  const isolated = getIsolated(ring, view);
  const start = ring.indexOf(isolated[0] ?? first ?? ring[0]!);
  const clockwise = [...ring.slice(start), ...ring.slice(0, start)];
  return [...isolated, ...clockwise.filter((address) => !isolated.includes(address))];
}

/** The range of the "Partition" slider: up to all but one member. */
export function cutOffRange(ring: readonly Address[], view: WorldView) {
  return { most: Math.max(0, ring.length - 1), of: ring.length, now: getIsolated(ring, view).length };
}

/** The members on the first side of the current partition. Scripts and actions list the smaller side first. */
function getIsolated(ring: readonly Address[], view: WorldView): readonly Address[] {
  const partition = view.rules().find((rule) => rule.kind === 'partition');
  const [small = []] = partition?.sides ?? [];
  return small.filter((address) => ring.includes(address));
}
