import type { Params } from '#worlds/leader-election/model/parameters.ts';
import { FAILURES } from '../failures.ts';
import { formatKeys, getField } from '../fields.ts';
import { LINK_MS } from '../replay.ts';
import { REPLAY_TEXTS } from '../replayTexts.ts';
import { type ConfigProblem, type ConfigRule, ceilToSeconds, type StackCheck, time, validityRule } from '../rule.ts';

type Lease = Pick<Params, 'leaseDurationMs' | 'renewDeadlineMs' | 'retryPeriodMs'>;

/** client-go's `JitterFactor`. */
const JITTER_FACTOR = 1.2;

/** client-go starts the renew deadline one retry period after the last renewal. */
const getStepDownMs = ({ renewDeadlineMs, retryPeriodMs }: Lease): number => renewDeadlineMs + retryPeriodMs;

/** The worst of a standby's random waits: one that makes it look just as the lease expires. */
function getUnluckyWaitMs({ leaseDurationMs, retryPeriodMs }: Lease): number {
  const pollsPerLease = Math.max(1, Math.floor(leaseDurationMs / retryPeriodMs));
  return Math.max(retryPeriodMs, Math.ceil(leaseDurationMs / pollsPerLease)) - 2 * LINK_MS;
}

const timerOrder = {
  failure: FAILURES.timersOutOfOrder,
  getCandidates: ({ leaseDurationMs, renewDeadlineMs, retryPeriodMs }) => [
    {
      changes: { leaseDurationMs: ceilToSeconds(renewDeadlineMs + 2 * retryPeriodMs) },
      note: 'A crashed leader is then replaced later.',
    },
    {
      changes: { renewDeadlineMs: leaseDurationMs - 2 * retryPeriodMs },
      note: 'A leader then steps down after a shorter outage of the API server.',
    },
  ],
} satisfies Partial<ConfigProblem<Lease>>;

const twoLeaders: ConfigProblem<Lease> = {
  ...timerOrder,
  id: 'two-leaders',
  title: 'Two leaders can act at the same time',
  createReplay: (setup) => ({
    world: 'leader-election',
    ...REPLAY_TEXTS.cutOffLeader,
    headline: 'splitBrain',
    untilMs: 5_000 + Math.max(setup.leaseDurationMs, getStepDownMs(setup)) + 2 * setup.retryPeriodMs,
    tickMs: Math.min(1_000, setup.retryPeriodMs),
    parameters: {
      ...setup,
      renewDeadlineMs: getStepDownMs(setup),
      retryPeriodMs: getUnluckyWaitMs(setup),
      retryJitterFactor: 0,
      coordinators: 2,
      arrivalRatePerSecond: 0.5,
      linkMs: LINK_MS,
      lockServiceDiskSyncMs: 0,
      someoneLeadsWithinMs: 2 * setup.leaseDurationMs + 4 * setup.retryPeriodMs,
    },
    // Before the first renewal, so that the leader and the standby count from the same moment.
    script: [{ atMs: Math.min(1_000, setup.retryPeriodMs / 2), do: 'cut', from: 'coordinator-1', to: 'lock-service' }],
  }),
};

const stepDown: ConfigRule<Lease> = {
  title: twoLeaders.title,
  judge({ values }) {
    const { leaseDurationMs, renewDeadlineMs, retryPeriodMs } = values;
    const stepDownMs = getStepDownMs(values);
    const opening = `A leader that can’t renew steps down after ${time(retryPeriodMs)} + ${time(renewDeadlineMs)} = ${time(stepDownMs)}`;
    if (stepDownMs <= leaseDurationMs)
      return {
        margin: `${opening}, and its lease lasts ${time(leaseDurationMs - stepDownMs)} longer. After a crash, nobody leads for about ${time(leaseDurationMs)} or more.`,
      };
    return {
      problem: twoLeaders,
      threshold: `Breaks with a lease below ${time(stepDownMs)}.`,
      explanation: `${opening}: the retry period, then the renew deadline. But a standby may take over after ${time(leaseDurationMs)}. The replay adds the retry period to its deadline, and gives the standby the worst timing.`,
    };
  },
};

const FLAG_PREFIX = /^-*leader-elect(ion)?-/;

export const clientGo: StackCheck<Lease> = {
  id: 'client-go',
  title: 'client-go leader election',
  about: 'A controller’s manifest or flags.',
  fields: ['leaseDurationMs', 'renewDeadlineMs', 'retryPeriodMs', 'releasesOnStop'].map((setting) =>
    getField('client-go', setting),
  ),
  replayOnly: ['releasesOnStop'],
  ignoresJobs: true,
  elsewhere: 'each program has its own default, and this is that of Kubernetes’ core components',
  spell({ keys }, usedKeys) {
    const prefix = usedKeys.map((key) => FLAG_PREFIX.exec(key)?.[0]).find(Boolean);
    return prefix === undefined ? keys[0]! : keys.at(-1)!.replace(FLAG_PREFIX, prefix);
  },
  getClient: (prefix) => prefix.filter((word) => !/^(leader|elect|election)$/.test(word)).join(''),
  rules: [
    validityRule(
      'client-go rejects a lease that is not above the renew deadline.',
      ({ values }) => values.leaseDurationMs <= values.renewDeadlineMs,
      timerOrder,
    ),
    validityRule(
      `client-go rejects a renew deadline that is not above ${JITTER_FACTOR} retry periods.`,
      ({ values }) => values.renewDeadlineMs <= JITTER_FACTOR * values.retryPeriodMs,
      {
        ...timerOrder,
        // The proportion of the core components.
        getCandidates: ({ renewDeadlineMs }) => [
          { changes: { retryPeriodMs: Math.floor(renewDeadlineMs / 5) }, note: 'The API server then gets more calls.' },
        ],
      },
    ),
    stepDown,
  ],
  describeAssumptions: (assumed) =>
    `That is so if your program has the core components’ default for ${formatKeys(assumed)}.${assumed.some(({ id }) => id === 'retryPeriodMs') ? ' CSI sidecars retry every 5 s.' : ''}`,
  getNotChecked: () => [
    'A frozen leader, or clocks that run at different speeds. Only a check in storage, such as a fencing token, limits their damage.',
    'Whether your code stops its work when it loses the lease.',
  ],
};
