import { capitalize } from '#common/utils/text.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { PlaygroundAlarm, PlaygroundBase, PlaygroundMoment } from '../../common/picture/playground.ts';
import { aboutJob, aboutLatest, aboutProcess, noLeaderAlarm } from '../../common/picture/playgroundAlarms.ts';
import { harmRules } from '../explanations/harms.ts';
import type { ReplicatedQueueMetricId } from '../model/metrics/index.ts';
import { type ReplicatedQueueTotals, replicatedQueueTotals } from '../model/metrics/totals.ts';
import { canDecide, isFollowed, listLeaders } from '../model/protocol/clusterStatus.ts';
import type { ReplicatedQueue } from '../model/types.ts';
import { elections } from './setups/elections.ts';
import { exactlyOnce } from './setups/exactlyOnce.ts';
import { readsAndWrites } from './setups/readsAndWrites.ts';

type Moment = PlaygroundMoment<ReplicatedQueue>;
type Alarm = PlaygroundAlarm<ReplicatedQueue, ReplicatedQueueMetricId>;

const getStats = (moment: Moment) => moment.fold<ReplicatedQueueTotals>(replicatedQueueTotals.id).stats;

const listStaleLeaders = ({ view }: Moment): readonly Address[] =>
  listLeaders(view).filter((leader) => !isFollowed(view, leader));

/** It names no metric, because leaders of different terms are no violation, and their meter must not suggest one. */
const staleLeaderAlarm: Alarm = {
  outcomeId: 'leadersNow',
  isOutage: (moment) => getStats(moment).leaderStatus.leader === undefined,
  applies: (moment) => listStaleLeaders(moment).length > 0,
  describe(_, moment) {
    const servers = listStaleLeaders(moment);
    const belief = servers.length === 1 ? 'thinks that it leads' : 'think that they lead';
    return `${capitalize(formatProcesses(servers, formatAddress))} still ${belief}, but can’t commit.`;
  },
  findSubject(_, moment) {
    const server = listStaleLeaders(moment)[0]!;
    // A connected leader loses its majority to an election, which only the cluster's history explains.
    const isOutvoted = canDecide(server, moment.view) && getStats(moment).leaderStatus.leader === undefined;
    return isOutvoted ? { kind: 'noLeader' } : aboutProcess(server);
  },
};

/** Without pre-vote, a server that reaches no majority begins a new term at each timeout. */
const findIsolatedCandidate = ({ view }: Moment) =>
  getProcesses(view, 'server').find(
    ({ address, status, state }) => status === 'up' && state === 'candidate' && !canDecide(address, view),
  );

const climbingTermAlarm: Alarm = {
  outcomeId: 'highestTerm',
  applies: (moment) => findIsolatedCandidate(moment) !== undefined,
  describe(_, moment) {
    const { address, data } = findIsolatedCandidate(moment)!;
    return `${capitalize(formatAddress(address))} has raised its term to ${data!.disk.currentTerm}, but can’t reach a majority.`;
  },
  findSubject: (_, moment) => aboutProcess(findIsolatedCandidate(moment)!.address),
};

/** The totals leave out the workers' requests. */
const isOfClient = ({ address }: { readonly address: Address }): boolean => address.startsWith('client');

/** The read of the oldest value shows the fault best, because even a healthy follower lags a little. */
function getStalestReadId(moment: Moment, recent: readonly TraceEntry<ReplicatedQueue>[]): number {
  const { accesses, recentStaleReads, lastStaleRead } = getStats(moment).registers;
  const isStaleRead = (entry: TraceEntry<ReplicatedQueue>) =>
    entry.kind === 'operationReturned' &&
    recentStaleReads.some(({ client, number }) => entry.address === client && entry.data.number === number);
  const staleIds = new Set(recent.filter(isStaleRead).map(({ id }) => id));
  const [stalest] = accesses
    .toArray()
    .filter(({ returnedId }) => staleIds.has(returnedId))
    .map(({ returnedId, knownId }) => ({ id: returnedId, age: returnedId - knownId }))
    .sort((a, b) => b.age - a.age);
  return (stalest ?? lastStaleRead!.entry).id;
}

const base: PlaygroundBase<ReplicatedQueue, ReplicatedQueueMetricId> = {
  alarms: [
    {
      metricId: 'disputedTerm',
      when: { kind: 'atLeast', threshold: 1 },
      describe: (term) => `Term ${term} has more than one leader.`,
      findSubject: () => ({ kind: 'promise', id: 'electionSafety' }),
    },
    noLeaderAlarm(),
    staleLeaderAlarm,
    climbingTermAlarm,
  ],
  caseFinders: {
    jobsDoneTwice: (_, moment) => aboutJob(getStats(moment).jobs.lastDoneTwiceId!),
    staleReads: (recent, moment) => ({ kind: 'entry', id: getStalestReadId(moment, recent) }),
    operationsUnknown: (recent) => aboutLatest(recent, ['operationUnknown'], isOfClient),
    operationsFailed: (recent) =>
      aboutLatest(recent, ['operationReturned'], (entry) => isOfClient(entry) && entry.data.status === 'refused'),
    highestTerm(_, moment) {
      const candidate = findIsolatedCandidate(moment);
      return candidate && aboutProcess(candidate.address);
    },
  },
  harmRules,
  externalKinds: ['client'],
};

export const playgrounds = [elections, readsAndWrites, exactlyOnce].map((setup) => ({ ...base, ...setup }));
