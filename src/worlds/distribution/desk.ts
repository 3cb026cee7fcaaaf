import { formatCounted } from '../../format/format.ts';
import { countedWere } from '../../simulation/scenarios/harm.ts';
import type { Desk } from '../shared/desk.ts';
import { aboutRun, backlogAlarm, lossAlarm, RISING } from '../shared/deskAlarms.ts';
import { loadSlider } from '../shared/deskControls.ts';
import type { DistributionMetricId } from './metrics/index.ts';
import type { Distribution } from './types.ts';

export const desk: Desk<Distribution, DistributionMetricId> = {
  buttons: ['kill-worker'],
  sliders: [
    loadSlider({ min: 0.5, max: 8, step: 0.5 }),
    {
      id: 'slow',
      label: 'Slow worker',
      read(view) {
        const worker = view.process('worker-3');
        return worker && { value: worker.slowFactor, min: 1, max: 8, step: 1 };
      },
      format: (factor) => (factor === 1 ? 'none' : `${factor}×`),
      command: (factor) => ({ do: 'slow', target: 'worker-3', factor }),
    },
    {
      id: 'broken',
      label: 'Failing workers',
      parameter: 'brokenWorkers',
      read: ({ parameters }) => ({ value: parameters.brokenWorkers.length, min: 0, max: 3, step: 1 }),
      format: (count) => (count === 0 ? 'none' : String(count)),
      command: (count) => ({ do: 'set', parameter: 'brokenWorkers', value: [2, 4, 1].slice(0, count).toSorted() }),
    },
  ],
  switches: [
    {
      id: 'least-busy',
      label: 'Least outstanding requests',
      against: 'a slow worker',
      values: { dispatchPolicy: ['roundRobin', 'leastBusy'] },
    },
    { id: 'health', label: 'Health checks', against: 'a crashed worker', values: { healthCheckMs: [0, 1_000] } },
    { id: 'breaker', label: 'Circuit breaker', against: 'failures', values: { breakerFailures: [0, 2] } },
    { id: 'limit', label: 'Load shedding', against: 'overload', values: { openJobsLimit: [0, 8] } },
  ],
  meters: [
    { label: 'Timeouts', metricId: 'gaveUp', kind: 'total' },
    { label: 'Failed', metricId: 'failures', kind: 'total' },
    { label: 'Unfinished', metricId: 'openJobs', kind: 'level' },
  ],
  alarms: [
    lossAlarm('lost'),
    {
      metricId: 'gaveUp',
      when: RISING,
      describe: (count) => `${formatCounted(count, 'client')} just timed out.`,
      findSubject: aboutRun,
    },
    {
      metricId: 'failures',
      when: RISING,
      describe: (count) => `${formatCounted(count, 'job')} just failed.`,
      findSubject: aboutRun,
    },
    { ...backlogAlarm('openJobs', 10), describe: (count) => `${count} jobs are unfinished.` },
    {
      metricId: 'refused',
      when: RISING,
      isIntended: true,
      describe: (count) => `${countedWere(count, 'job')} just rejected.`,
      findSubject: aboutRun,
    },
  ],
  externalKinds: ['clients', 'results'],
  dares: [
    'Make clients time out while most workers are idle.',
    'Kill a worker, and stop the losses without restarting it.',
    'Overload the service, and end the timeouts. What does that cost?',
  ],
};
