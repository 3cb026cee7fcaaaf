import { microsToMs } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';

/** When the case that a question is about began and ended. Both are the same for an event. */
export type Span = { readonly fromMicros: Micros; readonly toMicros: Micros };

/** The part of a long run that an answer is about. */
export type Period = { readonly sinceMs: number; readonly untilMs: number };

/** A period has at least this share of its length before the case, for its cause, and after it, for its consequences. */
const MARGIN_SHARE = 0.25;

/** The period of `lengthMicros` around a case, or a longer one if the case needs that. It ends by `knownMicros`. */
export function getPeriod({ fromMicros, toMicros }: Span, lengthMicros: Micros, knownMicros: Micros): Period {
  const marginMicros = Math.round(MARGIN_SHARE * lengthMicros);
  const untilMicros = Math.min(knownMicros, toMicros + marginMicros);
  const sinceMicros = Math.min(untilMicros - lengthMicros, fromMicros - marginMicros);
  return { sinceMs: Math.max(0, Math.floor(microsToMs(sinceMicros))), untilMs: microsToMs(untilMicros) };
}

export const instant = (atMicros: Micros): Span => ({ fromMicros: atMicros, toMicros: atMicros });
