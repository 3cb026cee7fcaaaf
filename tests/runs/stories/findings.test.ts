import { expect, test } from 'vitest';
import { findCause } from '#runs/stories/causes.ts';
import { openReplays } from '#runs/stories/draftStory.ts';
import { investigate, type SurvivalFindings } from '#runs/stories/findings.ts';
import { explainSurvival } from '#runs/stories/survival.ts';
import { SHARED_LINKS } from '../../support/sharedLinks.ts';
import { requestLink } from './support.ts';

// `sharedLinks.slow.test.ts` has the whole stories of these links.
test.each([
  { name: 'outbox', outcomeId: 'forgotten', kind: 'caused', rest: 0 },
  { name: 'slow-consumer', outcomeId: 'lag', kind: 'raised', rest: 7 },
] as const)(
  'the fault of $name has $kind the harm, because $rest is left without it',
  ({ name, outcomeId, kind, rest }) => {
    const replays = openReplays(requestLink(SHARED_LINKS[name]));
    const outcome = replays.run.playground.outcomes.find(({ id }) => id === outcomeId)!;
    const { cause } = findCause(replays, outcome);
    expect([cause.kind, replays.measure(outcome, cause.replay!).amount]).toEqual([kind, rest]);
  },
);

test('a survival is credited to the workers that still run', () => {
  const replays = openReplays(requestLink('#/play?s=sandbox-retries&r=7&do=crash:worker-2@3000&t=6000&e=7'));
  expect(explainSurvival(replays, investigate(replays) as SurvivalFindings)?.subject).toBe(
    'worker 1, worker 3, worker 4',
  );
});
