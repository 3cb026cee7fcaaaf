import type { NamePair } from '#engine/curriculum/lesson.ts';

/** The terms of Workshop 2 and their names in our C# programs (`csharp/rules`). */
export const names: readonly NamePair[] = [
  {
    ours: 'Load balancer',
    theirs: 'IWorkDistributor',
    is: 'Accepts every job and picks a worker. It’s also called a dispatcher or a scheduler.',
  },
  {
    ours: 'Worker',
    theirs: 'IWorker',
    is: 'Does one job at a time. Its other jobs wait in its queue.',
  },
  {
    ours: 'Wait',
    theirs: 'measured by IWorkTracker',
    is: 'The time from the upload of a job until a worker starts on it.',
  },
  {
    ours: 'Policy',
    theirs: 'ChooseWorker',
    is: 'The rule that the load balancer uses to pick a worker.',
  },
  {
    ours: 'Concurrency limit',
    theirs: 'Admit',
    is: 'How many jobs may be unfinished before the load balancer stops accepting new ones.',
  },
];
