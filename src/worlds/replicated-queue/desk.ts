import type { Desk } from '../shared/desk.ts';
import { aboutRun, noLeaderAlarm } from '../shared/deskAlarms.ts';
import { delaySlider, lossSlider, partitionSlider } from '../shared/deskControls.ts';
import { replicatedQueueActions } from './actions.ts';
import type { ReplicatedQueueMetricId } from './metrics/index.ts';
import type { ReplicatedQueue } from './types.ts';

export const desk: Desk<ReplicatedQueue, ReplicatedQueueMetricId> = {
  buttons: ['kill-leader'],
  sliders: [partitionSlider(replicatedQueueActions), lossSlider(), delaySlider({ min: 10, max: 250, step: 10 })],
  switches: [
    {
      id: 'pre-vote',
      label: 'Pre-vote',
      against: 'needless elections',
      values: { preVote: [false, true], leaderStickiness: [false, true] },
    },
    { id: 'check-quorum', label: 'Check quorum', against: 'a stale leader', values: { checkQuorum: [false, true] } },
    {
      id: 'timeouts',
      label: 'Longer timeouts',
      against: 'a slow network',
      values: { electionTimeoutMaxMs: [300, 1_200], electionTimeoutMinMs: [150, 600], clientTimeoutMs: [200, 1_200] },
    },
  ],
  meters: [
    { label: 'Leaders', metricId: 'leadersNow', kind: 'level' },
    { label: 'Term', metricId: 'highestTerm', kind: 'level' },
    { label: 'Committed', metricId: 'commits', kind: 'total' },
  ],
  alarms: [
    noLeaderAlarm(),
    {
      metricId: 'leadersNow',
      when: { kind: 'atLeast', threshold: 2 },
      isMeterNeutral: true,
      describe: () => 'A server still thinks that it leads, but can’t commit.',
      findSubject: aboutRun,
    },
    {
      metricId: 'sinceCommitMs',
      when: { kind: 'atLeast', threshold: 150 },
      describe: (ms) => `Nothing has been committed for ${Math.round(ms / 10) * 10} ms.`,
      findSubject: aboutRun,
    },
  ],
  externalKinds: ['client'],
  dares: [
    'Kill as many servers as you can while jobs still commit.',
    'Make the term climb without killing anything. Then stop it.',
    'Get a leader that can’t commit.',
  ],
};
