import { formatCounted } from '#common/format/format.ts';
import { round1 } from '#common/utils/math.ts';
import { FAULT_TONES } from '#engine/scene/bodies.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Alert, Recovery } from './alerts.ts';
import type { Headline } from './shapes/card.ts';

const PAST_FAULTS = { crashed: 'down', paused: 'frozen', slowed: 'slow' } as const;

function describeRecovery({ from, afterMicros }: Recovery): string[] {
  const seconds = afterMicros / MICROS_PER_SECOND;
  const time = `${seconds < 1 ? round1(seconds) : Math.round(seconds)} s`;
  const was = `was ${PAST_FAULTS[from]}`;
  return [`${was} for ${time}`, `${was} ${time}`, was];
}

function getWords(alert: Alert): Pick<Headline, 'texts' | 'notes'> {
  switch (alert.kind) {
    case 'fault':
      return { texts: alert.fault.kind === 'slow' ? ['slow'] : alert.fault.labels };
    case 'hanging':
      return { texts: ['hangs'] };
    case 'backlog':
      return { texts: ['long backlog', 'backlog'] };
    case 'recovered':
      return { texts: describeRecovery(alert.recovery), notes: ['has recovered', 'recovered'] };
    case 'emptied':
      return { texts: ['came back empty', 'back empty', 'emptied'], notes: describeRecovery(alert.recovery) };
    case 'overloaded':
      if (alert.recovery === undefined) return { texts: ['overloaded'] };
      return { texts: describeRecovery(alert.recovery), notes: ['back, but overloaded', 'now overloaded'] };
    case 'import': {
      const notes = [`of ${formatCounted(alert.count, 'job')}`];
      if (!alert.isOver) return { texts: ['bulk import', 'import'], notes };
      return { texts: ['had a bulk import', 'had an import'], notes };
    }
    case 'spike': {
      const times = `${round1(alert.factor)}×`;
      if (!alert.isOver) return { texts: [`${times} traffic`, times], notes: ['a spike in traffic', 'traffic'] };
      return { texts: [`${times} traffic`, `was ${times}`], notes: ['the spike is over', 'traffic'] };
    }
  }
}

/** An alert in words. */
export function toHeadline(alert: Alert | undefined): Headline | undefined {
  if (alert === undefined) return undefined;
  const tone = alert.kind === 'fault' ? FAULT_TONES[alert.fault.kind] : 'suspect';
  return { level: alert.level, tone, ...getWords(alert) };
}
