import { formatRunningSeconds } from '#common/format/clock.ts';
import { formatList } from '#common/utils/text.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { describeFailedShare, describeWholeWait } from '../../../common/programs/extent.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Check, Harm } from '../../../common/programs/program.ts';
import { getCoordinators, LOCK_SERVICE, STORAGE } from '../../model/protocol/addresses.ts';
import type { Entry, LeaderElection } from '../../model/types.ts';
import {
  findLeaseChange,
  formatCoordinator,
  getStatus,
  listEvents,
  listPendingCalls,
  listProgramFacts,
  type Run,
} from './history.ts';

/* Only what the job board and storage have recorded decides a check. Leases and calls are its evidence. */

type Write = Entry<'writeAccepted'>;

const LOCK_CALLS = ['lock.acquire', 'lock.renew', 'lock.release'];

export const assignedOnce: Check<LeaderElection> = {
  title: 'No job is assigned twice',
  findHarm(run) {
    const writes = listEntries(run, 'writeAccepted');
    const getFirst = (write: Write) => writes.find(({ data }) => data.jobId === write.data.jobId)!;
    const repeats = writes.filter((write) => getFirst(write) !== write);
    const [second] = repeats;
    if (second === undefined) return undefined;
    const extent = describeFailedShare(
      new Set(repeats.map(getFirst)).size,
      listEntries(run, 'jobAdded').length,
      'jobs',
    );
    return { ...describeDuplicate(run, getFirst(second), second), extent };
  },
};

export const assignedWithin = (seconds: number): Check<LeaderElection> => ({
  title: `Every job is assigned within ${seconds} s`,
  findHarm(run) {
    const writes = listEntries(run, 'writeAccepted');
    const waits = listEntries(run, 'jobAdded').map((added) => ({
      added,
      dueMicros: added.atMicros + seconds * MICROS_PER_SECOND,
      endMicros: writes.find(({ data }) => data.jobId === added.data.jobId)?.atMicros,
    }));
    const late = waits.filter(({ dueMicros, endMicros = run.end.nowMicros }) => endMicros > dueMicros);
    if (late.length === 0) return undefined;
    const { added, dueMicros, endMicros } = late[0]!;
    const extent =
      describeFailedShare(late.length, waits.length, 'jobs') ?? describeWholeWait(added.atMicros, endMicros);
    return { ...describeWait(run, added, dueMicros), extent };
  },
});

/** When the writer first got the job. */
const getReadMicros = (run: Run, { data }: Write): Micros =>
  listProgramFacts(run, data.from).find(
    (fact) => fact.kind === 'programResumed' && fact.subject === `job ${data.jobId}`,
  )!.atMicros;

const getSendMicros = (run: Run, { atMicros, data }: Write): Micros =>
  listProgramFacts(run, data.from).findLast(
    (fact) =>
      fact.kind === 'programCalled' &&
      fact.name === 'storage.write' &&
      fact.subject === `job ${data.jobId}` &&
      fact.atMicros <= atMicros,
  )!.atMicros;

const findGrant = (run: Run, holder: Address, untilMicros: Micros) =>
  listEntries(run, 'leaseGranted').findLast(({ atMicros, data }) => atMicros <= untilMicros && data.holder === holder);

function describeDuplicate(run: Run, first: Write, second: Write): Harm {
  const { atMicros } = second;
  const writes = [first, second];
  const processes = [...new Set(writes.map(({ data }) => data.from))];
  const starts = writes.map((write) => findGrant(run, write.data.from, getReadMicros(run, write))?.atMicros ?? 0);
  const fromMicros = Math.min(...starts);
  const subject = `job ${second.data.jobId}`;
  const firstDelay = processes.length > 1 ? describeDelay(run, first) : undefined;
  const lease = findLeaseChange(run, atMicros);
  const isByLeader = lease?.kind === 'leaseGranted' && lease.data.holder === second.data.from;
  // The picture shows the second write, so the sentence must tell when the fault lies with the first.
  const writers =
    firstDelay !== undefined && isByLeader
      ? `first by ${formatAddress(first.data.from)}, ${firstDelay}, and now by the new leader.`
      : `by ${formatProcesses(processes, formatAddress)}. ${describeLeases(run, first, second)}`;
  return {
    atMicros,
    causeMicros: getSendMicros(run, firstDelay === undefined ? second : first),
    sentence: `Job ${second.data.jobId} is assigned twice, ${writers}`.trim(),
    subject,
    processes,
    related: { names: LOCK_CALLS, fromMicros },
    events: [
      ...listEvents(run, processes, fromMicros, atMicros),
      ...writes.map((write) => ({ atMicros: write.atMicros, process: write.data.from, text: `${subject} assigned` })),
    ],
  };
}

/** Empty if the leases explain nothing. */
function describeLeases(run: Run, first: Write, second: Write): string {
  const isOneWriter = first.data.from === second.data.from;
  const [unleased, other] = [first, second].filter(({ atMicros, data }) => !findGrant(run, data.from, atMicros));
  if (other !== undefined && !isOneWriter) return 'Neither held a lease.';
  if (unleased !== undefined) return `${formatCoordinator(unleased.data.from)} didn’t hold a lease.`;
  if (isOneWriter) {
    const hasTimedOut = listProgramFacts(run, first.data.from).some(
      (fact) =>
        fact.kind === 'programResumed' &&
        fact.atMicros <= second.atMicros &&
        fact.subject === `job ${first.data.jobId}` &&
        fact.error?.name === 'Timeout',
    );
    return hasTimedOut ? 'One of its writes timed out, but had actually worked.' : '';
  }
  const delay = describeDelay(run, second);
  if (delay !== undefined) return `${formatCoordinator(second.data.from)}’s write arrived ${delay}.`;
  const readMicros = getReadMicros(run, second);
  if (readMicros > findGrant(run, second.data.from, second.atMicros)!.atMicros) return '';
  return `${formatCoordinator(second.data.from)} got the job at ${formatRunningSeconds(readMicros)}, before it acquired its latest lease.`;
}

/** Undefined if the writer still held its lease when the write arrived, or never had one. */
function describeDelay(run: Run, write: Write): string | undefined {
  const { from } = write.data;
  const grant = findGrant(run, from, write.atMicros);
  if (grant === undefined) return undefined;
  const ends = [...listEntries(run, 'leaseExpired'), ...listEntries(run, 'leaseReleased')];
  const end = ends.find(({ id, data }) => data.holder === from && id > grant.id && id < write.id);
  if (end === undefined) return undefined;
  const verb = end.kind === 'leaseExpired' ? 'expired' : 'was released';
  const delay = formatRunningSeconds(write.atMicros - end.atMicros);
  return `${delay} after its lease ${verb}`;
}

function describeWait(run: Run, added: Entry<'jobAdded'>, atMicros: Micros): Harm {
  const { jobId } = added.data;
  const processes = getCoordinators(run.end.parameters);
  const fromMicros = findLeaseChange(run, added.atMicros)?.atMicros ?? 0;
  const seconds = (atMicros - added.atMicros) / MICROS_PER_SECOND;
  const outage = describeOutage(run, atMicros);
  return {
    atMicros,
    sentence: `Job ${jobId} still isn’t assigned after ${seconds} s. ${outage ?? describeHolder(run, atMicros)}`,
    isDuringOutage: outage !== undefined,
    subject: `job ${jobId}`,
    processes,
    related: { names: LOCK_CALLS, fromMicros },
    events: [
      ...listEvents(run, processes, fromMicros, atMicros),
      ...processes.map((process) => ({ atMicros, process, text: describeActivity(run, process, atMicros) })),
    ],
  };
}

/** No coordinator can assign a job without both services, and a lock service that is down ends no lease. */
function describeOutage(run: Run, atMicros: Micros): string | undefined {
  const lockStatus = getStatus(run, LOCK_SERVICE, atMicros);
  if (lockStatus !== 'up') return `The lock service is ${lockStatus}.`;
  const storageStatus = getStatus(run, STORAGE, atMicros);
  return storageStatus === 'up' ? undefined : `Storage is ${storageStatus}.`;
}

function describeHolder(run: Run, atMicros: Micros): string {
  const change = findLeaseChange(run, atMicros);
  if (change === undefined) return 'Nobody has acquired the lease yet.';
  const duration = formatRunningSeconds(atMicros - change.atMicros);
  if (change.kind !== 'leaseGranted') {
    const hasAsked = listEntries(run, 'campaigned').some((entry) => entry.id > change.id && entry.atMicros <= atMicros);
    return `The lease has been free for ${duration}${hasAsked ? '' : ', and nobody has asked for it'}.`;
  }
  const name = formatCoordinator(change.data.holder);
  const status = getStatus(run, change.data.holder, atMicros);
  return status === 'up'
    ? `${name} has held the lease for ${duration}.`
    : `${name} is ${status}, but still holds the lease.`;
}

function describeActivity(run: Run, process: Address, atMicros: Micros): string {
  const status = getStatus(run, process, atMicros);
  if (status !== 'up') return `still ${status}`;
  // `setInterval` and `setTimeout` are sleeps too.
  const waits = listPendingCalls(run, process, atMicros).map(
    ({ name, line }) => `${name === 'sleep' ? 'a timer' : name} (line ${line})`,
  );
  return waits.length === 0 ? 'has no call in flight' : `waits for ${formatList([...new Set(waits)])}`;
}
