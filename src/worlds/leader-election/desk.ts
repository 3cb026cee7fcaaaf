import { formatCounted } from '../../format/format.ts';
import type { Desk } from '../shared/desk.ts';
import { aboutRun, backlogAlarm, duplicateAlarm, noLeaderAlarm, RISING } from '../shared/deskAlarms.ts';
import { delaySlider, lossSlider, partitionSlider } from '../shared/deskControls.ts';
import { leaderElectionActions } from './actions.ts';
import type { LeaderElectionMetricId } from './metrics/index.ts';
import type { LeaderElection } from './types.ts';

export const desk: Desk<LeaderElection, LeaderElectionMetricId> = {
  buttons: ['kill-leader', 'pause-leader'],
  sliders: [partitionSlider(leaderElectionActions), lossSlider(), delaySlider({ min: 100, max: 1_500, step: 50 })],
  switches: [
    {
      id: 'step-down',
      label: 'Step down in time',
      against: 'two leaders',
      values: { leaderStopsAtDeadline: [false, true] },
    },
    { id: 'fencing', label: 'Fencing tokens', against: 'stale writes', values: { storageChecksTokens: [false, true] } },
    { id: 'idempotent', label: 'Idempotent workers', against: 'duplicates', values: { idempotent: [false, true] } },
  ],
  meters: [
    { label: 'Leaders', metricId: 'leadersNow', kind: 'level' },
    { label: 'Stale writes', metricId: 'staleWritesAccepted', kind: 'total' },
    { label: 'Duplicates', metricId: 'jobsDoneTwice', kind: 'total' },
  ],
  alarms: [
    noLeaderAlarm(),
    {
      metricId: 'leadersNow',
      when: { kind: 'atLeast', threshold: 2 },
      describe: (count) => `There are ${count} leaders.`,
      findSubject: aboutRun,
    },
    {
      metricId: 'staleWritesAccepted',
      when: RISING,
      describe: (count) => `Storage just accepted ${formatCounted(count, 'stale write')}.`,
      findSubject: aboutRun,
    },
    duplicateAlarm('jobsDoneTwice'),
    backlogAlarm('jobsWaiting', 6),
  ],
  externalKinds: ['producer', 'result-store'],
  dares: [
    'Get two leaders. Then end that with one switch.',
    'Get a stale write into storage. Which switch prevents it?',
    'Stop all work without killing anything.',
  ],
};
