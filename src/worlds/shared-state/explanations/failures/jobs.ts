import { group } from 'd3-array';
import type { Fault, FaultCommandName } from '#engine/failures/faults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { AnyEntry, Entry, SharedState } from '../../model/types.ts';
import type { SharedStateEvidence } from './types.ts';

/* Looks up what became of the jobs and likes, and what interrupted them. */

export const STOP_KINDS = ['crashed', 'left'] as const;
export const STOP_FAULTS = ['crash', 'terminate', 'deploy'] as const;

type Interruption = Entry<(typeof STOP_KINDS)[number] | 'programRestarted'>;

const getDoneIds = (run: SharedStateEvidence) => new Set(run.all('effectApplied').map(({ data }) => data.itemId));

/** The entries about each job, in their order. */
export function groupByJob<E extends { readonly data: { readonly itemId?: number } }>(entries: readonly E[]): E[][] {
  return [...group(entries, ({ data }) => data.itemId).values()];
}

/** Pairs each entry with the previous one about the same job. */
export const findRepeats = <E extends { readonly data: { readonly itemId: number } }>(entries: readonly E[]) =>
  groupByJob(entries).flatMap((ofJob) => ofJob.slice(1).map((second, index) => [ofJob[index]!, second] as const));

/** Pairs each repeated result, whether stored or ignored, with the one before it. */
export function findRepeatedResults(run: SharedStateEvidence) {
  const results = [...run.all('effectApplied'), ...run.all('duplicateRecognised')];
  return findRepeats(results.toSorted((a, b) => a.id - b.id));
}

/** The commit that saved an upload's row. */
export const findSave = (itemId: number, run: SharedStateEvidence): Entry<'rowCommitted'> | undefined =>
  run.first('rowCommitted', ({ data }) => data.table === 'photos' && data.itemId === itemId);

/** The arrivals of the jobs that are neither done nor forgotten, oldest first. */
export function findOpenJobs(run: SharedStateEvidence): readonly Entry<'itemCreated' | 'slotDue'>[] {
  const closedIds = new Set([...getDoneIds(run), ...run.all('jobLost').map(({ data }) => data.itemId)]);
  return [...run.all('itemCreated'), ...run.all('slotDue')].filter(({ data }) => !closedIds.has(data.itemId));
}

/** The start of each app's latest like, unless that was committed. */
export function findOpenLikes(run: Pick<SharedStateEvidence, 'all' | 'last'>): readonly Entry<'likeStarted'>[] {
  const latest = new Map(run.all('likeStarted').map((start) => [start.address, start]));
  return [...latest.values()].filter(
    (start) => !run.last('rowCommitted', ({ id, data }) => id > start.id && data.by === start.address),
  );
}

/** The disks that hold rows or jobs. */
export const isDataDisk = (address: Address): boolean => address === DATABASE || address === BROKER;

/** The jobs that stayed forgotten, except for those on a wiped disk. */
export function findDroppedJobs(run: SharedStateEvidence): readonly Entry<'jobLost'>[] {
  const doneIds = getDoneIds(run);
  const wipeTimes = run.all('diskWiped', ({ address }) => isDataDisk(address)).map(({ atMicros }) => atMicros);
  return run.all('jobLost', ({ atMicros, data }) => !doneIds.has(data.itemId) && !wipeTimes.includes(atMicros));
}

export function describeInterruption(entry: Interruption): string {
  if (entry.kind === 'programRestarted') return 'lost its connection';
  return entry.kind === 'crashed' && entry.data.stop === undefined ? 'crashed' : 'was stopped';
}

/** "crashed at {700000}" */
export const formatInterruption = (entry: Interruption): string => `${describeInterruption(entry)} ${timeLink(entry)}`;

/** The state in which a fault leaves the process that it silences. */
export function describeState({ command }: Fault<SharedState>): string {
  if (command.do === 'pause') return 'frozen';
  return command.do === 'cut' || command.do === 'partition' ? 'cut off' : 'down';
}

/** Where and when to look for the fault behind a harm: at these processes, during this period. */
export type FaultWindow = { readonly addresses: readonly Address[]; readonly fromMs: number; readonly toMs: number };

/** Only the entry's process, and only at the moment of that entry. */
export const getFaultWindowAt = (entry: AnyEntry): FaultWindow => ({
  addresses: [entry.address],
  fromMs: getEntryMs(entry),
  toMs: getEntryMs(entry),
});

/** These faults are recorded without the process that they hit. */
const UNTARGETED_FAULTS: readonly string[] = ['deploy', 'drop', 'delay'];

export const isInWindow = (fault: Fault<SharedState>, { addresses, fromMs, toMs }: FaultWindow): boolean =>
  fault.fromMs <= toMs &&
  fault.toMs >= fromMs &&
  (UNTARGETED_FAULTS.includes(fault.command.do) || fault.addresses.some((address) => addresses.includes(address)));

/** The case that the most likely fault has hit, with that fault. If there is none, the first case without a fault. */
export function blame<Case extends FaultWindow>(
  cases: readonly Case[],
  kinds: readonly FaultCommandName<SharedState>[],
  run: SharedStateEvidence,
): (Case & { readonly fault?: Fault<SharedState> }) | undefined {
  for (const fault of run.findFaults(kinds)) {
    const hit = cases.find((candidate) => isInWindow(fault, candidate));
    if (hit !== undefined) return { ...hit, fault };
  }
  return cases[0];
}
