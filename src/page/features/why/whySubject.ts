import type { WhySubject } from '#engine/narration/why.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { getBands } from '../session/bands.ts';

/**
 * The default subject of "Why?": the selection, otherwise a missing leader, otherwise the invariant that broke last.
 */
export function getDefaultWhySubject(session: Session): WhySubject | undefined {
  const { selection, viewMicros, world, frame } = session.getState();
  if (selection !== undefined)
    return selection.kind === 'item' ? { kind: 'job', id: selection.id } : { kind: 'address', id: selection.id };
  const isLeaderless = getBands(world, frame).some(
    ({ kind, fromMicros, toMicros = Number.POSITIVE_INFINITY }) =>
      kind === 'nobody' && fromMicros <= viewMicros && viewMicros < toMicros,
  );
  if (isLeaderless) return { kind: 'noLeader' };
  let last: { readonly id: string; readonly atMicros: Micros } | undefined;
  for (const { id, verdict } of frame.invariants)
    if (verdict.kind === 'broken' && verdict.atMicros >= (last?.atMicros ?? 0))
      last = { id, atMicros: verdict.atMicros };
  return last && { kind: 'promise', id: last.id };
}
