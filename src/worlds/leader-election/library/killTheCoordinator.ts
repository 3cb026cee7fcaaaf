import { getFirstCommandMs } from '#engine/simulation/scenarios/scenario.ts';
import { crashLeader, FIRST_TOKEN, leaderElectionScenario, SECOND_TOKEN } from './define.ts';

/** Tests check the right answer for a range of crash times. */
const answers = [
  { text: 'Less than a second.' },
  {
    text: '4 to 7 seconds.',
    right: true,
    because:
      'The others can’t know that the leader has crashed. They wait until its lease must have expired, and then each of them tries to get it. Jobs that arrived in the meantime are late, but none is lost.',
  },
  { text: 'Until someone restarts it.' },
] as const;

const shared = {
  answers,
  shownWhen: { after: 'crash', figure: 'leadersNow', min: 1 },
} as const;

/** The interactive version: the user kills the leader. */
export const killTheCoordinator = leaderElectionScenario('kill-the-coordinator', {
  ...shared,
  title: 'A leader with a lease',
  watch: 'Watch the standbys and the lease.',
  untilMs: 40_000,
  offers: [{ do: 'crash', target: 'leader' }],
  question: 'If you kill the leading coordinator, how long will there be no leader?',
  expects: [
    { figure: 'leader', atMs: 1_000, min: 1, max: 1 },
    { figure: 'leader', atMs: 40_000, min: 1, max: 1 },
    { figure: 'completions', atMs: 40_000, min: 20 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});

const restartAtMs = 14_000;
const script = crashLeader(restartAtMs);
const crashAtMs = getFirstCommandMs(script, 'crash');

/** The scripted version, with a crash at a fixed time, for lessons, the CLI and tests. */
export const killTheCoordinatorScripted = leaderElectionScenario('kill-the-coordinator-scripted', {
  ...shared,
  title: 'The leading coordinator crashes',
  watch: 'Watch the standbys and the lease.',
  script,
  question: 'The leading coordinator crashes. How long is there no leader?',
  expects: [
    { figure: 'token', atMs: crashAtMs - 100, min: FIRST_TOKEN, max: FIRST_TOKEN },
    { figure: 'leader', atMs: 13_000, min: 2 },
    { figure: 'token', atMs: 13_000, min: SECOND_TOKEN, max: SECOND_TOKEN },
    { figure: 'leaderlessLastMs', atMs: 13_000, min: 3_900, max: 7_600 },
    { figure: 'jobsLate', atMs: 20_000, min: 2, max: 9 },
    { promise: 'atMostOneLeader', is: 'kept' },
    { promise: 'noJobLost', is: 'kept' },
    { promise: 'eachJobTakesEffectOnce', is: 'kept' },
  ],
});
