import type { SessionState } from '../../../playback/types.ts';
import type { FixComparison } from '../../../scene/result/actionSummary/actionSummary.ts';
import { describeChoice } from '../../../simulation/scenarios/fixRows.ts';
import { applyTerms } from '../../../simulation/scenarios/terms.ts';
import { formatList } from '../../../utils/text.ts';
import type { TwinReading } from '../twin/twinReading.ts';

/** The twin as *Result* shows it, with the line of the harm that is charted. */
export function toFixComparison(twin: TwinReading, { world, otherActors }: SessionState, harmId = ''): FixComparison {
  const { change, text, twinSamples } = twin;
  const changes = change.rows.map(describeChoice);
  return {
    atMicros: change.atMicros,
    action: `${otherActors?.get(change.atMicros) ?? 'You'} ${applyTerms(world, formatList(changes))}`,
    change: text.change,
    // Without a gain, the price is all that the change did.
    effect: `${text.effect}. ${twin.hasHelped ? '' : text.detail}`.trim(),
    lengthMicros: twin.end && twinSamples.at(-1)!.atMicros - twinSamples[0]!.atMicros,
    label: twin.addsFix ? 'Without the fix' : 'With the fix',
    line: twinSamples.map(({ atMicros, values }) => ({ atMicros, count: values.get(harmId) ?? 0 })),
  };
}
