import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { cutOffRange, getCutOffOrder } from '#engine/simulation/scenarios/cutOffOrder.ts';
import { messageLossSlider } from '#engine/simulation/scenarios/parameterActions.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import type { Params } from './parameters.ts';
import { getLeaseTiming } from './protocol/index.ts';
import { resolveLeaderElectionRole } from './roles.ts';
import type { LeaderElection, View } from './types.ts';

const findLeader = (view: View): Address | undefined => resolveLeaderElectionRole('leader', view, () => 0);

const getCoordinatorAddresses = (view: View): readonly Address[] =>
  getProcesses(view, 'coordinator').map(({ address }) => address);

/** Roughly how long a leader must be silent before another coordinator takes over. */
export function estimateFailoverMs(parameters: Params): number {
  switch (parameters.strategy) {
    case 'bully':
      return parameters.failureTimeoutMs + parameters.answerTimeoutMs;
    case 'heartbeat':
      return parameters.failureTimeoutMs;
    case 'lockDelay':
      return getLeaseTiming(parameters).durationMs + parameters.lockDelayMs;
    default:
      return getLeaseTiming(parameters).durationMs;
  }
}

/** Twice the failover time, so that a new leader is in place when the frozen one wakes up. */
const getPauseMs = (parameters: Params): number => 2 * estimateFailoverMs(parameters);

const MIN_TAKEOVER_MS = 5_000;
/** A successor reads the lease, acquires it, lists the jobs and writes. Each is a round trip. */
const TAKEOVER_MESSAGES = 8;

/** A write is stale only after the successor's first one, so the freeze has to outlast that. */
function getFreezeMs(parameters: Params): number {
  const { retryPeriodMs, retryJitterFactor, assignIntervalMs, prepareMs, linkMs } = parameters;
  // A standby needs one look to see the last renewal, and another to see the expiry.
  const pollingMs = 2 * retryPeriodMs * (1 + retryJitterFactor);
  const takeoverMs = pollingMs + assignIntervalMs + prepareMs + TAKEOVER_MESSAGES * linkMs;
  return Math.ceil(estimateFailoverMs(parameters) + Math.max(MIN_TAKEOVER_MS, takeoverMs));
}

type PressAction = Extract<StageAction<LeaderElection>, { readonly kind: 'press' }>;

const NO_LEADER = 'There is no leader right now.';

const pauseLeader: PressAction = {
  id: 'pause-leader',
  kind: 'press',
  label: 'Freeze the leader',
  icon: 'pause',
  sentence:
    'The leader freezes until another coordinator has had time to take over. Then it wakes up, unaware that it was frozen.',
  getDisabledReason: (view) => (findLeader(view) === undefined ? NO_LEADER : 'The leader is already frozen.'),
  command(view) {
    const leader = findLeader(view);
    if (leader === undefined || view.process(leader)!.status === 'paused') return undefined;
    return { do: 'pause', target: 'leader', forMs: getPauseMs(view.parameters) };
  },
};

/** Always makes a zombie: it waits for a write to interrupt, and outlasts the takeover. */
const pauseWritingLeader: PressAction = {
  ...pauseLeader,
  id: 'pause-writing-leader',
  wait: {
    text: 'the leader to prepare a write',
    isReady: (view) =>
      getProcesses(view, 'coordinator').some(
        ({ address, status, data }) => address === findLeader(view) && status === 'up' && data?.round,
      ),
  },
  command: (view) =>
    pauseLeader.command(view) && { do: 'pause', target: 'leader', forMs: getFreezeMs(view.parameters) },
};

/** The user actions offered on this world's stage. */
export const leaderElectionActions: readonly StageAction<LeaderElection>[] = [
  {
    id: 'kill-leader',
    kind: 'press',
    label: 'Kill the leader',
    icon: 'kill',
    sentence: 'The leader crashes without warning anyone.',
    key: 'K',
    getDisabledReason: () => NO_LEADER,
    command: (view) => (findLeader(view) === undefined ? undefined : { do: 'crash', target: 'leader' }),
  },
  pauseLeader,
  messageLossSlider,
  {
    id: 'cut-off',
    kind: 'cutOff',
    label: 'Network partition',
    icon: 'cut',
    sentence:
      'These coordinators can’t reach anyone else, and nobody can reach them. The leader is cut off first, then its neighbours.',
    range: (view) => cutOffRange(getCoordinatorAddresses(view), view),
    sides: (view, count) => [
      getCutOffOrder(getCoordinatorAddresses(view), view, findLeader(view)).slice(0, count),
      ['rest'],
    ],
  },
  {
    id: 'cut-from-standbys',
    kind: 'press',
    label: 'Cut its links to the standbys',
    icon: 'cut',
    sentence: 'The leader’s links to the other coordinators fail. It can still reach storage.',
    getDisabledReason: (view) => {
      if (findLeader(view) === undefined) return NO_LEADER;
      return getCoordinatorAddresses(view).length < 2 ? 'There is no standby.' : 'The leader already has a cut link.';
    },
    command(view) {
      const leader = findLeader(view);
      const isCutOff = view.rules().some((rule) => rule.kind === 'cut' && rule.from === leader);
      if (leader === undefined || isCutOff || getCoordinatorAddresses(view).length < 2) return undefined;
      return { do: 'cut', from: 'leader', to: 'other-coordinators' };
    },
  },
  {
    id: 'timeout',
    kind: 'parameter',
    label: 'Timeout',
    icon: 'pause',
    sentence: 'How long a standby waits for a heartbeat before it takes over.',
    parameter: 'failureTimeoutMs',
  },
  pauseWritingLeader,
];
