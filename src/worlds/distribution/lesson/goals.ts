import type { Goal } from '../../../curriculum/goal.ts';

export const answerInTime: Goal = {
  say: 'Get 30 jobs answered in time.',
  start: { compare: null, untilMs: 30_000, actions: ['limit'] },
  commands: [{ do: 'set', parameter: 'openJobsLimit' }],
  values: { limit: [0, 1, 4, 8, 16] },
  when: [{ figure: 'inTime', min: 30 }],
  missed: 'Fewer than 30 jobs were answered in time.',
  hint: 'Accept only as many jobs as the workers can finish before the clients time out. Act early.',
  solution: 'Set *Concurrency limit* to 4 or 8, within the first 10 seconds.',
};
