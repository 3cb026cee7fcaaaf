import { formatTime } from '../format/clock.ts';
import { formatDuration } from '../format/duration.ts';
import { formatCounted } from '../format/format.ts';
import { formatFactor } from '../format/inWords.ts';
import type { ProcessView } from '../simulation/kernel/types.ts';

const STOPS = { exited: 'It stopped after SIGTERM. ', killed: 'It was killed at the end of its grace period. ' };

/** Describes a process that is down. */
export const describeDown = ({ stop, refusesConnections }: ProcessView): string =>
  `${stop === undefined ? '' : STOPS[stop]}${refusesConnections ? 'Its machine is up but refuses connections. ' : ''}Its memory is gone, but the data on its disk is still there.`;

/** Sentences on a process's signal and grace period, its restart, and its version. */
export function describePlannedStop(process: ProcessView): readonly string[] {
  const { status, termination, restartAtMicros, version, isOutdated } = process;
  const sentences: string[] = [];
  if (termination !== undefined) {
    const { sinceMicros, deadlineMicros } = termination;
    const limit =
      deadlineMicros === undefined
        ? 'It may take as long as it needs.'
        : `Unless it stops first, it will be killed at ${formatTime(deadlineMicros)}.`;
    sentences.push(`It was told to stop at ${formatTime(sinceMicros)}. ${limit}`);
  }
  if (status === 'crashed' && restartAtMicros !== undefined)
    sentences.push(`It restarts at ${formatTime(restartAtMicros)}.`);
  if (version !== undefined) sentences.push(`It has version ${version}, the ${isOutdated ? 'old' : 'new'} one.`);
  return sentences;
}

/** Describes anything unusual about a process: held messages, a pause, a slowdown, clock skew. */
export function describeAnomalies({ heldCount, pausedUntilMicros, slowFactor, clock }: ProcessView): readonly string[] {
  const errorMicros = clock.readingMicros - clock.anchorMicros;
  return [
    ...(heldCount > 0
      ? [`${formatCounted(heldCount, 'message or timer is waiting', 'messages and timers are waiting')} for it.`]
      : []),
    ...(pausedUntilMicros !== undefined ? [`It wakes up at ${formatTime(pausedUntilMicros)}.`] : []),
    ...(slowFactor !== 1 ? [`Its work takes ${formatFactor(slowFactor)} as long.`] : []),
    ...(errorMicros !== 0
      ? [`Its clock was set ${formatDuration(Math.abs(errorMicros))} ${errorMicros > 0 ? 'ahead' : 'back'}.`]
      : []),
    ...(clock.ratePpm !== 1_000_000 ? [`Its clock runs at ${clock.ratePpm / 1_000_000} times the true speed.`] : []),
  ];
}
