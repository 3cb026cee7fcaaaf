import { formatExactMs } from '#common/format/duration.ts';
import { type Challenge, type Check, invariantHeld } from '#engine/curriculum/challenge.ts';
import { getRunMetric } from '../../registry/runMetric.ts';
import { RUSH } from '../library/commitModes.ts';
import type { StreamsPresetId } from '../library/index.ts';
import type { Streams } from '../model/types.ts';

const untilMs = 30_000;

const noRecordIsLost: Check = { sentence: 'No record is lost.', met: (result) => invariantHeld(result, 'noJobLost') };
const noRecordCountsTwice: Check = {
  sentence: 'No record counts twice.',
  met: (result) => invariantHeld(result, 'eachJobTakesEffectOnce'),
};
const waitsAtMost = (maxMs: number): Check => ({
  sentence: `No record waits more than ${formatExactMs(maxMs)}.`,
  met: (result) => getRunMetric(result, 'longestWaitMs') <= maxMs,
});
const noRebalance: Check = {
  sentence: 'There is no rebalance.',
  met: (result) => getRunMetric(result, 'rebalances') === 0,
};

/** The session timeout has to outlast a restart, and still find the crash in time. */
export const challenge: Challenge = {
  lesson: '05-streams',
  choices: ['commit', 'onFailure', 'sessionTimeoutMs', 'staticMembers'],
  goals: [
    {
      preset: 'crash-before-commit',
      title: 'A crash in a traffic spike',
      untilMs,
      changes: RUSH,
      checks: [noRecordIsLost, noRecordCountsTwice, waitsAtMost(11_000)],
    },
    { preset: 'poison-record', title: 'The poison message', untilMs, checks: [noRecordIsLost, waitsAtMost(15_000)] },
    { preset: 'rolling-deploy', title: 'The deploy', untilMs, checks: [noRebalance] },
  ],
} satisfies Challenge<Streams, StreamsPresetId>;
