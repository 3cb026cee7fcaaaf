import { type ChunkedVector, emptyVector } from '../simulation/kernel/chunkedVector.ts';
import type { Fold, Micros } from '../simulation/kernel/types.ts';
import type { Frame } from './types.ts';

/** How exactly it is known when two runs part: less than a pixel of the timeline. */
const STEP_MICROS: Micros = 50_000;

type Course = {
  /** Of who did what until now: reasons and counts aside, so that another rule with the same outcome is no difference. */
  readonly digest: number;
  /** The digest at the end of each step. */
  readonly steps: ChunkedVector<number>;
};

/** What happened to whom, so that two runs can be compared without their traces. */
export const course: Fold<Course> = {
  id: 'course',
  entryKinds: 'everything',
  start: { digest: 0, steps: emptyVector() },
  step({ digest, steps }, { kind, address, atMicros, data }) {
    const due = Math.floor(atMicros / STEP_MICROS);
    let closed = steps;
    while (closed.size < due) closed = closed.append(digest);
    return { digest: digestOf(`${atMicros} ${kind} ${address} ${data.to} ${data.itemId}`, digest), steps: closed };
  },
};

/** FNV-1a, going on from another text's. */
function digestOf(text: string, before: number): number {
  let digest = before ^ 0x811c9dc5;
  for (let at = 0; at < text.length; at++) digest = Math.imul(digest ^ text.charCodeAt(at), 0x01000193);
  return digest;
}

/** When the first thing happened that did not happen in the other run; undefined as long as both are alike. */
export function partedAt(first: Frame, second: Frame): Micros | undefined {
  const [a, b] = [first, second].map((frame) => frame.fold<Course | undefined>(course.id)?.steps);
  if (a === undefined || b === undefined) return undefined;
  const length = Math.min(a.size, b.size);
  // Once apart, digests stay apart.
  if (length === 0 || a.get(length - 1) === b.get(length - 1)) return undefined;
  let [alike, apart] = [-1, length - 1];
  while (apart - alike > 1) {
    const middle = Math.floor((alike + apart) / 2);
    if (a.get(middle) === b.get(middle)) alike = middle;
    else apart = middle;
  }
  return apart * STEP_MICROS;
}
