import { formatCounted } from '../../format/format.ts';
import type { Desk } from '../shared/desk.ts';
import { aboutRun, backlogAlarm, duplicateAlarm } from '../shared/deskAlarms.ts';
import { jobTimeSlider, loadSlider, parameterSlider } from '../shared/deskControls.ts';
import type { SharedStateMetricId } from './metrics/index.ts';
import type { SharedState } from './types.ts';

export const desk: Desk<SharedState, SharedStateMetricId> = {
  buttons: ['kill-app'],
  sliders: [
    parameterSlider(
      { id: 'apps', label: 'App instances', parameter: 'apps', format: String },
      { min: 1, max: 3, step: 1 },
    ),
    loadSlider({ min: 0.1, max: 2, step: 0.1 }),
    jobTimeSlider({ min: 500, max: 6_000, step: 250 }),
  ],
  switches: [
    {
      id: 'conditional',
      label: 'Conditional claim',
      against: 'races',
      values: { claiming: ['readThenWrite', 'conditional'] },
    },
    { id: 'claim-timeout', label: 'Claim timeout', against: 'a crashed app', values: { claimTimeoutMs: [0, 4_000] } },
    { id: 'idempotent', label: 'Idempotent results', against: 'duplicates', values: { idempotent: [false, true] } },
  ],
  meters: [
    { label: 'Duplicates', metricId: 'duplicates', kind: 'total' },
    { label: 'Orphaned', metricId: 'forgotten', kind: 'level' },
    { label: 'Backlog', metricId: 'unfinished', kind: 'level' },
  ],
  alarms: [
    duplicateAlarm('duplicates'),
    {
      metricId: 'forgotten',
      when: { kind: 'atLeast', threshold: 1 },
      describe: (count) => `${formatCounted(count, 'job')} will never be done.`,
      findSubject: aboutRun,
    },
    backlogAlarm('unfinished', 3),
  ],
  externalKinds: ['producer', 'result-store'],
  dares: [
    'Get a job done twice without a crash.',
    'Leave a job stuck for ever. Then free it.',
    'Clear a backlog without any duplicate.',
  ],
};
