import type { Goal } from '../../../curriculum/goal.ts';

export const assignJobsTwice: Goal = {
  say: 'Get the same jobs assigned twice.',
  start: { script: [], untilMs: 30_000, actions: ['kill-leader', 'cut-from-standbys'] },
  commands: [{ do: 'crash' }, { do: 'cut' }],
  when: [{ figure: 'jobsAssignedTwice', min: 3 }],
  missed: 'No two leaders assigned the same jobs for long.',
  hint: 'It takes two leaders. A standby must take over while the old one still works.',
  solution: 'Press *Cut its links to the standbys*, and wait. Killing the leader only replaces it.',
};

export const landAStaleWrite: Goal = {
  say: 'Get an old leader’s write into storage.',
  start: { script: [], untilMs: 30_000, actions: ['kill-leader', 'pause-leader'] },
  commands: [{ do: 'crash' }, { do: 'pause' }],
  when: [{ figure: 'staleWritesAccepted', min: 1 }],
  missed: 'No replaced leader wrote to storage.',
  hint: 'The leader must come back. Interrupt it while it holds a job, and wait.',
  solution: 'Press *Freeze the leader* while it holds a job, and wait until it resumes.',
};
