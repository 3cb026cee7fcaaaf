import { getFirstCommandMs } from '#engine/simulation/scenarios/scenario.ts';
import type { RaftScriptEntry } from '../model/types.ts';
import { type RaftPreset, replicatedQueueScenario } from './define.ts';

/** Tests check the right answer for a range of crash times. */
const answers = [
  { text: 'Less than 50 ms.' },
  {
    text: 'Between 150 and 500 ms.',
    right: true,
    because:
      'The others wait until their election timeouts run out. Then one of them asks for votes, and a new term begins. You don’t have to restart anything, and no acknowledged job is lost.',
  },
  { text: 'Until someone restarts it.' },
] as const;

const shared = {
  parameters: { workload: 'jobs' },
  answers,
  shownWhen: { after: 'crash', figure: 'leadersNow', min: 1 },
} satisfies Partial<RaftPreset>;

/** The interactive version: the user kills the leader. */
export const killTheLeader = replicatedQueueScenario('kill-the-leader', {
  ...shared,
  title: 'Five servers, one leader',
  watch: 'Watch the followers’ rings.',
  untilMs: 2_600,
  offers: [{ do: 'crash', target: 'leader' }],
  question: 'Kill the leader. How long will the cluster have no leader?',
  expects: [
    { figure: 'leader', atMs: 600, min: 1, max: 1 },
    { figure: 'leader', atMs: 2_600, min: 1, max: 1 },
    { figure: 'jobsQueued', atMs: 2_600, min: 20 },
    { promise: 'noAcknowledgedJobLost', is: 'kept' },
  ],
});

const script: readonly RaftScriptEntry[] = [
  { atMs: 700, do: 'crash', target: 'leader' },
  { atMs: 1_300, do: 'restart', target: 'server-1' },
];
const crashAtMs = getFirstCommandMs(script, 'crash');

/** The scripted version, with a crash at a fixed time, for lessons, the CLI and tests. */
export const killTheLeaderScripted = replicatedQueueScenario('kill-the-leader-scripted', {
  ...shared,
  title: 'The leader crashes',
  watch: 'Watch the followers’ rings.',
  script,
  stops: [{ when: { atMs: crashAtMs + 140 }, why: 'There is no leader. Which follower times out first?' }],
  question: 'The leader crashes. How long does the cluster have no leader?',
  expects: [
    { figure: 'leaderlessLastMs', atMs: 1_290, min: 120, max: 400 },
    { figure: 'leader', atMs: 1_290, min: 2 },
    { figure: 'leadersNow', atMs: 1_600, min: 1, max: 1 },
    { promise: 'noAcknowledgedJobLost', is: 'kept' },
    { promise: 'electionSafety', is: 'kept' },
  ],
});

/** The election as the Raft paper describes it, without a pre-vote round. */
export const killTheLeaderNoPreVote = replicatedQueueScenario('kill-the-leader-no-pre-vote', {
  ...shared,
  title: 'A plain Raft election',
  watch: 'Watch the followers’ rings.',
  parameters: { ...shared.parameters, preVote: false },
  untilMs: 2_600,
  offers: [{ do: 'crash', target: 'leader' }],
  question: 'You kill the leader of a five-server cluster. Which follower takes over?',
  answers: [
    { text: 'The successor that the leader chose.' },
    { text: 'The one that has applied the most jobs.' },
    {
      text: 'Usually the first one to time out.',
      right: true,
      because:
        'A leader can’t warn anyone that it’s crashing. Its heartbeats stop, and the first follower to time out asks for votes in a new term. It wins unless its log is behind or the vote splits.',
    },
  ],
  expects: [
    { figure: 'leader', atMs: 600, min: 1, max: 1 },
    { figure: 'termsStarted', atMs: 2_600, max: 1 },
    { promise: 'noAcknowledgedJobLost', is: 'kept' },
  ],
});
