import { sumBy } from '#common/utils/math.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getPeriodAt, getQuorumLosses, getVoters, reachesQuorum } from './connectivity.ts';
import { getElectionMs, getLongestTimeoutMs } from './timing.ts';
import type { RaftEvidence, RaftFault } from './types.ts';

/* When leaders lost their majority, and whether a fault made them. */

/** A time in which a majority followed one leader, and the gap after it. */
export type Tenure = {
  readonly leader: Address;
  readonly term: number;
  readonly fromMs: number;
  /** Infinite if it lasts to the end of the run. */
  readonly toMs: number;
  /** How long nobody led afterwards, not counting the time without a quorum. */
  readonly gapMs: number;
  /** The fault or command that ended it. Without one, a healthy leader was deposed. */
  readonly endedBy: RaftFault | undefined;
};

export const getTenures = cacheByRun((run: RaftEvidence): readonly Tenure[] => {
  const bands = run.recorded.bands.filter(({ kind }) => kind === 'leader');
  return bands.map(({ term = 0, fromMicros, toMicros = Infinity }, index) => {
    const leader = run.last('leaderElected', ({ data, atMicros }) => data.term === term && atMicros <= fromMicros)!;
    const toMs = microsToMs(toMicros);
    const nextMs = Math.min(run.endMs, microsToMs(bands[index + 1]?.fromMicros ?? Infinity));
    const quorumlessMs = sumBy(getQuorumLosses(run), (loss) =>
      Math.max(0, Math.min(nextMs, loss.toMs) - Math.max(toMs, loss.fromMs)),
    );
    return {
      leader: leader.address,
      term,
      fromMs: microsToMs(fromMicros),
      toMs,
      gapMs: Math.max(0, nextMs - toMs - quorumlessMs),
      endedBy: toMs > run.endMs ? undefined : findEndingFault(run, leader.address, term, toMs),
    };
  });
});

export const getEndedTenures = (run: RaftEvidence): readonly Tenure[] =>
  getTenures(run).filter(({ toMs }) => toMs <= run.endMs);

/** Whether some setbacks are worth naming beside the leaders that faults have ended. */
export const outnumbersFaults = (run: RaftEvidence, setbacks: number): boolean =>
  setbacks > 0 && setbacks >= getEndedTenures(run).filter(({ endedBy }) => endedBy !== undefined).length;

export const getLeaderAt = (run: RaftEvidence, atMs: number): Address | undefined =>
  getTenures(run).find(({ fromMs, toMs }) => fromMs <= atMs && atMs <= toMs)?.leader;

function findEndingFault(run: RaftEvidence, leader: Address, term: number, atMs: number): RaftFault | undefined {
  const parameters = run.getParametersAt(atMs);
  const findLatest = (faults: readonly RaftFault[]) => faults.toSorted((a, b) => b.fromMs - a.fromMs)[0];
  const silencing = run
    .findFaults(SILENCING_FAULTS, { target: 'server' })
    .filter(({ fromMs }) => fromMs === atMs)
    .toSorted((a, b) => Number(b.addresses.includes(leader)) - Number(a.addresses.includes(leader)));
  if (silencing.length > 0) return silencing[0];
  // An election that began during a fault can depose the leader just after it.
  const recently = { fromMs: atMs - getElectionMs(parameters), toMs: atMs };
  const isTransfer = run.first('electionStarted', ({ data }) => data.isTransfer && data.term === term + 1);
  const hasNoQuorum = !reachesQuorum(getPeriodAt(run, atMs), leader);
  return (
    (isTransfer && findLatest(run.findFaults('transfer', { toMs: atMs }))) ??
    findLatest(run.findFaults('elect', recently).filter(({ addresses }) => !addresses.includes(leader))) ??
    findLatest(run.findFaults(['hangDisk', 'pause'], { ...recently, target: leader })) ??
    (getVoters(getPeriodAt(run, atMs)).includes(leader)
      ? undefined
      : findLatest(run.findFaults('removeServer', { target: leader, toMs: atMs }))) ??
    (hasNoQuorum ? findLatest(run.findFaults(['hangDisk', 'addServer', 'removeServer'], recently)) : undefined)
  );
}

/**
 * The moments at which leadership failed although the servers were up and connected: a healthy leader was deposed, or a
 * server had to campaign again.
 */
export const getSetbackTimes = cacheByRun((run: RaftEvidence): readonly number[] => {
  const deposals = getEndedTenures(run).flatMap(({ toMs, endedBy }) => (endedBy === undefined ? toMs : []));
  const lastCampaignMs = new Map<string, number>();
  const repeats = run.all('electionStarted').flatMap((election) => {
    const atMs = getEntryMs(election);
    const key = `${election.address} ${election.data.isPreVote}`;
    const previousMs = lastCampaignMs.get(key);
    lastCampaignMs.set(key, atMs);
    if (previousMs === undefined || atMs - previousMs > HEADROOM * getLongestTimeoutMs(run.getParametersAt(atMs)))
      return [];
    const hadLeader = getTenures(run).some(({ fromMs, toMs }) => fromMs <= atMs && toMs >= previousMs);
    const couldWin = [previousMs, atMs].every((ms) => reachesQuorum(getPeriodAt(run, ms), election.address));
    return couldWin && !hadLeader ? atMs : [];
  });
  return [...deposals, ...repeats].toSorted((a, b) => a - b);
});
