import { roundDown, roundUp, SECOND_MS, timeoutFor } from '#engine/failures/formulas.ts';
import type { Params } from '../../model/parameters.ts';
import { getRoundTripMs } from '../../model/protocol/timing.ts';
import type { LeaderElectionFix } from './types.ts';

/* The fixes that several failures share, and the formulas for their timers. */

/** No session or failure timeout waits longer for a silent leader, because every crash costs that wait. */
const MAX_WAIT_MS = 60 * SECOND_MS;
/** OpenShift's convention for leases that must outlast a stall of the API server (openshift/enhancements, CONVENTIONS.md). */
export const MAX_LEASE_MS = 137 * SECOND_MS;
const MAX_DEADLINE_MS = 107 * SECOND_MS;
/** As in client-go's defaults: 15 s and 10 s. */
const LEASE_PER_DEADLINE = 1.5;
const MIN_RENEWALS_PER_DEADLINE = 4;
const MIN_ROUND_TRIPS_PER_DEADLINE = 3;
/** A timer with less than this factor to spare is too tight to recommend or to keep. */
const MIN_MARGIN = 1.25;

/** A fix that ends a gap lets work go on, and with it the duplicates that any handover or retry can bring. */
export const REPEATED_JOBS = ['jobsDoneTwice'] as const;

export const FENCING = { storageChecksTokens: true, storageRemembersToken: true, tokenRisesAtGrant: true } as const;

export const FENCING_TOKEN: LeaderElectionFix = { id: 'fencing-token', changes: FENCING };

export const IDEMPOTENT: LeaderElectionFix = { id: 'idempotent', changes: { idempotent: true } };

/** A timeout that outlasts a silence, or undefined if none below the ceiling does. */
export const getCappedTimeoutMs = (silenceMs: number, ceilingMs = MAX_WAIT_MS): number | undefined =>
  MIN_MARGIN * silenceMs > ceilingMs ? undefined : Math.min(timeoutFor(silenceMs), ceilingMs);

const getRetryPeriodMs = ({ retryPeriodMs }: Params, deadlineMs: number): number =>
  Math.min(retryPeriodMs, roundDown(deadlineMs / MIN_RENEWALS_PER_DEADLINE));

/** The lease's timers in the right order. The lease keeps its length, unless the network is too slow for it. */
export function getOrderedTimers(parameters: Params) {
  const { leaseDurationMs, renewDeadlineMs, lockServiceDiskSyncMs } = parameters;
  const fits = (deadlineMs: number) => MIN_MARGIN * deadlineMs <= leaseDurationMs;
  const deadlineMs = Math.max(
    fits(renewDeadlineMs) ? renewDeadlineMs : roundDown(leaseDurationMs / LEASE_PER_DEADLINE),
    roundUp(MIN_ROUND_TRIPS_PER_DEADLINE * getRoundTripMs(lockServiceDiskSyncMs, parameters)),
  );
  return {
    leaseDurationMs: fits(deadlineMs) ? leaseDurationMs : roundUp(LEASE_PER_DEADLINE * deadlineMs),
    renewDeadlineMs: deadlineMs,
    retryPeriodMs: getRetryPeriodMs(parameters, deadlineMs),
  };
}

/** Replaces a strategy that has no lock service. */
export const getLeaseChanges = (parameters: Params): LeaderElectionFix['changes'] => ({
  strategy: 'lease',
  ...getOrderedTimers(parameters),
  leaderStopsAtDeadline: true,
  ...FENCING,
});

export const electWithLease = (parameters: Params): LeaderElectionFix => ({
  id: 'lease',
  changes: getLeaseChanges(parameters),
  trades: ['leaderlessMs'],
});

/** Timers with which a leader survives this long without an answered renewal, or undefined if they would be too long. */
export function outlastSilence(parameters: Params, silenceMs: number): LeaderElectionFix | undefined {
  if (parameters.strategy !== 'lease') {
    // A session's keep-alives get rarer as it grows, so only a third of it is sure to be left when a stall begins.
    const sessionTimeoutMs = getCappedTimeoutMs(Math.max(1.5 * silenceMs, parameters.sessionTimeoutMs));
    return sessionTimeoutMs === undefined ? undefined : { id: 'longer-lease', changes: { sessionTimeoutMs } };
  }
  // A lease that is long already has room for a later deadline.
  const ceilingMs = Math.max(MAX_DEADLINE_MS, roundDown(parameters.leaseDurationMs / LEASE_PER_DEADLINE));
  const renewDeadlineMs = getCappedTimeoutMs(Math.max(silenceMs, parameters.renewDeadlineMs), ceilingMs);
  if (renewDeadlineMs === undefined) return undefined;
  const leaseMs = Math.min(roundUp(LEASE_PER_DEADLINE * renewDeadlineMs), MAX_LEASE_MS);
  return {
    id: 'longer-lease',
    changes: {
      leaseDurationMs: Math.max(parameters.leaseDurationMs, leaseMs),
      renewDeadlineMs,
      retryPeriodMs: getRetryPeriodMs(parameters, renewDeadlineMs),
    },
  };
}
