import { formatCounted } from '#common/format/format.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type {
  Address,
  EntryKind,
  EntryOf,
  ProcessKind,
  TraceEntry,
  WorldTypes,
} from '#engine/simulation/kernel/types.ts';
import type { ProducerData } from '../model/producer.ts';
import { type JobIds, listRetriedUploadIds, type Outcome } from './outcome.ts';
import type { PlaygroundAlarm, PlaygroundMoment } from './playground.ts';

/* The alarms and case finders that several worlds' playgrounds share. */

/** "1 job is", "3 jobs are". */
export const countedAre = (count: number, noun: string): string =>
  `${formatCounted(count, noun)} ${count === 1 ? 'is' : 'are'}`;

export const aboutJob = (id: number): WhySubject => ({ kind: 'job', id });

export const aboutProcess = (id: Address): WhySubject => ({ kind: 'address', id });

/** Jobs are numbered in the order of their arrival. Undefined without any. */
export const aboutOldestJob = (ids: readonly number[]): WhySubject | undefined =>
  ids.length === 0 ? undefined : aboutJob(ids.reduce((oldest, id) => Math.min(oldest, id)));

/** The outcome for the jobs that clients still wait for. */
export function unfinishedJobs<W extends WorldTypes, Id extends string>(
  id: Id,
  limit: number,
  getOpenIds: (moment: PlaygroundMoment<W>) => JobIds,
): Outcome<W, Id> {
  return {
    id,
    label: 'Unfinished',
    kind: 'waiting',
    limit,
    read(moment) {
      const openIds = getOpenIds(moment);
      return openIds.size + listRetriedUploadIds(moment.view, openIds).length;
    },
    describe: (count) => `${countedAre(count, 'job')} unfinished`,
    noun: 'unfinished job',
  };
}

/** The latest entry of some kinds. Call it only for a total that these entries raise, and that has just risen. */
export function aboutLatest<W extends WorldTypes, Kind extends EntryKind<W>>(
  recent: readonly TraceEntry<W>[],
  kinds: readonly Kind[],
  matches: (entry: EntryOf<W, Kind>) => boolean = () => true,
): WhySubject {
  const isWanted = (entry: TraceEntry<W>) => kinds.includes(entry.kind as Kind) && matches(entry as EntryOf<W, Kind>);
  return { kind: 'entry', id: recent.findLast(isWanted)!.id };
}

/** For the worlds with the shared result store. */
export const aboutLatestDuplicate = (recent: readonly TraceEntry[]): WhySubject =>
  aboutLatest(recent, ['effectApplied'], ({ data }) => Number(data.times) > 1);

export const noLeaderAlarm = <W extends WorldTypes>(): PlaygroundAlarm<W, 'leadersNow' | 'leaderlessMs'> => ({
  outcomeId: 'leaderlessMs',
  metricId: 'leadersNow',
  when: { kind: 'zero' },
  isOutage: () => true,
  describe: () => 'There is no leader.',
  findSubject: () => ({ kind: 'noLeader' }),
});

/** Every process of a kind is crashed or paused. `isSingle`: the world never has more than one. */
export function outageAlarm<W extends WorldTypes>(
  kind: ProcessKind<W>,
  name: string,
  { isSingle = false } = {},
): PlaygroundAlarm<W, never> {
  const list = ({ view }: PlaygroundMoment<W>) => getProcesses(view, kind);
  return {
    tone: 'failed',
    isOutage: () => true,
    applies: (moment) => list(moment).length > 0 && list(moment).every(({ status }) => status !== 'up'),
    describe: () => (isSingle ? `The ${name} is not running.` : `No ${name} is running.`),
    findSubject(recent, moment) {
      const addresses = list(moment).map(({ address }) => address);
      const last = recent.findLast(
        (entry) => ['crashed', 'paused'].includes(entry.kind) && addresses.includes(entry.address),
      );
      return aboutProcess(last?.address ?? addresses[0]!);
    },
  };
}

/** A producer retries for a long time, and until it gives up, no metric counts the jobs that it can't submit. */
export function cutOffUploadsAlarm<W extends WorldTypes>(
  recipient: Address,
  name: string,
  isRecipient: (parameters: W['params']) => boolean = () => true,
): PlaygroundAlarm<W, never> {
  // Of the unconfirmed jobs, an older one may have arrived just before the cut.
  const findNewestId = ({ view }: PlaygroundMoment<W>) =>
    getProcesses(view, 'producer' as ProcessKind<W>)
      .filter(({ address }) => findBlockingRule(view.rules(), address, recipient) !== undefined)
      .flatMap(({ data }) => (data as ProducerData | undefined)?.pending ?? [])
      .at(-1)?.item.id;
  return {
    tone: 'failed',
    isOutage: () => true,
    applies: (moment) => isRecipient(moment.view.parameters) && findNewestId(moment) !== undefined,
    describe: () => `Uploads can’t reach ${name}.`,
    findSubject: (_, moment) => aboutJob(findNewestId(moment)!),
  };
}
