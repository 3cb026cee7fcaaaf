import { beforeAll, expect, test } from 'vitest';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { preventStaleReads } from '#worlds/raft/teaching/choices.ts';
import { verdicts } from '#worlds/raft/teaching/verdicts.ts';
import { getPanel, heading, open, press, pressPrimary, setUpPlayer, skipToResult } from './player.tsx';

beforeAll(() => loadCatalogue('replicated-queue'));
beforeAll(() => import('#page/features/player/lessonComponents.ts'));
setUpPlayer();

test('a verdict links to an optional choice without naming its fix', async () => {
  const { concept, fix } = verdicts['stale-read']!;
  open('lesson=04-consensus&step=stale-read');
  for (const label of ['Start', 'Hint', 'Show me']) await pressPrimary(label);
  await skipToResult();
  await heading(concept);
  expect(getPanel()).not.toHaveTextContent(fix!.say);
  await press(/^Choose a fix/);
  await heading(preventStaleReads.question);
});
