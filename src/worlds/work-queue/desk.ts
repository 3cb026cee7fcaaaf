import { countedWere } from '../../simulation/scenarios/harm.ts';
import type { Desk } from '../shared/desk.ts';
import { aboutRun, backlogAlarm, duplicateAlarm, lossAlarm, RISING } from '../shared/deskAlarms.ts';
import { formatPercent, jobTimeSlider, loadSlider, lossSlider, parameterSlider } from '../shared/deskControls.ts';
import type { WorkQueueMetricId } from './metrics/index.ts';
import { listQueue } from './metrics/jobPlaces.ts';
import type { WorkQueue } from './types.ts';

export const desk: Desk<WorkQueue, WorkQueueMetricId> = {
  buttons: ['kill-worker'],
  sliders: [
    parameterSlider(
      { id: 'fails', label: 'Failure rate', parameter: 'failureProbability', format: formatPercent },
      { min: 0, max: 1, step: 0.05 },
    ),
    loadSlider({ min: 0.5, max: 6, step: 0.5 }),
    jobTimeSlider({ min: 500, max: 4_000, step: 250 }),
    lossSlider(),
  ],
  switches: [
    { id: 'retries', label: 'Retries with backoff', against: 'failures', values: { maxAttempts: [1, 5] } },
    { id: 'dlq', label: 'Dead-letter queue', against: 'lost jobs', values: { maxReceiveCount: [0, 5] } },
    { id: 'idempotent', label: 'Idempotent workers', against: 'duplicates', values: { idempotent: [false, true] } },
    { id: 'heartbeat', label: 'Timeout renewal', against: 'long jobs', values: { heartbeatMs: [0, 1_000] } },
    { id: 'workers', label: 'Twice the workers', against: 'a backlog', values: { workers: [4, 8] } },
  ],
  meters: [
    { label: 'Lost', metricId: 'lost', kind: 'total' },
    { label: 'Duplicates', metricId: 'duplicates', kind: 'total' },
    { label: 'Backlog', metricId: 'ready', kind: 'level' },
  ],
  alarms: [
    lossAlarm('lost'),
    duplicateAlarm('duplicates'),
    backlogAlarm('ready', 5),
    {
      metricId: 'deadLettered',
      when: RISING,
      isIntended: true,
      describe: (count) => `${countedWere(count, 'job')} just dead-lettered.`,
      findSubject: aboutRun,
    },
  ],
  externalKinds: ['producer', 'result-store'],
  queues: { kinds: ['broker', 'dead-letter-queue'], list: listQueue },
  dares: [
    'Lose a job without killing anything. Then stop the losses.',
    'Get a job done twice, although nothing fails.',
    'Fill the dead-letter queue, and get its jobs done.',
  ],
};
