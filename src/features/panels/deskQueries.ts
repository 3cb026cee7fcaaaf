import type { Diagnosis, Scope } from '../../narration/fix.ts';
import type { Session } from '../../playback/session.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { getDesk } from '../../state/worldModules.ts';
import { getDeskScope, toDeskDiagnosis } from './deskAnswers.ts';

/** The scope of a question that knows the run up to the playhead or the frontier. Undefined without the desk. */
export function getScope(session: Session, knownMicros: Micros): Scope | undefined {
  const { hasDesk, world, scenario, frame, frontier, frontierMicros } = session.getState();
  const { view } = knownMicros === frontierMicros ? frontier : frame;
  return hasDesk ? getDeskScope(getDesk(world.id), world, scenario, view) : undefined;
}

/** An answer or a report as the page shows it. */
export function forDesk<T extends { readonly failures?: readonly Diagnosis[] }>(session: Session, answer: T): T {
  const { hasDesk, world } = session.getState();
  if (!hasDesk || answer.failures === undefined) return answer;
  return { ...answer, failures: answer.failures.map((failure) => toDeskDiagnosis(failure, getDesk(world.id), world)) };
}
