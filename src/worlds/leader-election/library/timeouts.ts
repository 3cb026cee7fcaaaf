import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Params } from '../model/parameters.ts';
import type { ElectionMessage } from '../model/protocol/messages.ts';
import type { LeaderElection } from '../model/types.ts';
import { crashLeader, leaderElectionScenario } from './define.ts';

const twoCoordinators = {
  strategy: 'heartbeat',
  coordinators: 2,
  heartbeatIntervalMs: 1_000,
} satisfies Partial<Params>;
const shortMs = 1_300;
const longMs = 9_000;
const delayedAtMs = [4_000, 8_000, 12_000];
const delayMs = 1_200;

const delayHeartbeat = (atMs: number, byMs: number): ScenarioEntry<LeaderElection> => ({
  atMs,
  do: 'delay',
  kind: 'heartbeat' satisfies ElectionMessage['kind'],
  from: 'leader',
  byMs,
});

export const timeoutTooShort = leaderElectionScenario('timeout-too-short', {
  title: 'A short timeout',
  watch: 'Watch the late heartbeats.',
  parameters: { ...twoCoordinators, failureTimeoutMs: shortMs },
  script: delayedAtMs.map((atMs) => delayHeartbeat(atMs, delayMs)),
  headline: 'suspicions',
  shownWhen: { figure: 'failovers', min: 3 },
  question: 'Three heartbeats come a little late. With a short timeout, how many times is the leader replaced?',
  answers: [
    { text: 'Never: nobody has crashed.' },
    { text: 'Once: only the first leader is.' },
    {
      text: 'Three times.',
      right: true,
      because:
        'Each late heartbeat is a false alarm, and each false alarm replaces a healthy leader. A longer timeout would have waited.',
    },
  ],
  expects: [
    { figure: 'falseSuspicions', atMs: 18_000, min: delayedAtMs.length, max: delayedAtMs.length },
    { figure: 'failovers', atMs: 18_000, min: delayedAtMs.length, max: delayedAtMs.length },
    { promise: 'noJobLost', is: 'kept' },
  ],
});

export const timeoutTooLong = leaderElectionScenario('timeout-too-long', {
  title: 'A long timeout',
  watch: 'Watch the number of jobs to assign.',
  parameters: { ...twoCoordinators, failureTimeoutMs: longMs },
  script: crashLeader(),
  shownWhen: { after: 'crash', figure: 'leadersNow', min: 1 },
  question: 'The leader has gone silent. Should the others replace it soon, or wait for a long time?',
  answers: [
    {
      text: 'Neither: both cost something.',
      right: true,
      because:
        'A short timeout replaces healthy leaders. A long one makes everyone wait for a crashed one, here about 9 seconds. To a standby, a slow leader and a crashed one look the same.',
    },
    { text: 'Soon: then less work is delayed.' },
    { text: 'Wait: it may only be slow.' },
  ],
  expects: [
    { figure: 'leaderlessLastMs', atMs: 18_000, min: 8_000, max: 10_000 },
    { figure: 'falseSuspicions', atMs: 18_000, max: 0 },
    { figure: 'failovers', atMs: 18_000, min: 1, max: 1 },
  ],
});

/** The solution of a goal, which chooses the timeout before the run begins. */
export const tuneTimeout = leaderElectionScenario('tune-timeout', {
  title: 'How long to wait',
  watch: 'Watch the standby’s ring.',
  parameters: { ...twoCoordinators, failureTimeoutMs: 2_500 },
  script: [
    delayHeartbeat(4_000, 600),
    delayHeartbeat(8_000, 1_400),
    delayHeartbeat(12_000, 900),
    { atMs: 16_500, do: 'crash', target: 'leader' },
  ],
  opensAtMs: 0,
  untilMs: 24_000,
  speed: 2,
  question: 'Three heartbeats come late, and then the leader crashes. When does the standby take over?',
  answers: [
    { text: 'At the first late heartbeat.' },
    {
      text: 'Only after the crash.',
      right: true,
      because: 'The timeout is just longer than the healthy leader’s longest silence.',
    },
    { text: 'At the third late heartbeat.' },
  ],
  expects: [
    { figure: 'falseSuspicions', atMs: 24_000, max: 0 },
    { figure: 'leaderlessLastMs', atMs: 24_000, min: 2_100, max: 2_300 },
  ],
});
