import { sumBy } from '#common/utils/math.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { fromEntries, leftoversOf } from '../../../common/picture/leftovers.ts';
import {
  formatGap,
  formatSeconds,
  getLeaderlessMs,
  type SetupOutcome,
  total,
} from '../../../common/picture/outcome.ts';
import { WORDS } from '../../../common/picture/outcomeWords.ts';
import type { PlaygroundMoment } from '../../../common/picture/playground.ts';
import { getSlowRequestMs } from '../../explanations/harms.ts';
import { getMaxLatencyMs } from '../../model/geography.ts';
import type { ReplicatedQueueMetricId } from '../../model/metrics/index.ts';
import {
  findSlowestOperation,
  getCurrentWaitMs,
  type RecentOperations,
  recentOperations,
} from '../../model/metrics/operations.ts';
import { type ReplicatedQueueTotals, replicatedQueueTotals } from '../../model/metrics/totals.ts';
import type { ReplicatedQueue } from '../../model/types.ts';

type Column = SetupOutcome<ReplicatedQueue, ReplicatedQueueMetricId>;

export const clientWait: Column = {
  id: 'clientWaitMs',
  label: 'Client wait',
  noun: 'wait',
  words: { ...WORDS.wait, harmIds: ['oldestOpenRequestMs', 'operationLatencyP95Ms', 'leaderlessMs'] },
  kind: 'waiting',
  unit: 'ms',
  limit: 120,
  getLimit: (parameters) => getSlowRequestMs({ ...parameters, linkMs: getMaxLatencyMs(parameters) }),
  step: 25,
  read: (moment) =>
    findSlowestOperation(moment.fold<RecentOperations>(recentOperations.id), moment.view.nowMicros)?.ms ?? 0,
  readCurrent: (moment) => getCurrentWaitMs(moment.fold<RecentOperations>(recentOperations.id), moment.view.nowMicros),
  describe: (ms) => `A client has had to wait ${formatSeconds(ms)}`,
};

const select = fromEntries<ReplicatedQueue>();

/** The totals leave out the workers' requests. */
const toRequestKey = ({ address, data }: { readonly address: string; readonly data: { readonly number: number } }) =>
  address.startsWith('client') ? `${address} ${data.number}` : [];

const invoked = select(['operationInvoked'], toRequestKey);

const getStats = (moment: PlaygroundMoment<ReplicatedQueue>) =>
  moment.fold<ReplicatedQueueTotals>(replicatedQueueTotals.id).stats;

export const staleReads: Column = {
  ...total('wrong', 'staleReads', 'Stale reads', 'stale read', 'served', 'stale read'),
  words: { event: '{} returned an old value', noun: 'read', harmIds: ['linearizable'] },
  leftovers: {
    entryKinds: invoked.entryKinds,
    // Only the latest is known. If it was under way, so were the others.
    count: (run, rise) =>
      invoked.list(run).includes(toRequestKey(getStats(run).registers.lastStaleRead!.entry)) ? 0 : rise,
  },
};

const submitted = select(['operationInvoked'], ({ data: { operation } }) =>
  operation.op === 'submit' ? operation.jobId : [],
);

export const duplicates: Column = {
  ...total('wrong', 'jobsDoneTwice', 'Duplicates', 'duplicate', 'committed', 'duplicate'),
  words: WORDS.doneTwice,
  leftovers: {
    entryKinds: submitted.entryKinds,
    count: (run, rise) =>
      rise - sumBy(submitted.list(run), (id) => (getStats(run).jobs.timesDone.get(Number(id)) ?? 1) - 1),
  },
};

export const unknown: Column = {
  ...total('failed', 'operationsUnknown', 'No answer', 'request', 'got no answer', 'unanswered request'),
  words: { event: '{} went unanswered', none: 'no request was given up', noun: 'request' },
  // Requests that fail during the first election are no harm.
  countsFromStart: false,
  leftovers: leftoversOf(select(['operationUnknown'], toRequestKey), invoked),
};

export const refused: Column = {
  ...total('refused', 'operationsFailed', 'Refused', 'request', 'refused'),
  words: { event: '{} {were} refused', noun: 'request', harmIds: ['operationsUnknown', 'leaderlessMs'] },
  countsFromStart: false,
  leftovers: leftoversOf(
    select(['operationReturned'], (entry) => (entry.data.status === 'refused' ? toRequestKey(entry) : [])),
    invoked,
  ),
};

export const downtime: Column = {
  id: 'leaderlessMs',
  label: 'Downtime',
  kind: 'waiting',
  unit: 'ms',
  step: 25,
  format: formatGap,
  adapt: ({ electionTimeoutMaxMs }) => ({
    read: (moment) =>
      getLeaderlessMs(getStats(moment).elections.leaderless, moment.view.nowMicros, 2 * electionTimeoutMaxMs),
  }),
  describe: (ms) => `There was ${formatGap(ms)} of downtime`,
  noun: 'downtime',
  words: WORDS.downtime,
  findSubject: () => ({ kind: 'noLeader' }),
};

const lost: Column = {
  ...total('failed', 'acknowledgedLost', 'Lost', 'confirmed job', 'lost', 'lost job'),
  words: { ...WORDS.lost, noun: 'confirmed job', harmIds: ['noAcknowledgedJobLost'] },
  findSubject: () => ({ kind: 'promise', id: 'noAcknowledgedJobLost' }),
};

const deadLetters: Column = {
  ...total('refused', 'deadLetters', 'Dead letters', 'job', 'dead-lettered', 'dead letter'),
  words: WORDS.givenUp,
  findSubject(_, { view }) {
    const lists = getProcesses(view, 'server').flatMap(({ data }) => data?.machine.queue.deadLetters ?? []);
    const latest = lists.sort((a, b) => b.size - a.size)[0]?.last;
    return latest && { kind: 'job', id: latest.jobId };
  },
};

export const HARMS = [unknown, refused, staleReads, duplicates, lost, deadLetters];
