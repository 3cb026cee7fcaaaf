import { formatDuration } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { createFaultTimeline, getActiveFaults } from '#engine/narration/timelineQueries.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { PendingCall, ProgramFact } from '#engine/simulation/programs/protocol.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Harm } from '../../../common/programs/program.ts';
import { LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import type { Entry, LeaderElection } from '../../model/types.ts';

/* Reads from a run's trace who held the lease, and what happened to each coordinator. */

export type Run = RecordedRun<LeaderElection>;
type HarmEvent = NonNullable<Harm['events']>[number];

/** For the start of a sentence. */
export const formatCoordinator = (address: Address): string => capitalize(formatAddress(address));

export const listProgramFacts = ({ entries }: Run, process: Address) =>
  (entries as readonly TraceEntry[])
    .filter(({ kind, address }) => address === process && kind.startsWith('program'))
    .map(({ kind, atMicros, data }) => ({ ...({ ...data, kind } as ProgramFact), atMicros }));

/** The latest grant, expiry or release. */
export const findLeaseChange = (run: Run, atMicros: Micros) =>
  run.entries.findLast(
    (entry): entry is Entry<'leaseGranted' | 'leaseExpired' | 'leaseReleased'> =>
      entry.atMicros <= atMicros && ['leaseGranted', 'leaseExpired', 'leaseReleased'].includes(entry.kind),
  );

export function getStatus(run: Run, process: Address, atMicros: Micros): 'up' | 'down' | 'frozen' {
  const entries = run.entries.filter((entry) => entry.address === process && entry.atMicros <= atMicros);
  const [fault] = getActiveFaults(createFaultTimeline(entries), ['crashed', 'paused']);
  if (fault === undefined) return 'up';
  return fault.kind === 'crashed' ? 'down' : 'frozen';
}

export function listPendingCalls(run: Run, process: Address, atMicros: Micros): readonly PendingCall[] {
  const crash = listEntries(run, 'crashed').findLast(
    (entry) => entry.address === process && entry.atMicros <= atMicros,
  );
  const pending = new Map<number, PendingCall>();
  for (const fact of listProgramFacts(run, process)) {
    if (fact.atMicros > atMicros || (crash !== undefined && fact.atMicros <= crash.atMicros)) continue;
    if (fact.kind === 'programCalled' && fact.name !== 'log') pending.set(fact.id, fact);
    if (fact.kind === 'programResumed') pending.delete(fact.id);
  }
  return [...pending.values()];
}

function describeEvent(run: Run, entry: Entry): Omit<HarmEvent, 'atMicros'> | undefined {
  switch (entry.kind) {
    case 'leaseExpired':
      return { process: entry.data.holder, text: 'lease expired' };
    case 'linkCut':
    case 'linkMended': {
      const cut = listEntries(run, 'linkCut').findLast(({ id, data }) => id <= entry.id && data.id === entry.data.id);
      if (cut === undefined) return undefined;
      const { from, to } = cut.data;
      if (from !== LOCK_SERVICE && to !== LOCK_SERVICE) return undefined;
      const text = entry.kind === 'linkCut' ? 'link to lock service cut' : 'link restored';
      return { process: from === LOCK_SERVICE ? to : from, text };
    }
    case 'messageDelayed': {
      const sent = listEntries(run, 'messageSent').find(({ id }) => id === entry.data.messageId);
      if (sent?.data.message.kind !== 'write') return undefined;
      return { process: sent.address, text: `write delayed ${formatDuration(entry.data.byMicros)}` };
    }
    case 'messageDropped':
      if (entry.data.message.kind === 'write') return { process: entry.data.from, text: 'write lost' };
      return entry.data.message.kind === 'written' ? { process: entry.address, text: 'write’s reply lost' } : undefined;
    default:
      return undefined;
  }
}

/** What the lock service and the network did to these processes, which no call shows. */
export const listEvents = (run: Run, processes: readonly Address[], fromMicros: Micros, untilMicros: Micros) =>
  run.entries.flatMap((entry): readonly HarmEvent[] => {
    const { atMicros } = entry;
    const event = atMicros >= fromMicros && atMicros <= untilMicros ? describeEvent(run, entry) : undefined;
    return event !== undefined && processes.includes(event.process) ? [{ ...event, atMicros }] : [];
  });
