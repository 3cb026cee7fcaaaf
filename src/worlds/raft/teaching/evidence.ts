import type { Evidence } from '#engine/scene/result/evidence.ts';
import type { ReplicatedQueuePresetId } from '../library/index.ts';

const ROLES = ['crash', 'down', 'pause', 'partition', 'linkFault', 'follower', 'candidate', 'leader'];
export const OPERATIONS = [
  'partition',
  'heal',
  'newLeader',
  'write',
  'read',
  'staleRead',
  'unansweredRead',
  'truncation',
  'slowClock',
  'lease',
];

export const STALE_MINORITY = 'The minority side reads old data and can’t write.';

export const showRoles = (
  point: string,
  title: string,
  more: readonly string[] = [],
  lastMs?: number,
): Evidence<ReplicatedQueuePresetId> => ({
  form: 'lanes',
  rows: 'process',
  kinds: [...ROLES, ...more],
  point,
  title,
  ...(lastMs !== undefined && { lastMs }),
});

export const showJobs = (point: string, title: string): Evidence<ReplicatedQueuePresetId> => ({
  form: 'lanes',
  rows: 'job',
  kinds: ['submission', 'lostMessage', 'retry', 'work', 'repeat', 'recognised', 'outcome', 'lostJob'],
  point,
  title,
});

export const showOperations = (point: string, title: string): Evidence<ReplicatedQueuePresetId> => ({
  form: 'ledger',
  kinds: OPERATIONS,
  point,
  title,
});

export const showAnswers = (
  point: string,
  title: string,
  more: readonly string[] = [],
): Evidence<ReplicatedQueuePresetId> => ({
  form: 'lanes',
  rows: 'process',
  kinds: ['partition', 'answer', 'staleAnswer', 'noAnswer', ...more],
  point,
  title,
  lastMs: 650,
});

export const failoverEvidence = showRoles('leaderless', 'The leader hasn’t changed.', ['timeout', 'vote', 'role'], 300);

/* A goal's title is for its misses. A run that meets it has a highlighted fact with a sentence. */
export const lostJobs = showJobs('lostJob', 'No job was lost.');
export const duplicateJobs = showJobs('repeat', 'No job was done twice.');
export const staleReads = showOperations('staleRead', 'No read missed a confirmed write.');
