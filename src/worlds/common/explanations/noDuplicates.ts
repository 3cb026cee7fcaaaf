import { cite, type RunHistory } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';

/** It explains no single entry, so it fits every world. */
export type NoDuplicatesReason = Omit<Reason, 'entry'>;

export const toNoDuplicatesReason = (...sentences: Reason['sentences']): NoDuplicatesReason => ({
  kind: 'neutral',
  question: 'Why are there no duplicates?',
  sentences,
});

/** Undefined unless idempotency has kept a repeated result out of the album. */
export function explainIgnoredRepeat(run: RunHistory, noun = 'job'): NoDuplicatesReason | undefined {
  const repeat = run.last('duplicateRecognised');
  if (repeat === undefined) return undefined;
  return toNoDuplicatesReason(
    cite(`The album got another result of ${noun} ${repeat.data.itemId} ${timeLink(repeat)}.`, repeat),
    cite('Idempotency let it recognise the repeat, so it kept only the first result.'),
  );
}
