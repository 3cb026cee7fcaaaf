import { capitalize } from '#common/utils/text.ts';
import { getStatusLabel } from '#engine/scene/faults.ts';
import type { GaugeSpan } from '#engine/scene/painter.ts';
import type { JobAppearance, MessageAppearance } from '#engine/scene/scene.ts';
import type { SceneContext, SideLabel, SideStatus } from '#engine/scene/sceneDescription.ts';
import { formatAddress, parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, ProcessView, RunningTimer, WorldTypes, WorldView } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../model/addresses.ts';
import type { StoreReply } from '../model/messages.ts';
import { EMPTY_RESULT_STORE, type LedgerRow, type ResultStoreData } from '../model/resultStore.ts';
import type { JobsWorld } from '../model/world.ts';

/** The addresses of all processes of a kind. */

export const getAddressesOfKind = (view: WorldView, kind: string): Address[] =>
  view.addresses().filter((address) => parseAddress(address).kind === kind);

/** "Worker 2", "Lock service". */
export function getDisplayName(address: Address): string {
  return capitalize(formatAddress(address).replaceAll('-', ' '));
}

/** The process's status if it is not up, otherwise `activity`. */
export const describeProcessStatus = (process: ProcessView, activity: string): string =>
  process.status === 'up' ? activity : getStatusLabel(process);

/** A timer's interval, for a progress indicator. A work timer freezes while its process is not up. */
export function getTimerProgress(process: ProcessView, timer: RunningTimer | undefined): GaugeSpan | undefined {
  if (timer === undefined) return undefined;
  const { startedMicros: startMicros, dueMicros: endMicros } = timer;
  const isFrozen = process.status !== 'up' && timer.work;
  return { startMicros, endMicros, ...(isFrozen && { frozenMicros: process.statusSinceMicros }) };
}

/** The maximum number of jobs passed to a shape. The rest are shown as a count. */
export const MAX_SHOWN_JOBS = 60;

/** A queue's first jobs, and its last one, which a click on the queue opens. */
export function abridgeQueue<Job>(queue: PersistentDeque<Job>): readonly Job[] {
  const jobs: Job[] = [];
  for (const job of queue) {
    if (jobs.length === MAX_SHOWN_JOBS) return [...jobs, queue.back!];
    jobs.push(job);
  }
  return jobs;
}

/** The messages that have reached a frozen process, oldest first. */
export const listUnreadMessages = <W extends WorldTypes>(view: WorldView<W>, address: Address) =>
  view.process(address)?.status === 'paused'
    ? view.inFlight().flatMap(({ to, held, message }) => (held && to === address ? [message] : []))
    : [];

/** The maximum number of job ids listed in a description. */
const MAX_DESCRIBED_JOBS = 8;

/** "job 3"; "jobs 1, 2, 3, 4, 5, 6, 7, 8 and 4 more". `count` is the total, if `ids` is incomplete. */
export function formatJobIds(ids: readonly number[], count = ids.length, noun = 'job'): string {
  if (ids.length < 2) return ids.map((id) => `${noun} ${id}`).join('');
  const more = count - MAX_DESCRIBED_JOBS;
  return `${noun}s ${ids.slice(0, MAX_DESCRIBED_JOBS).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Labels a side of a partition: "2 of 5: no quorum", or "2 of 5 running here: no quorum" if some are down. `abilities` are alternatives, longest first. */
export function describePartitionSide(side: SideStatus, kind: string, ...abilities: string[]): SideLabel {
  const { all, here: sideMembers, up } = side;
  if (sideMembers === 0) return { ...side, words: [`no ${kind} here`, `no ${kind}`] };
  const who = up < sideMembers ? `${up} of ${all} running here` : `${up} of ${all}`;
  return { ...side, words: [`${who}: ${abilities[0]}`, ...abilities] };
}

/** Labels a side of a partition whose processes must reach the process `needs`: "2 of 4: can’t get jobs". */
export function describeReachability(
  members: readonly Address[],
  view: WorldView,
  { kind, needs, can }: { readonly kind: string; readonly needs: Address; readonly can: readonly string[] },
): SideLabel {
  const all = getAddressesOfKind(view, kind);
  const sideMembers = all.filter((address) => members.includes(address));
  const up = sideMembers.filter((address) => view.process(address)!.status === 'up');
  const canProgress =
    view.process(needs)?.status === 'up' && up.some((address) => areConnected(view.rules(), address, needs));
  const side = { all: all.length, here: sideMembers.length, up: up.length, canProgress };
  return describePartitionSide(side, kind, ...can.map((ability) => `${canProgress ? 'can' : 'can’t'} ${ability}`));
}

/** The appearance of the result store's reply: a hollow card with a count for an ignored duplicate, otherwise a dot. */
export function getStoredReplyFace({ itemId: id }: StoreReply, view: WorldView<JobsWorld>): MessageAppearance {
  const { times = 0, recognised = 0 } = getDataOrDisk(getProcess(view, RESULT_STORE))?.ledger.get(id) ?? {};
  if (recognised > 0) return { form: 'card', job: { id }, label: `×${times + recognised}`, isHollow: true };
  return { form: 'dot', isHollow: true, isMinor: true };
}

const toResultJob = ({ itemId, times }: LedgerRow): JobAppearance => ({
  id: itemId,
  ...(times > 1 && { deliveries: times }),
});

/** Cached by ledger, which changes far less often than the scene. */
const resultCache = new WeakMap<ResultStoreData['ledger'], readonly JobAppearance[]>();

const latestResultCache = new WeakMap<ResultStoreData['ledger'], readonly JobAppearance[]>();

/** The album's latest jobs, in the order of their arrival. */
export function getLatestResults(view: WorldView<JobsWorld>): readonly JobAppearance[] {
  const { ledger, latestIds } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;
  const jobs = latestResultCache.get(ledger) ?? latestIds.map((id) => toResultJob(ledger.get(id)!));
  latestResultCache.set(ledger, jobs);
  return jobs;
}

/** The album's jobs and their total. These are all jobs by id, or in a playground the latest ones as they arrived. */
export function getAlbumContents({ view, isPlayground }: Pick<SceneContext<JobsWorld>, 'view' | 'isPlayground'>) {
  const { ledger } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;
  if (isPlayground) return { jobs: getLatestResults(view), count: ledger.size, isPaged: true };
  const jobs = resultCache.get(ledger) ?? [...ledger.values()].map(toResultJob).sort((a, b) => a.id - b.id);
  resultCache.set(ledger, jobs);
  return { jobs, count: ledger.size, isPaged: false };
}

/** Lists the album's jobs for a node's description. In a playground it lists the newest first. */
export function formatAlbumJobs(
  context: Pick<SceneContext<JobsWorld>, 'view' | 'isPlayground'>,
  noun?: string,
): string {
  const { jobs, count, isPaged } = getAlbumContents(context);
  const listed = isPaged ? jobs.slice(-MAX_DESCRIBED_JOBS).reverse() : jobs.slice(0, MAX_DESCRIBED_JOBS);
  return formatJobIds(
    listed.map(({ id }) => id),
    count,
    noun,
  );
}
