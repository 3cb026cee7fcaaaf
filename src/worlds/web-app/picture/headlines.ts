import { formatCounted } from '#common/format/format.ts';
import { round1 } from '#common/utils/math.ts';
import { FAULT_TONES } from '#engine/scene/bodies.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Alert, Recovery } from './alerts.ts';
import type { Headline } from './shapes/card.ts';

const PAST_FAULTS = { crashed: 'down', paused: 'frozen', slowed: 'slow' } as const;

function formatSeconds({ afterMicros }: Recovery): string {
  const seconds = afterMicros / MICROS_PER_SECOND;
  return `${seconds < 1 ? round1(seconds) : Math.round(seconds)} s`;
}

function describeRecovery(recovery: Recovery): string[] {
  const [was, time] = [`was ${PAST_FAULTS[recovery.from]}`, formatSeconds(recovery)];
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
      return { texts: ['came back empty', 'emptied'], notes: describeRecovery(alert.recovery) };
    case 'overloaded': {
      const { recovery } = alert;
      if (recovery === undefined) return { texts: ['overloaded'] };
      const back = `back after ${formatSeconds(recovery)} ${PAST_FAULTS[recovery.from]}`;
      return { texts: ['overloaded'], notes: [back, ...describeRecovery(recovery)] };
    }
    case 'import': {
      const notes = [`of ${formatCounted(alert.count, 'job')}`];
      if (alert.level !== 'past') return { texts: ['bulk import', 'import'], notes };
      return { texts: ['had a bulk import', 'had an import'], notes };
    }
    case 'spike': {
      const times = `${round1(alert.factor)}×`;
      if (alert.level !== 'past')
        return { texts: [`${times} traffic`, times], notes: ['a spike in traffic', 'traffic'] };
      return { texts: [`was ${times} traffic`, `was ${times}`], notes: ['the spike is over', 'spike over', 'traffic'] };
    }
  }
}

/** An alert in words. */
export function toHeadline(alert: Alert | undefined): Headline | undefined {
  if (alert === undefined) return undefined;
  const tone = alert.kind === 'fault' ? FAULT_TONES[alert.fault.kind] : 'suspect';
  return { level: alert.level, tone, ...getWords(alert) };
}
