import type { Evidence } from '#engine/scene/result/evidence.ts';
import type { LeaderElectionPresetId } from '../library/index.ts';

export const FAULTS = ['crash', 'down', 'pause', 'partition', 'linkFault'];

export const showLanes = (
  point: string,
  title: string,
  kinds: readonly string[],
): Evidence<LeaderElectionPresetId> => ({
  form: 'lanes',
  rows: 'process',
  kinds: [...FAULTS, ...kinds],
  point,
  title,
});

export const showGap = (...kinds: string[]) =>
  showLanes('leaderless', 'There was always a leader.', ['leader', ...kinds]);
export const showOverlap = (...kinds: string[]) =>
  showLanes('twoLeaders', 'There were never two leaders.', ['leader', ...kinds]);
export const showFailover = (...kinds: string[]) =>
  showGap('stepDown', 'renewal', 'expiry', 'unnoticedExpiry', 'lockDelay', ...kinds);
export const showDuplicates = (...kinds: string[]) =>
  showLanes('secondAssignment', 'No job was assigned twice.', ['leader', 'assignment', 'staleWrite', ...kinds]);
export const showStaleWrite = (...kinds: string[]) =>
  showLanes('staleWrite', 'Storage accepted no write out of order.', ['leader', 'assignment', 'slowWrite', ...kinds]);
export const showTokens = (point: string, title: string) =>
  showLanes(point, title, ['leaderWithToken', 'token', 'lateToken']);
/** Leaves out the crash, whose cross would crowd the tokens. */
export const withRestart = (evidence: Evidence<LeaderElectionPresetId>): Evidence<LeaderElectionPresetId> => ({
  ...evidence,
  kinds: ['pause', 'leaderWithToken', 'token', 'lateToken', 'storageRestart'],
});

export const failoverEvidence = showFailover();
export const stepDown = showFailover('deadline', 'wrongClock');
export const refusedToken = showTokens('refusedToken', 'Storage had no write to refuse.');

export const overlapBesideDrift: Evidence<LeaderElectionPresetId> = {
  ...showOverlap('deadline', 'lease'),
  before: 'drift',
};
export const duplicates = showDuplicates('heartbeat', 'falseAlarm', 'silence');
export const staleWrite = showStaleWrite();
export const staleWriteAfterDeadline = showStaleWrite('deadline');
