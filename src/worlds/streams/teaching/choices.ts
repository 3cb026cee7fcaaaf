import type { Choice } from '#engine/curriculum/choice.ts';
import type { StreamsPresetId } from '../library/index.ts';
import { losses, refusedCommits, repeats, showLag, showRebalances } from './evidence.ts';

export const loseAndRepeatNothing: Choice<StreamsPresetId> = {
  problem: 'commit-first',
  question: 'A consumer crashes mid-batch. How can you avoid both losses and duplicates?',
  say: 'Commit last and save each id once',
  result: 'No loss, no duplicate',
  rightAt: 2,
  wrong: [
    {
      say: 'Commit after processing the batch',
      set: { idempotent: false },
      failsWhen: { figure: 'duplicates', min: 3 },
      result: '{metric.duplicates as duplicate}',
      concept: 'At-least-once delivery',
      because:
        'Nothing is lost now. But processing and committing are separate steps, so the next owner repeats the uncommitted batch.',
      rightWhen: 'That’s fine if it’s safe to process a record twice.',
      evidence: repeats,
    },
    {
      say: 'Commit first, but detect crashes sooner',
      set: { idempotent: false, commit: 'before', sessionTimeoutMs: 3_000 },
      failsWhen: { figure: 'completions', min: 28, promise: 'noJobLost', is: 'broken' },
      result: '{metric.lost as record} lost',
      concept: 'At-most-once delivery',
      because:
        'The next owner takes over sooner, but it still starts at the committed offset, which is past the unprocessed records.',
      rightWhen: 'That’s fine if a loss matters less than a duplicate, as with metrics.',
      evidence: losses,
    },
  ],
};

const lagGrows = { figure: 'lag', min: 12 } as const;
const lag = 'Lag of {metric.lag}';
const risingLag = `${lag}, and rising`;
const stillHot = { ...showLag('One partition still falls behind.'), before: 'hot-key' } as const;

export const spreadAHotKey: Choice<StreamsPresetId> = {
  problem: 'hot-key',
  question: 'Most records are Ada’s, and her partition falls behind. Which change keeps the lag low?',
  say: 'Use the photo’s id as the key',
  result: lag,
  rightAt: 1,
  wrong: [
    {
      say: 'Add partitions and consumers',
      set: { key: 'customer', consumers: 6, partitions: 6 },
      failsWhen: lagGrows,
      result: risingLag,
      because:
        'All of Ada’s records have the same key, so they still go to one partition, and only one consumer can read it.',
      rightWhen: 'This would help if several busy keys happened to share a partition.',
      evidence: stillHot,
    },
    {
      say: 'Take a larger batch in each poll',
      set: { key: 'customer', maxPollRecords: 8 },
      failsWhen: lagGrows,
      result: risingLag,
      because: 'The owner still processes one record at a time. Larger batches only save a few polls and commits.',
      rightWhen: 'They help when the round trips take longer than the work.',
      evidence: stillHot,
    },
  ],
};

const refused = '{metric.refusedCommits as commit} refused';
const refusedSoFar = `${refused} so far`;

export const endARebalanceLoop: Choice<StreamsPresetId> = {
  problem: 'rebalance-loop',
  question: 'The consumers keep repeating the same batch. Which change clears the backlog?',
  say: 'Poll for fewer records',
  result: refused,
  rightAt: 0,
  wrong: [
    {
      say: 'Raise the session timeout',
      set: { maxPollRecords: 4, sessionTimeoutMs: 30_000 },
      failsWhen: { figure: 'refusedCommits', min: 6 },
      result: refusedSoFar,
      because:
        'The session never timed out, because a separate thread kept sending heartbeats. It’s the time between polls that’s too long.',
      rightWhen: 'A longer session timeout helps when short freezes or restarts cause rebalances.',
      evidence: refusedCommits,
    },
    {
      say: 'Poll for more records',
      set: { maxPollRecords: 8 },
      failsWhen: { figure: 'refusedCommits', min: 6 },
      result: refusedSoFar,
      because:
        'A larger batch takes even longer, so it overruns the max poll interval by even more. Its records still get processed again.',
      evidence: refusedCommits,
    },
  ],
};

const rebalances = '{metric.rebalances as rebalance}';
const stillRebalancing = showRebalances('The restarts still cause rebalances.');

export const deployWithoutRebalances: Choice<StreamsPresetId> = {
  problem: 'rolling-deploy',
  question: 'In a deploy, each consumer takes two seconds to restart. Which change avoids all rebalances?',
  say: 'Give each consumer a fixed id',
  result: rebalances,
  rightAt: 1,
  wrong: [
    {
      say: 'Raise the consumers’ session timeout',
      set: { staticMembers: false, sessionTimeoutMs: 30_000 },
      failsWhen: { figure: 'rebalances', min: 6 },
      result: rebalances,
      because:
        'The timeout never applies, because a consumer that stops cleanly leaves the group immediately and returns as a new member.',
      rightWhen: 'A longer timeout helps when consumers have fixed ids and restart slowly.',
      evidence: stillRebalancing,
    },
    {
      say: 'Move only the partitions that must move',
      set: { staticMembers: false, assignor: 'cooperativeSticky' },
      failsWhen: { figure: 'rebalances', min: 7 },
      result: rebalances,
      concept: 'Cooperative rebalancing',
      because:
        'Every stop and restart still causes a rebalance, and moving a partition can take two rebalances. But the other partitions are still read.',
      rightWhen: 'That helps when you scale, or need fewer interruptions.',
      evidence: stillRebalancing,
    },
  ],
};
