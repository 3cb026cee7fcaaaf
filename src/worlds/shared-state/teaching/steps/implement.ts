import type { Step } from '#engine/curriculum/step.ts';
import type { SharedStatePresetId } from '../../library/index.ts';

/** Both apps have read the counter, and neither has written it. */
const BOTH_HAVE_READ = { preset: 'lose-a-like-scripted', atMs: 1_400 } as const;

export const implement: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'code',
    id: 'save',
    title: 'Save a like',
    ...BOTH_HAVE_READ,
    exercise: 'save',
    sliders: `Choose a program for each task:

- **Likes:** no lost likes and no retries.
- **A backlog and a crash:** every job is done once, without a long wait.
- **Cron:** one collage for each time slot.`,
    recipe: 'version-check',
    replaces: ['ef-core', 'stress-test'],
    minutes: 13,
    sections: ['rule', 'stress-test'],
    notes: `Work in pairs: one types, and the other says which check will turn green.

The starter has no condition. A condition on a version that is never raised always matches. A condition on the new version never does, so the app retries forever.

A condition on the old number of likes is right too. Ask quick pairs: *when would you still need a version?* When the new value depends on other columns as well. Then they run the stress test.

With the sliders, choose the atomic update, SKIP LOCKED and the unique key.

Then open the code below the exercise. Without a concurrency token, \`photo.Likes++\` and \`SaveChanges()\` in EF Core behave like the starter.`,
    ifRunningLate: 'After 5 minutes of work, read the first hint aloud.',
  },
];
