import { formatMsInWords } from '#common/format/duration.ts';
import { inWords } from '#common/format/inWords.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { LeaderElection } from '../model/types.ts';
import { type ElectionPreset, leaderElectionScenario } from './define.ts';

const leaseDurationMs = 4_000;
const renewDeadlineMs = 2_500;
const cutAtMs = 2_000;
const slowPpm = 300_000;
const safePpm = 800_000;
const hourMs = 3_600_000;

const cut: ScenarioEntry<LeaderElection> = { atMs: cutAtMs, do: 'cut', from: 'coordinator-1', to: 'lock-service' };
const skew = (clock: {
  readonly ratePpm?: number;
  readonly offsetMs?: number;
}): readonly ScenarioEntry<LeaderElection>[] => [{ atMs: 0, do: 'skew', target: 'coordinator-1', ...clock }, cut];

const shared: Pick<ElectionPreset, 'parameters' | 'stops' | 'headline' | 'untilMs'> = {
  // Stale writes are the subject of other scenarios.
  parameters: { leaseDurationMs, renewDeadlineMs, storageChecksTokens: false },
  stops: [
    {
      when: { atMs: cutAtMs + 2_000 },
      why: 'Coordinator 1 can’t renew its lease any more. Will it step down in time?',
    },
  ],
  headline: 'splitBrain',
  untilMs: 15_000,
};

const ratio = leaseDurationMs / renewDeadlineMs;

/** The whole overlap of the two leaders, so that the verdict waits for its end. */
const overlapMs = 2_936;

export const drift = leaderElectionScenario('drift', {
  ...shared,
  title: `A clock at ${slowPpm / 10_000}% speed`,
  watch: 'Compare coordinator 1’s ring with the others.',
  script: skew({ ratePpm: slowPpm }),
  shownWhen: { figure: 'splitBrainMs', min: overlapMs },
  question: `The leader’s clock runs at ${slowPpm / 10_000}% speed, and its lease renewals get lost. Is the lease still safe?`,
  answers: [
    { text: 'Yes: it steps down at its deadline.' },
    { text: 'Yes: the lease has a safety margin.' },
    {
      text: 'No: two leaders may overlap.',
      right: true,
      because: `The leader’s slow clock says that the lease is still valid after another coordinator has taken over. The margin is enough for a clock that is ${ratio} times too slow, but this one is more than ${inWords(Math.floor(1_000_000 / slowPpm))} times too slow.`,
    },
  ],
  expects: [
    { figure: 'splitBrainMs', atMs: 15_000, min: 500, max: 5_500 },
    { promise: 'atMostOneLeader', is: 'broken', byMs: 11_000 },
  ],
});

/** Longer than the renew deadline takes on the slow clock, which is 8.3 s. */
const longLeaseMs = 9_000;

export const driftLongLease = leaderElectionScenario('drift-long-lease', {
  ...shared,
  title: 'Slow clock, longer lease',
  watch: 'Compare coordinator 1’s ring with the others.',
  parameters: { ...shared.parameters, leaseDurationMs: longLeaseMs },
  script: skew({ ratePpm: slowPpm }),
  untilMs: 20_000,
  shownWhen: { after: 'cut', figure: 'failovers', min: 1 },
  question: `A leader with a slow clock is cut off. Its lease lasts ${formatMsInWords(longLeaseMs)}. When does a new leader take over?`,
  answers: [
    { text: 'As soon as the old one steps down.' },
    {
      text: 'After the whole lease.',
      right: true,
      because: `The standbys can’t see the leader step down, so they wait for all ${formatMsInWords(longLeaseMs)}. That is long enough even for this clock, but they would wait as long after a crash.`,
    },
    { text: `After the deadline of ${formatMsInWords(renewDeadlineMs)}.` },
  ],
  expects: [
    { figure: 'failovers', atMs: cutAtMs + longLeaseMs - 1_000, max: 0 },
    { figure: 'leader', atMs: 20_000, min: 2 },
    { figure: 'splitBrainMs', atMs: 20_000, max: 0 },
    { promise: 'atMostOneLeader', is: 'kept' },
  ],
});

export const driftSafe = leaderElectionScenario('drift-safe', {
  ...shared,
  title: `A clock at ${safePpm / 10_000}% speed`,
  watch: 'Compare coordinator 1’s ring with the others.',
  script: skew({ ratePpm: safePpm }),
  shownWhen: { after: 'cut', figure: 'failovers', min: 1 },
  question: `The leader’s clock runs at ${safePpm / 10_000}% speed, and its lease renewals get lost. Is the lease still safe?`,
  answers: [
    { text: 'No: a lease only works with exact clocks.' },
    {
      text: 'Yes: the lease has a safety margin.',
      right: true,
      because: `The leader steps down after ${formatMsInWords(renewDeadlineMs)} by its own clock. That is ${formatMsInWords((renewDeadlineMs * 1_000_000) / safePpm)} of real time. The others wait for ${formatMsInWords(leaseDurationMs)}. The difference is the margin for slow clocks.`,
    },
    { text: 'Yes, but only by luck.' },
  ],
  expects: [
    { figure: 'splitBrainMs', atMs: 15_000, max: 0 },
    { figure: 'leader', atMs: 13_000, min: 2 },
    { promise: 'atMostOneLeader', is: 'kept' },
    { promise: 'leaderKnowsItLeads', is: 'kept' },
  ],
});

export const driftOffset = leaderElectionScenario('drift-offset', {
  ...shared,
  title: 'A clock one hour off',
  watch: 'Compare coordinator 1’s ring with the others.',
  script: skew({ offsetMs: hourMs }),
  shownWhen: { after: 'cut', figure: 'failovers', min: 1 },
  question: 'The leader’s clock is one hour off. Is its lease still safe?',
  answers: [
    {
      text: 'Yes.',
      right: true,
      because:
        'Each machine only measures how long something takes, by its own clock. Nobody compares the time of day.',
    },
    { text: 'No: the lease ended long ago.' },
    { text: 'Only if someone corrects the clock.' },
  ],
  expects: [
    { figure: 'splitBrainMs', atMs: 15_000, max: 0 },
    { figure: 'leader', atMs: 13_000, min: 2 },
    { promise: 'atMostOneLeader', is: 'kept' },
  ],
});
