import { formatDuration } from '../../../format/format.ts';
import type { AnswerPeriod } from '../../../narration/fix.ts';

/**
 * The headings that say which part of the run the harm's numbers and the fixes' numbers cover. The harm needs none if it
 * is the whole run up to the playhead, and the fixes need none if their part is the same.
 */
export function describePeriods(period: AnswerPeriod, isAtPlayhead: boolean) {
  const { sinceMicros = 0, knownMicros, untilMicros } = period;
  const [since, known, until] = [sinceMicros, knownMicros, untilMicros].map(formatDuration);
  const hasOutlook = untilMicros > knownMicros;
  if (period.sinceMicros !== undefined)
    return {
      harm: sinceMicros > 0 || !isAtPlayhead ? `From ${since} to ${known}` : undefined,
      fixes: hasOutlook ? `Fixes, measured until ${until} if nothing else changes` : undefined,
    };
  const harm = hasOutlook ? `In the first ${known}` : `In the whole run of ${until}`;
  return {
    harm: isAtPlayhead ? undefined : harm,
    fixes: hasOutlook ? `Fixes, measured over the whole run of ${until}` : undefined,
  };
}
