import { formatMs } from '#common/format/duration.ts';
import { getEntryIdAt, getParametersAt } from '#engine/narration/activeFaults.ts';
import { findSlowDisk, isSignificant, type Period } from '#engine/narration/impediments.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { findRecovery, getActiveFaults } from '#engine/narration/timelineQueries.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { getMajoritySize } from '../../model/protocol/quorum.ts';
import type { RaftHistory } from '../../model/types.ts';
import { getMembers, getReachableMembers } from './membership.ts';

const findDiskHang = (server: Address, run: RaftHistory, untilId: number): TraceEntry | undefined =>
  getActiveFaults(run.timeline, ['diskHung'], untilId).find(({ address }) => address === server);

/** "The disk of server 1 has hung since …", without a full stop. */
function formatDiskHang(hang: TraceEntry, run: RaftHistory): string {
  const end = findRecovery(run.timeline, hang);
  const disk = `The disk of ${run.name(hang.address)}`;
  return end === undefined
    ? `${disk} has hung since {${hang.atMicros}}`
    : `${disk} hung from {${hang.atMicros}} until {${end.atMicros}}`;
}

/** The hanging disks of these servers. */
export function explainDiskHangs(
  servers: readonly Address[],
  run: RaftHistory,
  untilId: number,
): ExplanationSentence | undefined {
  const hangs = servers.flatMap((server) => findDiskHang(server, run, untilId) ?? []);
  const [first, second] = hangs;
  if (first === undefined) return undefined;
  if (second === undefined) return cite(`${formatDiskHang(first, run)}.`, first);
  const names = formatProcesses(
    hangs.map(({ address }) => address),
    run.name,
  );
  const isOngoing = hangs.every((hang) => run.events.isFaultActive(hang));
  return cite(`The disks of ${names} ${isOngoing ? 'hang' : 'hung'}.`, ...hangs);
}

/** The hangs and slowdowns of a server's disk that took up much of a period. */
export function findDiskFaults(address: Address, period: Period, run: RaftHistory): readonly ExplanationSentence[] {
  const hangs = run.all(
    'diskHung',
    (hang) => hang.address === address && isSignificant(hang, findRecovery(run.timeline, hang), period),
  );
  const writeMs = run.setting('diskSyncMs', getEntryIdAt(run, period.untilMicros));
  return [
    ...hangs.map((hang) => cite(`${formatDiskHang(hang, run)}.`, hang)),
    ...findSlowDisk(address, writeMs, period, run),
  ];
}

/** A leader that sent nothing for much of a period, because it waited for its disk. */
export function explainBlockedLeader(
  leader: Address,
  period: Period,
  run: RaftHistory,
): ExplanationSentence | undefined {
  const untilId = getEntryIdAt(run, period.untilMicros);
  const { duringDiskWrites, heartbeatIntervalMs } = getParametersAt(run, untilId);
  if (duringDiskWrites !== 'nothing') return undefined;
  const sendTimes = run
    .all(
      'messageSent',
      ({ id, address, data }) => address === leader && id <= untilId && data.message.kind === 'appendEntries',
    )
    .map(({ atMicros }) => Math.max(atMicros, period.sinceMicros));
  // The held messages all leave when the write is done, which may be just before the period ends.
  const isSilent = [...sendTimes, period.untilMicros].some(
    (atMicros, index) => atMicros - (sendTimes[index - 1] ?? period.sinceMicros) > heartbeatIntervalMs * 1_000,
  );
  if (!isSilent) return undefined;
  const faults = findDiskFaults(leader, period, run);
  const writeMs = getMaxWriteMs(getParametersAt(run, getEntryIdAt(run, period.sinceMicros)));
  const slowWrites = writeMs > heartbeatIntervalMs ? cite(`A disk write takes up to ${formatMs(writeMs)}.`) : undefined;
  const cause = joinSentences(...faults) ?? explainDiskHangs([leader], run, untilId) ?? slowWrites;
  return (
    cause && { ...cause, text: `${cause.text.slice(0, -1)}, and a leader sends nothing while it waits for its disk.` }
  );
}

const getMaxWriteMs = ({ diskSyncMs, diskSyncJitterMs }: Params): number => diskSyncMs + diskSyncJitterMs;

/** The hanging disks that keep a leader from committing: its own, or so many that no majority can write. */
export function explainBlockedCommit(
  leader: Address,
  run: RaftHistory,
  untilId: number,
): ExplanationSentence | undefined {
  const own = explainDiskHangs([leader], run, untilId);
  if (own !== undefined && getParametersAt(run, untilId).duringDiskWrites !== 'everything') return own;
  const reachable = getReachableMembers(leader, run, untilId);
  const writable = reachable.filter((member) => findDiskHang(member, run, untilId) === undefined);
  const isEnough = writable.length >= getMajoritySize(getMembers(leader, run, untilId).length);
  return isEnough ? undefined : explainDiskHangs(reachable, run, untilId);
}
