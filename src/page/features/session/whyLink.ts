import type { Question } from '#engine/narration/why.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { AskedStatus } from '../../state/sidePanel/whyQuery.ts';

/** A link's `why` key: the topic, and when it was asked. The other times follow only where they differ from that. */
export function formatWhyLink(question: Question, status: AskedStatus | undefined, askedMicros: Micros): string {
  const times = [askedMicros, question.knownMicros, question.atMicros];
  while (times.length > 1 && times.at(-1) === askedMicros) times.pop();
  return `${formatTopic(question, status)}@${times.map(microsToMs).join('~')}`;
}

function formatTopic({ about, standsForRun }: Question, status: AskedStatus | undefined): string {
  if (status?.kind === 'score') return status.meterId ? `meter;${status.meterId}` : 'status';
  if (status) return 'status';
  const details = about.kind === 'run' ? [about.entryKind, about.harmId] : ['id' in about ? about.id : undefined];
  return [about.kind, ...details, standsForRun ? 'run' : undefined].join(';').replace(/;+$/, '');
}
