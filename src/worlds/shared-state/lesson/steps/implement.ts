import type { Step } from '../../../../curriculum/step.ts';

/** Both apps have read the counter, and neither has written it. */
export const BOTH_HAVE_READ = { preset: 'lose-a-like-scripted', atMs: 1_400 };

export const implement: readonly Step[] = [
  {
    kind: 'code',
    id: 'save',
    title: 'Save a like',
    ...BOTH_HAVE_READ,
    exercise: 'save',
    sliders: `Choose a program for each task:

- **Likes:** no loss, and no retry.
- **A backlog and a crash:** every job is done once, and soon.
- **Cron:** one collage for each slot.`,
    minutes: 11,
    sections: ['rule'],
    notes: `Work in pairs: one types, and the other says which check will turn green.

The starter has no condition. A condition on a version that is never raised always matches. A condition on the new version never does, so the app retries forever.

A condition on the old number of likes is right too. Ask quick pairs: *when would you still need a version?* When the new value depends on other columns as well.

With the sliders, choose the atomic update, SKIP LOCKED and the unique key.`,
    slack: 'After 5 minutes of work, read the first hint aloud.',
  },
  {
    kind: 'read',
    id: 'ef-core',
    title: 'The same in EF Core',
    ...BOTH_HAVE_READ,
    say: 'Mark the version as a [concurrency token](https://learn.microsoft.com/ef/core/saving/concurrency) with `[ConcurrencyCheck]`, and raise it yourself. With `[Timestamp]`, SQL Server does that. If no row matches, `SaveChanges` throws `DbUpdateConcurrencyException`: read again, and retry.',
    minutes: 2,
    sections: ['rule'],
    notes:
      'Without a concurrency token, `counter.Likes++` and `SaveChanges()` are the starter. The atomic update is `ExecuteUpdate` with `SetProperty(c => c.Likes, c => c.Likes + 1)`. It ignores concurrency tokens, and returns the row count.',
    slack: 'Skip this if nobody writes C#.',
  },
];
