import type { Session } from '../../playback/session.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Scenario, Stop } from '../../simulation/scenarios/types.ts';
import { startEditingRemark } from '../panels/remarkStore.ts';
import { signed } from './own.ts';
import { plain } from './plain.ts';

/** As many stops as a scenario can have (`scenarios/shape.ts`). */
const REMARKS_MOST = 20;

/** The remark at a moment, whether it still holds or not. */
export const remarkAt = ({ stops = [] }: Scenario, micros: Micros): Stop | undefined =>
  stops.find(({ when }) => 'atMs' in when && msToMicros(when.atMs) === micros);

/** Lets somebody write a remark at the moment in view, or change the one that stands there. */
export function startWriting(session: Session): void {
  session.getState().pause();
  const { scenario, viewMicros } = session.getState();
  startEditingRemark(remarkAt(scenario, viewMicros)?.at ?? []);
}

/** Puts a remark at a moment, in the place of the one that stood there; an empty sentence only takes that away. */
export function putRemark(session: Session, atMicros: Micros, text: string, at: readonly string[]): void {
  const { scenario, write } = session.getState();
  const before = remarkAt(scenario, atMicros);
  const why = plain(text);
  const isSame = before?.why === why && !before.stale && String(before.at ?? []) === String(at);
  if (isSame || (before === undefined && why === '')) return;
  const others = (scenario.stops ?? []).filter((stop) => stop !== before);
  if (why !== '' && others.length >= REMARKS_MOST)
    return session.setState({ notice: `A run has room for ${REMARKS_MOST} remarks. Take one away first.` });
  const own = { when: { atMs: atMicros / 1_000 }, why, ...(at.length > 0 && { at }) };
  const stops = why === '' ? others : [...others, own];
  write({ ...signed(), stops: stops.length === 0 ? undefined : stops });
}
