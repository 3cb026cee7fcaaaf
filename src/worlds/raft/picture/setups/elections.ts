import { type FixOption, fixSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { LEADERS, type SetupOutcome, total, withRareHarms } from '../../../common/picture/outcome.ts';
import { WORDS } from '../../../common/picture/outcomeWords.ts';
import { delaySlider, findButton, lossSlider } from '../../../common/picture/playgroundControls.ts';
import type { Setup } from '../../../common/picture/setup.ts';
import type { ReplicatedQueueMetricId } from '../../model/metrics/index.ts';
import { listMembers } from '../../model/protocol/clusterStatus.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { replicatedQueueActions } from '../../model/userActions.ts';
import { electionsDares } from './dares.ts';
import { clientWait, downtime, HARMS } from './outcomes.ts';
import { clusterPartitionSlider, requestLoadSlider } from './sliders.ts';

/** The client stays with the majority, so that the majority is seen to carry on. */
const leaderPartition = clusterPartitionSlider('cut-leader', (side, count, view) =>
  side.filter((address) => address !== 'client-1' || 2 * count > listMembers(view).length),
);

const timeoutOption = (
  id: string,
  minMs: number,
  maxMs: number,
  others?: FixOption<ReplicatedQueue>['values'],
): FixOption<ReplicatedQueue> => ({
  id,
  label: `${minMs}–${maxMs} ms`,
  values: { electionTimeoutMaxMs: maxMs, electionTimeoutMinMs: minMs, ...others },
  subject: 'The new election timeout',
  purpose: 'The election timeout is how long a server waits for a leader or for votes before it starts an election.',
  tradeOff: 'A shorter timeout can get a healthy leader replaced, and a longer one delays a failover.',
  improves: ['leaderlessMs', 'operationsOk'],
  worsens: ['leaderlessMs'],
  appliesTo: ({ heartbeatIntervalMs }) => heartbeatIntervalMs < minMs,
});

const MAX_DELAY_MS = 60;
const LONGEST_TIMEOUT_MS = 1_200;

/** Older links and *Settings* allow delays that only this copes with. The client must then wait longer too. */
const longestTimeout: FixOption<ReplicatedQueue> = {
  ...timeoutOption('longest', LONGEST_TIMEOUT_MS / 2, LONGEST_TIMEOUT_MS, { clientTimeoutMs: LONGEST_TIMEOUT_MS }),
  fixIds: ['longer-election-timeout', 'longer-client-timeout'],
  appliesTo: ({ linkMs, electionTimeoutMinMs }) =>
    linkMs > MAX_DELAY_MS && electionTimeoutMinMs <= LONGEST_TIMEOUT_MS / 2,
};

const confirmed: SetupOutcome<ReplicatedQueue, ReplicatedQueueMetricId> = {
  ...total('done', 'operationsOk', 'Confirmed', 'job', 'confirmed'),
  words: WORDS.answered,
  adapt: ({ workload }) =>
    workload === 'jobs'
      ? undefined
      : { ...total('done', 'operationsOk', 'Answered', 'request', 'answered'), arrival: 'request' },
};

export const elections: Setup<ReplicatedQueue, ReplicatedQueueMetricId> = {
  preset: 'sandbox-raft',
  summary: 'The servers elect a leader, which copies its log to the others.',
  system: 'Several servers keep the same data, and elect one leader to take the clients’ requests.',
  matchesSummary: ({ servers }) => servers > 1,
  normalDay: [
    'servers',
    'linkMs',
    'heartbeatIntervalMs',
    'electionTimeoutMinMs',
    'electionTimeoutMaxMs',
    'operationIntervalMs',
  ],
  buttons: [findButton(replicatedQueueActions, 'kill-leader')],
  sliders: [
    leaderPartition,
    lossSlider(),
    delaySlider({ min: 10, max: MAX_DELAY_MS, step: 10 }),
    requestLoadSlider(20),
  ],
  fixes: [
    fixSwitch({
      id: 'pre-vote',
      label: 'Pre-vote',
      purpose:
        'Pre-vote makes a server ask whether it could win before it raises its term. It doesn’t speed up elections.',
      against: 'needless elections',
      values: { preVote: [false, true], leaderStickiness: [false, true] },
      improves: ['highestTerm'],
      fixIds: ['pre-vote'],
    }),
    fixSwitch({
      id: 'check-quorum',
      label: 'Check quorum',
      purpose: 'Check quorum makes a leader step down when it can’t reach a majority. It doesn’t speed up elections.',
      against: 'a stale leader',
      values: { checkQuorum: [false, true] },
      improves: ['leadersNow'],
      fixIds: ['check-quorum'],
    }),
    {
      id: 'timeouts',
      label: 'Election timeout',
      against: 'a slow failover',
      options: [
        {
          ...timeoutOption('short', 60, 100),
          worsens: ['leaderlessMs', 'highestTerm', 'operationsOk'],
          fixIds: ['shorter-timers'],
        },
        { ...timeoutOption('normal', 150, 300), fixIds: ['shorter-timers', 'longer-election-timeout'] },
        { ...timeoutOption('long', 300, 900), fixIds: ['longer-election-timeout'] },
        longestTimeout,
      ],
    },
  ],
  outcomes: [
    ...withRareHarms([confirmed, clientWait, downtime], HARMS),
    LEADERS,
    {
      id: 'highestTerm',
      label: 'Highest term',
      kind: 'internal',
      noun: 'new term',
      words: { event: 'the servers began {}', noun: 'new term', harmIds: ['elections', 'leaderChanges'] },
      countsFromStart: true,
    },
  ],
  trialMs: 60_000,
  dares: electionsDares,
};
