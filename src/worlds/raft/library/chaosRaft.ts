import { bareScenario } from './define.ts';

const faultIntervalMs = 150;
const faultsUntilMs = 8_000;

/** All faults at once, for sweeps over many seeds. After the faults the cluster has time to recover. */
export const chaosRaft = bareScenario('chaos-raft', {
  title: 'Can you break it?',
  watch: 'Watch the guarantees.',
  untilMs: 11_000,
  opensAtMs: 0,
  speed: 0.25,
  parameters: {
    faultIntervalMs,
    faultsUntilMs,
    spareServers: 2,
    clients: 3,
    workers: 2,
    workload: 'readsAndWrites',
    messageLossProbability: 0.03,
    messageDuplicationProbability: 0.05,
    linkJitterMs: 30,
    diskSyncMs: 5,
    snapshotEveryEntries: 25,
    maxEntriesPerAppend: 5,
    maxInFlightAppends: 3,
  },
  shownWhen: { promise: 'committedNeverRewritten', is: 'kept' },
  question: 'A new fault hits the cluster about every 150 ms. Which guarantee is violated first?',
  answers: [
    { text: 'One leader per term.' },
    { text: 'Committed entries stay.' },
    {
      text: 'None.',
      right: true,
      because:
        'The faults cause delays, but all guarantees hold. Now open Details › What if, switch off one of the rules, and try other seeds until a guarantee is violated.',
    },
  ],
  expects: [
    { promise: 'electionSafety', is: 'kept' },
    { promise: 'committedNeverRewritten', is: 'kept' },
    { promise: 'stateMachineSafety', is: 'kept' },
  ],
});
