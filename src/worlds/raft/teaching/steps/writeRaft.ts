import type { Detour } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';

export const writeRaft: Detour<ReplicatedQueuePresetId> = {
  label: 'Write Raft yourself',
  steps: [
    {
      kind: 'program',
      id: 'write-election',
      title: 'Write Raft’s election',
      preset: 'kill-the-leader',
      program: 'raft',
      task: 'build',
      levels: ['majority', 'one-vote', 'heartbeats', 'split-vote', 'restart'],
      minutes: 60,
      say: 'These five levels elect a leader. For homework, add the log in [Build Raft](#/build/raft).',
      notes:
        'This step isn’t part of the 90 minutes. We estimate an hour, so give it a session of its own or set it as homework. Work in pairs, and read each level’s rules aloud. The last two levels ask a question first, so let the room vote. After the fifth level, everyone kills their own leader. The six levels about the log take about two more hours, and “Find bugs” then tests the result under random faults. Pairs press “Share”, so that both take the code home.',
      sections: [],
    },
  ],
};
