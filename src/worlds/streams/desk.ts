import { formatCounted } from '../../format/format.ts';
import type { Desk } from '../shared/desk.ts';
import { aboutRun, backlogAlarm, duplicateAlarm, lossAlarm, RISING } from '../shared/deskAlarms.ts';
import { jobTimeSlider, loadSlider, parameterSlider } from '../shared/deskControls.ts';
import type { StreamsMetricId } from './metrics/index.ts';
import type { Streams } from './types.ts';

export const desk: Desk<Streams, StreamsMetricId> = {
  buttons: ['kill-consumer', 'poison-next'],
  sliders: [
    loadSlider({ min: 0.5, max: 8, step: 0.5 }, 'record'),
    jobTimeSlider({ min: 200, max: 3_000, step: 100 }),
    parameterSlider(
      { id: 'consumers', label: 'Consumers', parameter: 'consumers', format: String },
      { min: 1, max: 4, step: 1 },
    ),
  ],
  switches: [
    {
      id: 'commit',
      label: 'Commit with the result',
      against: 'duplicates',
      values: { commit: ['auto', 'withResult'] },
    },
    {
      id: 'dlt',
      label: 'Dead-letter topic',
      against: 'a poison message',
      values: { onFailure: ['block', 'deadLetter'] },
    },
    {
      id: 'cooperative',
      label: 'Cooperative rebalance',
      against: 'scaling',
      values: { assignor: ['range', 'cooperativeSticky'] },
    },
    { id: 'idempotent', label: 'Idempotent consumers', against: 'duplicates', values: { idempotent: [false, true] } },
  ],
  meters: [
    { label: 'Lag', metricId: 'lag', kind: 'level' },
    { label: 'Duplicates', metricId: 'duplicates', kind: 'total' },
    { label: 'Revocations', metricId: 'revocations', kind: 'total' },
  ],
  alarms: [
    lossAlarm('lost', 'record'),
    duplicateAlarm('duplicates', 'record'),
    { metricId: 'failures', when: RISING, describe: () => 'A record fails to process.', findSubject: aboutRun },
    { ...backlogAlarm('lag', 10), describe: (count) => `The lag is ${count} records.` },
    {
      metricId: 'revocations',
      when: RISING,
      describe: (count) => `A rebalance just stopped ${formatCounted(count, 'partition')}.`,
      findSubject: aboutRun,
    },
  ],
  externalKinds: ['producer', 'result-store'],
  dares: [
    'Block one partition while the others flow.',
    'Get a record processed twice. Then prevent that in two ways.',
    'Add a consumer that has nothing to do.',
  ],
};
