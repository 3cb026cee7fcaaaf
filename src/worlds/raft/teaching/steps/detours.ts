import type { Detour, ReadStep, Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';

export const faultSweepSteps: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'read',
    id: 'fault-sweep',
    title: 'Fault sweep',
    preset: 'kill-the-leader',
    atMs: 600,
    minutes: 2,
    say: 'Open *Details › Guarantees*, press *Fault sweep* and choose *Freeze*. The sweep tries freezing each server at each moment of this run. Any freeze that violates a guarantee is marked in red.',
    sections: ['weak'],
  },
  {
    kind: 'read',
    id: 'fault-sweep-without-terms',
    title: 'Without the term check',
    preset: 'kill-the-leader',
    atMs: 600,
    minutes: 2,
    say: 'Now open *Details › What if*, then *Rules of Raft*, and switch off *Refuse messages from old terms*. Followers will now obey a leader that has been replaced. Run the sweep again and compare the results.',
    sections: ['weak'],
  },
];

export const logRepair: Detour<ReplicatedQueuePresetId> = {
  label: 'Harder cases: Figures 7 and 8',
  steps: [
    {
      kind: 'run',
      id: 'figure-7',
      title: 'Seven logs, one leader',
      preset: 'figure-7',
      showsLogs: true,
      minutes: 3,
      say: 'These are the logs of Figure 7 in the [Raft paper](https://raft.github.io/raft.pdf), after many crashes. Server 1 is about to be elected. Some followers are missing entries, some have entries that server 1 has never seen, and some have both problems.',
      notes: 'Two followers have more entries than the leader. See section 5.3 of the paper.',
      sections: ['figure-7'],
    },
    {
      kind: 'run',
      id: 'figure-8',
      title: 'Three copies out of five',
      preset: 'figure-8',
      showsLogs: true,
      minutes: 5,
      say: 'In this run, Figure 8 of the Raft paper, a leader commits any entry that a majority has. Server 1 appends `x = 1` in term 2 and crashes. It leads again in term 4 and carries on copying that write. Watch it: it’s entry 2 in the logs.',
      notes:
        'The misconception: a majority of copies always means committed. Don’t draw it: go through the run step by step, twice. The timeline marks the moment of the overwrite. See section 5.4.2 of the paper.',
      sections: ['figure-8'],
    },
    {
      kind: 'fix',
      id: 'commit-rule',
      title: 'Count only the current term',
      preset: 'figure-8-with-the-rule',
      showsLogs: true,
      minutes: 3,
      sections: ['figure-8-with-the-rule'],
    },
  ],
};

export const preVoteSteps: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'disruptive',
    title: 'A server returns',
    preset: 'disruptive',
    minutes: 2,
    say: 'Server 5 has been isolated for a while, and the other four have carried on normally. Now its network recovers. Watch the terms.',
    sections: ['disruptive'],
  },
  {
    kind: 'fix',
    id: 'pre-vote',
    title: 'With pre-vote',
    preset: 'disruptive-with-pre-vote',
    minutes: 2,
    notes:
      'Servers that still hear from a leader refuse a pre-vote. See the [dissertation, section 9.6](https://github.com/ongardie/dissertation#readme). The scenario `cloudflare-2020` shows a real outage of this kind.',
    sections: ['disruptive-with-pre-vote'],
  },
];

export const secondExercise: Detour<ReplicatedQueuePresetId> = {
  label: 'Second rule: when is an entry safe?',
  steps: [
    {
      kind: 'code',
      id: 'is-committed',
      title: 'When is an entry committed?',
      preset: 'figure-8-with-the-rule',
      atMs: 440,
      minutes: 8,
      exercise: 'is-committed',
      replaces: ['stress-test-commit'],
      sections: ['is-committed', 'stress-test-commit'],
    },
  ],
};

const createTip = (
  id: string,
  title: string,
  say: string,
  preset: ReplicatedQueuePresetId,
  atMs: number,
): ReadStep<ReplicatedQueuePresetId> => ({
  kind: 'read',
  id,
  title,
  preset,
  atMs,
  minutes: 0.5,
  say,
});

export const sliderTips: Detour<ReplicatedQueuePresetId> = {
  label: 'Tips for the sliders',
  steps: [
    createTip(
      'tip-shortest-timeout',
      'The shortest timeout',
      'The election timeout must allow for the slowest message. A vote request must arrive, be written to disk and be answered before another server times out. The timeout should also cover several heartbeats, or a single lost message will look like a crash.',
      'too-tight',
      1_000,
    ),
    createTip(
      'tip-longest-timeout',
      'The longest timeout',
      'After the leader crashes, nobody leads until a timeout runs out. So a longer timeout makes the cluster more stable, but failovers slower. Keep the shortest and longest timeouts well apart, or servers will time out together and split the vote.',
      'kill-the-leader-scripted',
      840,
    ),
    createTip(
      'tip-retries-and-reads',
      'Pre-vote, retries and reads',
      'Choose three settings. With **pre-vote**, a server only starts an election if a majority would vote for it. Only one policy for **retries** neither loses nor duplicates jobs. And **reads** need care, because a leader can’t tell on its own whether it has been replaced.',
      'partition-3-2',
      1_200,
    ),
  ],
};

export const operations: Detour<ReplicatedQueuePresetId> = {
  label: 'Deploys, snapshots and new members',
  steps: [
    {
      kind: 'run',
      id: 'transfer',
      title: 'A planned leader change',
      preset: 'transfer',
      minutes: 2,
      say: 'Before a deploy, server 1 transfers its leadership to server 3. Later, server 3 crashes. Compare how long the cluster has no leader each time.',
      sections: ['transfer'],
    },
    {
      kind: 'run',
      id: 'snapshot',
      title: 'Back after a long absence',
      preset: 'snapshot',
      showsLogs: true,
      minutes: 2,
      say: 'A log can’t grow for ever. After every {snapshotEveryEntries} entries, a server saves a **snapshot** of its state and deletes those entries. Server 5 was isolated for so long that the entries it needs are gone.',
      sections: ['snapshot'],
    },
    {
      kind: 'run',
      id: 'membership',
      title: 'Changing the members',
      preset: 'membership',
      showsLogs: true,
      minutes: 3,
      say: 'During a membership change, some servers work out their quorum from the old member list, and others from the new one. Here, server 1 adds server 5, and then the next leader removes server 1. Watch what happens to the log entries.',
      notes:
        'The first version of this method lacked a rule. The flaw was found a year after publication, and [its author corrected it](https://groups.google.com/g/raft-dev/c/t4xj6dJTP6E).',
      sections: ['membership'],
    },
    {
      kind: 'fix',
      id: 'membership-safe',
      title: 'Commit first, then change',
      preset: 'membership-safe',
      showsLogs: true,
      minutes: 2,
      sections: ['membership'],
    },
  ],
};
