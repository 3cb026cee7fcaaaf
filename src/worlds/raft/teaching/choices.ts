import type { Choice } from '#engine/curriculum/choice.ts';
import type { ReplicatedQueuePresetId } from '../library/index.ts';
import { duplicateJobs, lostJobs, staleReads } from './evidence.ts';

export const doEachJobOnce: Choice<ReplicatedQueuePresetId> = {
  problem: 'at-least-once',
  question: 'Some requests and replies get lost. Which change gets every job done without duplicates?',
  say: 'Give each request a number',
  result: '{metric.jobsDone} done, none twice',
  rightAt: 2,
  wrong: [
    {
      say: 'Send each request only once',
      set: { delivery: 'atMostOnce' },
      // An invariant counts as kept only at the end, when no further job can be done.
      failsWhen: { figure: 'effects', max: 4, promise: 'eachJobTakesEffectOnce', is: 'kept' },
      result: '{metric.effects} of {metric.jobsSubmitted} done',
      concept: 'At-most-once delivery',
      because:
        'No job is done twice, but every lost request means a lost job, because Raft can’t protect a job that never reaches it.',
      rightWhen: 'This change helps when the server can’t recognise a retry, and a duplicate is worse than a loss.',
      evidence: lostJobs,
    },
    {
      say: 'Raise the timeout before a retry',
      set: { delivery: 'atLeastOnce', clientTimeoutMs: 460 },
      failsWhen: { figure: 'jobsDoneTwice', min: 1 },
      result: '{metric.jobsDoneTwice as duplicate}',
      because:
        'A lost reply never arrives, however long the client waits. The retry just comes later, and it still adds the job a second time.',
      rightWhen: 'This change helps when replies are slow, not lost.',
      evidence: duplicateJobs,
    },
  ],
};

const staleRead = { promise: 'linearizable', is: 'broken' } as const;

export const preventStaleReads: Choice<ReplicatedQueuePresetId> = {
  problem: 'stale-read',
  question: 'Client 1 can only reach the minority side of a partition. Which change prevents its stale read?',
  say: 'Ask the followers before answering',
  result: 'No stale read',
  rightAt: 1,
  wrong: [
    {
      say: 'Let any server answer from its own copy',
      set: { readMode: 'stale' },
      failsWhen: staleRead,
      result: 'Reads {metric.lastRead}, not {metric.lastWrite}',
      concept: 'CAP: available only for reads',
      because:
        'No server on the minority side has the new value, so the read is still stale. You give up consistency to keep reads available. That’s only part of [CAP](cap)’s availability, because writes still need a quorum.',
      rightWhen: 'This change helps when an old answer is better than none, as on a dashboard.',
      evidence: staleReads,
    },
    {
      say: 'Shorten the heartbeat interval',
      set: { readMode: 'leaderLocal', heartbeatIntervalMs: 20 },
      failsWhen: staleRead,
      result: 'Reads {metric.lastRead}, not {metric.lastWrite}',
      because:
        'Heartbeats can’t cross the network partition, however many are sent. So the old leader still doesn’t hear about the newer term, and keeps answering from memory.',
      rightWhen: 'This change helps when a few lost heartbeats cause unnecessary elections.',
      evidence: staleReads,
    },
  ],
};
