import { formatMs } from '#common/format/duration.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { getCoordinators, hasLockService, LOCK_SERVICE } from '../../model/protocol/addresses.ts';
import { at, findCut, findOutage, findStop, getCandidates, pickIncident } from './conditions.ts';
import { TURNS } from './explain.ts';
import { FIND_PAUSES, getFailoverMs } from './failover.ts';
import { findGapParts, GAP_HARMS, getGaps, getTotalMs } from './gaps.ts';
import { getLeaseNoun } from './leases.ts';
import { ADD_SECOND_ROUTE, EXIT_WITHOUT_ANSWERS, REPLICATE_LOCK_SERVICE } from './procedures.ts';
import { getLeaseChanges, REPEATED_JOBS } from './standardFixes.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionFailure } from './types.ts';

/* Failures in which no election can succeed until something is repaired. */

const hasStandby = ({ parameters }: Evidence): boolean =>
  parameters.strategy !== 'static' && parameters.coordinators > 1;

/** The times at which no coordinator that may lead was running, each with the fault that stopped the last one. */
const getTimesWithoutCandidate = (run: Evidence) =>
  findGapParts(run, getGaps(run), (atMs) => {
    if (getCandidates(run, atMs).length > 0) return undefined;
    const coordinators = getCoordinators(run.parameters).slice(0, hasStandby(run) ? undefined : 1);
    const stops = coordinators.flatMap((coordinator) => findStop(run, coordinator, at(atMs)) ?? []);
    return stops.toSorted((a, b) => b.fromMs - a.fromMs)[0];
  });

export const noStandby: LeaderElectionFailure = {
  id: 'no-standby',
  harms: ['leaderlessMs'],
  detect(run) {
    const parts = hasStandby(run) ? [] : getTimesWithoutCandidate(run);
    const fault = pickIncident(run, parts)?.fault;
    if (fault === undefined) return undefined;
    const { parameters } = run;
    const { strategy, coordinators } = parameters;
    const changes = {
      coordinators: Math.max(2, coordinators),
      ...(!hasLockService(strategy) && getLeaseChanges(parameters)),
    };
    const failoverMs = getFailoverMs({ ...parameters, ...changes });
    const reason =
      coordinators === 1 ? 'There is only one coordinator' : 'There is no election, so only coordinator 1 may lead';
    const pauseAdvice = fault.command.do === 'pause' ? FIND_PAUSES : undefined;
    const smallGain = `A standby would gain little in this run: the coordinator was gone for ${formatMs(fault.durationMs)}, and a failover takes up to ${formatMs(failoverMs)}. You need one for longer outages.`;
    return {
      cause: `${reason}. After ${fault.text}, no other could take over.`,
      explanation:
        'Only one coordinator can lead here, so no other could take over. While it was away, nobody assigned jobs.',
      fault,
      fixes: [{ id: 'elected-standby', changes, trades: REPEATED_JOBS }],
      advice: fault.durationMs < 2 * failoverMs ? [smallGain, pauseAdvice].filter(Boolean).join(' ') : undefined,
      adviceWithFixes: pauseAdvice,
      expectedDelayMs: getTotalMs(parts),
    };
  },
};

export const allCoordinatorsDown: LeaderElectionFailure = {
  id: 'all-coordinators-down',
  harms: ['leaderlessMs'],
  isGeneral: true,
  detect(run) {
    const parts = hasStandby(run) ? getTimesWithoutCandidate(run) : [];
    const fault = pickIncident(run, parts)?.fault;
    return (
      fault && {
        cause: `After ${fault.text}, no coordinator was left to lead. For ${formatMs(getTotalMs(parts))}, none of them was running.`,
        explanation:
          'Only a running coordinator can take over as the leader, and none was left. So nobody assigned jobs.',
        fault,
        advice:
          'Restart failed coordinators automatically. Run them in different places and update them one at a time, so that they don’t all stop together.',
        expectedDelayMs: getTotalMs(parts),
      }
    );
  },
};

export const lockServiceUnreachable: LeaderElectionFailure = {
  id: 'lock-service-unreachable',
  harms: ['leaderlessMs', 'failovers'],
  isGeneral: true,
  detect(run) {
    const parts = findGapParts(run, getGaps(run), (atMs) => findOutage(run, atMs));
    const fault = pickIncident(run, parts)?.fault;
    if (fault === undefined) return undefined;
    const isDown = fault.command.do === 'crash' || fault.command.do === 'pause';
    const who =
      run.parameters.coordinators === 1 ? 'the only coordinator got no answer' : 'no running coordinator got an answer';
    const service = isDown ? 'the lock service' : 'the network';
    const repair = fault.hasEnded ? `find out why ${service} failed` : `repair ${service}`;
    return {
      cause: `After ${fault.text}, ${who} from the lock service, so nobody could hold a ${getLeaseNoun(run.parameters)}.`,
      explanation:
        'Only the lock service can make a coordinator the leader, and only for a short turn. No coordinator got an answer from it, so nobody could lead or assign jobs.',
      fault,
      advice: `Nobody can safely lead without it, so ${repair}. ${isDown ? REPLICATE_LOCK_SERVICE : ADD_SECOND_ROUTE}`,
      expectedDelayMs: getTotalMs(parts),
    };
  },
};

export const oneWayLink: LeaderElectionFailure = {
  id: 'one-way-link',
  harms: GAP_HARMS,
  isGeneral: true,
  detect(run) {
    const parts = findGapParts(run, getGaps(run), (atMs, { toMs }) =>
      getCandidates(run, atMs)
        .flatMap((holder) => {
          const fault = findCut(run, LOCK_SERVICE, holder, at(atMs));
          const isHeld = (heldMs: number) => heldMs >= atMs && heldMs <= Math.min(toMs, fault?.toMs ?? 0);
          const isOneWay = fault !== undefined && !findCut(run, holder, LOCK_SERVICE, at(atMs));
          const held = run.first(
            ['leaseRenewed', 'leaseGranted'],
            (entry) => entry.data.holder === holder && isHeld(getEntryMs(entry)),
          );
          return isOneWay && held ? fault : [];
        })
        .at(0),
    );
    const fault = pickIncident(run, parts)?.fault;
    if (fault === undefined || !hasStandby(run)) return undefined;
    return {
      cause: `After ${fault.text}, the requests of a coordinator still arrived, but the answers didn’t. So it couldn’t lead, yet it kept the ${getLeaseNoun(run.parameters)} from the standbys.`,
      explanation: `${TURNS} One coordinator got the turn, but the answers never reached it. So it didn’t lead, and nobody else was allowed to.`,
      fault,
      advice: `${EXIT_WITHOUT_ANSWERS} Alert when the holder of the lease does no work.`,
      expectedDelayMs: getTotalMs(parts),
    };
  },
};
