import { expect, test } from 'vitest';
import { openReplays, tellStory } from '#runs/stories/draftStory.ts';
import { investigate } from '#runs/stories/findings.ts';
import { requestLink } from '../../../runs/stories/support.ts';

test.each([
  ['a cut-off leader that doesn’t step down', 'partition:coordinator-1/rest@8000&t=20000', 'failover-time'],
  ['a leader that can’t reach storage', 'cut:coordinator-1;storage@8000&t=20000', 'leader-cannot-work'],
  [
    'a backlog that peaks after the job board is back',
    'pause:broker@8000,resume:broker@16000&t=28000',
    'leader-cannot-work',
  ],
])('the story of %s names its failure', (_, script, failureId) => {
  const replays = openReplays(requestLink(`#/play?s=sandbox-leader&do=${script}`));
  expect(tellStory(replays, investigate(replays)).failure?.id).toBe(failureId);
});
