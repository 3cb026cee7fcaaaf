import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { HEADROOM, SECOND_MS, timeoutFor } from '#engine/failures/formulas.ts';
import type { Params } from '../../model/parameters.ts';
import { AVAILABILITY_HARMS, describeFate, WAIT_HARMS, withOutage } from './harmGroups.ts';
import { getEndedTenures, getLeaderAt, getSetbackTimes, outnumbersFaults } from './leadership.ts';
import {
  FAST_DISK_MS,
  getLongestTimeoutMs,
  getRequestMs,
  getRoundTripMs,
  getSlowestWriteMs,
  withElectionTimeout,
} from './timing.ts';
import type { RaftEvidence, RaftFailure, RaftFault, RaftFix } from './types.ts';

/* Failures that begin with a slow or hanging disk. */

/** Beyond this, a timeout that hides a disk's stalls makes every real crash an outage. */
const MAX_TIMEOUT_FOR_STALLS_MS = 10 * SECOND_MS;

const DISK_ADVICE = `Give the log a disk of its own, on which 99% of the writes take less than ${formatMs(FAST_DISK_MS)}.`;

const withFastDisk = ({ diskSyncMs }: Params): RaftFix['changes'] => ({
  diskSyncMs: Math.min(diskSyncMs, FAST_DISK_MS / HEADROOM),
  diskSyncJitterMs: 0,
});

/** The longest that a disk write can take at one moment. */
type Stall = { readonly durationMs: number; readonly parameters: Params; readonly fault?: RaftFault | undefined };

function getSlowWriteAt(run: RaftEvidence, atMs: number): Stall {
  const parameters = run.getParametersAt(atMs);
  const recently = { target: 'server', fromMs: atMs - getLongestTimeoutMs(parameters), toMs: atMs };
  // A slowdown is not to blame for disks that are too slow without it.
  const isSlowAnyway = HEADROOM * getSlowestWriteMs(parameters) > parameters.electionTimeoutMinMs;
  const fault = isSlowAnyway ? undefined : run.findFault('slow', recently);
  return { durationMs: getSlowestWriteMs(parameters) * (fault?.command.factor ?? 1), parameters, fault };
}

/** The stalls that came with a lost leader or a failed election, the longest first. */
function findStalls(run: RaftEvidence): readonly Stall[] {
  // A disk that hangs until somebody repairs it is broken, and replacing its leader is right.
  const hangs = getEndedTenures(run).flatMap(({ endedBy: fault, toMs }) =>
    fault?.command.do === 'hangDisk' && fault.command.forMs !== undefined
      ? { durationMs: fault.command.forMs, parameters: run.getParametersAt(toMs), fault }
      : [],
  );
  const slowWrites = getSetbackTimes(run)
    .map((atMs) => getSlowWriteAt(run, atMs))
    .filter(({ durationMs, parameters }) => durationMs > getRoundTripMs(parameters));
  const stalls = [...hangs, ...slowWrites]
    .filter(({ durationMs, parameters }) => HEADROOM * durationMs > parameters.electionTimeoutMinMs)
    .toSorted((a, b) => b.durationMs - a.durationMs);
  return outnumbersFaults(run, stalls.length) ? stalls : [];
}

function describeStall({ durationMs, parameters: { diskSyncMs, diskSyncJitterMs }, fault }: Stall): string {
  if (fault !== undefined) return `Because of ${fault.text}, a disk write can take ${formatMs(durationMs)}`;
  if (diskSyncJitterMs === 0) return `A disk write takes ${formatExactMs(diskSyncMs)}`;
  return `A disk write takes ${formatExactMs(diskSyncMs)}, plus up to ${formatExactMs(diskSyncJitterMs)} of jitter`;
}

export const diskStallElections: RaftFailure = {
  id: 'disk-stall-elections',
  harms: AVAILABILITY_HARMS,
  detect(run, harmId) {
    const stalls = findStalls(run);
    if (stalls[0] === undefined) return undefined;
    const { durationMs, parameters, fault } = stalls[0];
    const timeoutMs = timeoutFor(durationMs);
    const isHang = fault?.command.do === 'hangDisk';
    // Clients get over one long stall sooner with a new leader.
    const isWorthWaiting = !isHang || stalls.length > 1 || durationMs <= HEADROOM * getLongestTimeoutMs(parameters);
    const timers =
      isWorthWaiting && timeoutMs <= MAX_TIMEOUT_FOR_STALLS_MS && withElectionTimeout(timeoutMs, parameters);
    const disk = !isHang && getSlowestWriteMs(parameters) > FAST_DISK_MS && withFastDisk(parameters);
    const waiting =
      parameters.duringDiskWrites === 'nothing' ? 'Heartbeats and votes' : 'Votes and the followers’ answers';
    return {
      cause: `${describeStall(stalls[0])}. ${waiting} wait for the disk, and the shortest election timeout is ${formatExactMs(parameters.electionTimeoutMinMs)}. The servers started ${formatCounted(run.metric('elections'), 'election')}.`,
      explanation: withOutage(
        'A server waits for its disk before it answers the others. A disk took so long that they gave up waiting and called an election.',
        harmId,
      ),
      // Each of several stalls does too little of the harm to pass the removal test.
      fault: stalls.every((stall) => stall.fault === fault) ? fault : undefined,
      fixes: [
        // Moving a log takes days, and changing a timer minutes, so an operator starts both.
        disk &&
          (timers ? { id: 'faster-disk', changes: { ...disk, ...timers } } : { id: 'dedicated-disk', changes: disk }),
        timers && { id: 'longer-election-timeout', changes: timers, trades: WAIT_HARMS },
      ],
      advice: `${DISK_ADVICE} A longer election timeout only hides the stalls, and clients still wait for them.`,
    };
  },
};

export const grayFailure: RaftFailure = {
  id: 'gray-failure',
  harms: [...WAIT_HARMS, 'operationsUnknown'],
  detect(run, harmId) {
    const fault = run
      .findFaults('hangDisk')
      .find(
        ({ addresses, fromMs, toMs }) =>
          run.getParametersAt(fromMs).duringDiskWrites === 'heartbeats' &&
          [fromMs, toMs].every((atMs) => getLeaderAt(run, atMs) === addresses[0]),
      );
    if (fault === undefined) return undefined;
    return {
      cause: `Because of ${fault.text}, that leader could commit nothing for ${formatMs(fault.durationMs)}. It sends heartbeats while its disk writes, so no follower replaced it.`,
      explanation: `The leader’s disk hung, so it couldn’t save anything. But it kept telling the other servers that it was alive, so they didn’t replace it, and requests ${describeFate(harmId)}.`,
      fault,
      fixes: [{ id: 'heartbeats-wait-for-disk', changes: { duringDiskWrites: 'nothing' }, trades: AVAILABILITY_HARMS }],
      advice: DISK_ADVICE,
    };
  },
};

export const slowCommits: RaftFailure = {
  id: 'slow-commits',
  harms: WAIT_HARMS,
  isGeneral: true,
  detect(run) {
    const moments = [0, ...run.recorded.scenario.script.map(({ atMs }) => atMs).filter((atMs) => atMs < run.endMs)];
    const [slowest] = moments.map((atMs) => getSlowWriteAt(run, atMs)).toSorted((a, b) => b.durationMs - a.durationMs);
    const { durationMs, parameters, fault } = slowest!;
    if (durationMs <= Math.max(FAST_DISK_MS, getRoundTripMs(parameters))) return undefined;
    return {
      cause: `${describeStall(slowest!)}. Each commit waits for the disks of a majority.`,
      explanation:
        'A write is confirmed only once a majority of the servers have it on disk. A slow disk held that up, so requests had to wait.',
      fault,
      fixes: [
        getSlowestWriteMs(parameters) > FAST_DISK_MS && { id: 'dedicated-disk', changes: withFastDisk(parameters) },
      ],
      advice: DISK_ADVICE,
      expectedDelayMs: getRequestMs(parameters) + HEADROOM * durationMs,
    };
  },
};
